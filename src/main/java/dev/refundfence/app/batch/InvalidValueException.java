package dev.refundfence.app.batch;

/** A validation error of one line. It has no stack trace, because a million lines may be wrong. */
final class InvalidValueException extends Exception {
    private static final long serialVersionUID = 1L;

    final LineError code;
    final String text;

    InvalidValueException(LineError code, String text) {
        super(text, null, false, false);
        this.code = code;
        this.text = text;
    }
}

package dev.refundfence.app.cli;

/** The application did not respond. The message says what to do; the command exits with status 3. */
final class NoResponseException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    NoResponseException(String message) {
        super(message);
    }

    NoResponseException(String message, Throwable cause) {
        super(message, cause);
    }
}

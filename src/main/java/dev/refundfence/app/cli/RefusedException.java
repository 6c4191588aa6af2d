package dev.refundfence.app.cli;

/** The application refused a request. */
final class RefusedException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /** {@code message} is usually {@code code: detail}. */
    RefusedException(String message) {
        super(message);
    }
}

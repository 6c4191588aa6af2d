package dev.refundfence.app.cli.call;

/** The application refused a request. */
public final class RefusedException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /** {@code message} is usually {@code code: detail}. */
    public RefusedException(String message) {
        super(message);
    }
}

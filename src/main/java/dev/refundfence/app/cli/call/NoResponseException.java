package dev.refundfence.app.cli.call;

/** The application did not respond. The message says what to do; the command exits with status 3. */
public final class NoResponseException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public NoResponseException(String message) {
        super(message);
    }

    NoResponseException(String message, Throwable cause) {
        super(message, cause);
    }
}

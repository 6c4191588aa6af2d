package dev.refundfence.services;

/**
 * A required service is not available. The message says which, where it was looked for and how to get it. A {@code ./refunds} command that
 * fails with it exits with status 3.
 */
public class ServiceMissingException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public ServiceMissingException(String message) {
        super(message);
    }

    public ServiceMissingException(String message, Throwable cause) {
        super(message, cause);
    }
}

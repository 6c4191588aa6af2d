package dev.refundfence.app.cli;

/** The application rejected a request. The command prints the message, and exits with status 1. */
final class RejectedException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    RejectedException(String message) {
        super(message);
    }
}

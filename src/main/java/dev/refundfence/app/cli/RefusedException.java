package dev.refundfence.app.cli;

/** The application refused a request. The command prints the message, and exits with status 1. */
final class RefusedException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    RefusedException(String message) {
        super(message);
    }
}

package dev.refundfence.app.batch;

/** An uploaded file of refunds is rejected as a whole, and nothing of it is stored. The message names the line and the fix, in English. */
public final class InvalidFileException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final BatchProblem code;

    /** {@code line} is numbered as in a spreadsheet: the header is line 1. */
    InvalidFileException(BatchProblem code, long line, String message) {
        super("line " + line + ": " + message);
        this.code = code;
    }

    /** For an error that does not belong to a specific line. */
    InvalidFileException(BatchProblem code, String message) {
        super(message);
        this.code = code;
    }

    public BatchProblem code() {
        return code;
    }
}

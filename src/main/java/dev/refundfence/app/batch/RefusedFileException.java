package dev.refundfence.app.batch;

/** An uploaded file of refunds is refused as a whole, and nothing of it is stored. The message names the line and the fix, in English. */
public final class RefusedFileException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final BatchProblem code;

    /** {@code line} is numbered as in a spreadsheet: the header is line 1. */
    RefusedFileException(BatchProblem code, long line, String message) {
        super("line " + line + ": " + message);
        this.code = code;
    }

    /** For what is wrong with no particular line. */
    RefusedFileException(BatchProblem code, String message) {
        super(message);
        this.code = code;
    }

    public BatchProblem code() {
        return code;
    }
}

package dev.refundfence.app.batch;

/** A file is refused as a whole, and nothing of it is stored. The message names the line and the fix, in English. */
public final class RefusedFileException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final BatchProblem code;
    private final long line;

    RefusedFileException(BatchProblem code, long line, String message) {
        super("line " + line + ": " + message);
        this.code = code;
        this.line = line;
    }

    public BatchProblem code() {
        return code;
    }

    /** The number of the wrong line as a spreadsheet shows it; the header is line 1. */
    public long line() {
        return line;
    }
}

package dev.refundfence.app.batch;

import org.jspecify.annotations.Nullable;

/** An uploaded file of refunds is rejected as a whole, and nothing of it is stored. The message names the line and the fix, in English. */
public final class InvalidFileException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final BatchProblem code;
    private final @Nullable MappingError mappingError;

    /** {@code line} is numbered as in a spreadsheet, from 1. */
    InvalidFileException(BatchProblem code, long line, String message) {
        super("line " + line + ": " + message);
        this.code = code;
        this.mappingError = null;
    }

    InvalidFileException(MappingError error, String message) {
        super(message);
        this.code = BatchProblem.MAPPING_INVALID;
        this.mappingError = error;
    }

    /** Null if the file itself is wrong. */
    public @Nullable MappingError mappingError() {
        return mappingError;
    }

    public BatchProblem code() {
        return code;
    }
}

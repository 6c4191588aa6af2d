package dev.refundfence.app.batch;

import dev.refundfence.csv.FileError;
import dev.refundfence.csv.FileErrorException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An uploaded file of refunds is rejected as a whole, and nothing of it is stored. The message names the line and the fix, in English. */
public final class InvalidFileException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final BatchProblem code;
    private final @Nullable MappingError mappingError;

    /** {@code line} is numbered as in a spreadsheet, from 1. */
    InvalidFileException(BatchProblem code, long line, FileError error) {
        this(code, new FileErrorException(List.of(error.at(line))));
    }

    InvalidFileException(BatchProblem code, FileErrorException cause) {
        super(cause.getMessage(), cause);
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

    /** What is wrong with the file itself; empty for a {@link #mappingError}. */
    public List<FileError> errors() {
        return getCause() instanceof FileErrorException cause ? FileErrorException.errorsOf(cause) : List.of();
    }

    public BatchProblem code() {
        return code;
    }
}

package dev.refundfence.app.settlement;

import dev.refundfence.app.operator.OperatorProblem;
import dev.refundfence.csv.FileError;
import dev.refundfence.csv.FileErrorException;
import dev.refundfence.http.ProblemException;
import java.util.List;

/** A settlement file is rejected for its content, and nothing of it is stored. */
public final class RejectedFileException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final IllegalArgumentException reason;
    private final boolean canBeForced;

    RejectedFileException(IllegalArgumentException reason, boolean canBeForced) {
        super("nothing was stored; " + reason.getMessage(), reason);
        this.reason = reason;
        this.canBeForced = canBeForced;
    }

    /** At least one. */
    public List<FileError> errors() {
        return FileErrorException.errorsOf(reason);
    }

    /** Whether the file is only suspicious, so that an operator may import it anyway. */
    public boolean canBeForced() {
        return canBeForced;
    }

    /** The response of the operator API. */
    public ProblemException toProblem() {
        return new ProblemException(
                canBeForced ? OperatorProblem.FILE_SUSPICIOUS : OperatorProblem.FILE_INVALID, "" + getMessage());
    }
}

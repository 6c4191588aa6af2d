package dev.refundfence.sql;

import java.sql.SQLTransientConnectionException;
import org.jspecify.annotations.Nullable;

/** The transaction failed and nothing was committed, so it is safe to retry. */
public class DatabaseFailedException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    public DatabaseFailedException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }

    /** Whether all connections of the pool were in use. A pool that could not connect throws the same timeout, but with a cause. */
    public boolean isPoolExhausted() {
        return getCause() instanceof SQLTransientConnectionException timeout && timeout.getCause() == null;
    }

    /** Whether another session held a lock that the transaction needed. */
    public boolean isLockBusy() {
        return switch (TransactionRunner.errorCode(this)) {
            case TransactionRunner.LOCK_WAIT_TIMEOUT, TransactionRunner.LOCK_NOWAIT, TransactionRunner.DEADLOCK -> true;
            default -> false;
        };
    }
}

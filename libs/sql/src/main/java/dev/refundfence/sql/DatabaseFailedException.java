package dev.refundfence.sql;

import java.sql.SQLTransientConnectionException;

/** The transaction failed and nothing was committed, so it is safe to retry. */
public class DatabaseFailedException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    public DatabaseFailedException(String message, Throwable cause) {
        super(message, cause);
    }

    /** Whether all connections of the pool were in use. The pool's time-out has a cause only if it failed to connect. */
    public boolean isOverload() {
        return getCause() instanceof SQLTransientConnectionException timeout && timeout.getCause() == null;
    }
}

package dev.refundfence.store.database;

import java.sql.SQLTransientConnectionException;

/** The database could not do it, and surely nothing was committed: the same call may be made again. */
public class DatabaseFailedException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    DatabaseFailedException(String message, Throwable cause) {
        super(message, cause);
    }

    /** Whether all connections of the pool were in use. The pool gives a cause only if it failed to connect. */
    public boolean isOverload() {
        return getCause() instanceof SQLTransientConnectionException timeout && timeout.getCause() == null;
    }
}

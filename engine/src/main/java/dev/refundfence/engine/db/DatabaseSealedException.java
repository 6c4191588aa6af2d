package dev.refundfence.engine.db;

import dev.refundfence.sql.DatabaseFailedException;

/**
 * Nothing was committed, because an operator has {@linkplain Seal sealed} the database or is sealing it, or because this process has
 * reached another server that may be only a copy. It is safe to retry.
 */
public final class DatabaseSealedException extends DatabaseFailedException {

    private static final long serialVersionUID = 1L;

    DatabaseSealedException() {
        super(
                "nothing was committed: the database is sealed for a planned move, or its new server is not checked yet",
                null);
    }
}

package dev.refundfence.engine.db;

import dev.refundfence.sql.DatabaseFailedException;

/** The change was rejected because {@linkplain RecoveryMode recovery mode} is on. Nothing was committed, and it is safe to retry. */
public final class RecoveryModeException extends DatabaseFailedException {

    private static final long serialVersionUID = 1L;

    RecoveryModeException() {
        super(
                "recovery mode is on because the database may have lost data; retry after an approver ends recovery mode",
                null);
    }
}

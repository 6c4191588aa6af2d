package dev.refundfence.engine.intake;

import static dev.refundfence.engine.schema.Tables.OPERATION_KEYS;

import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.db.DatabaseClock;
import org.jooq.DSLContext;

/**
 * Decides the race between a request and its cancel. Both insert the operation key, and the second waits for the first to commit. If the
 * cancel was first, the key has no refund. That is a <em>tombstone</em>: the request is stored as cancelled when it arrives.
 */
final class OperationKeys {

    private OperationKeys() {}

    /** Returns false if an earlier request or cancel has taken the key. */
    static boolean tryToTake(DSLContext sql, RefundKey key) {
        int rows = sql.insertInto(OPERATION_KEYS)
                .set(OPERATION_KEYS.CALLER, key.caller().value())
                .set(OPERATION_KEYS.OPERATION_KEY, key.operationKey().value())
                .set(OPERATION_KEYS.CREATED_AT, DatabaseClock.NOW)
                .onDuplicateKeyIgnore()
                .execute();
        return rows == 1;
    }

    static void markWaived(DSLContext sql, RefundKey key) {
        sql.update(OPERATION_KEYS)
                .set(OPERATION_KEYS.WAIVED, true)
                .where(OPERATION_KEYS.CALLER.eq(key.caller().value()))
                .and(OPERATION_KEYS.OPERATION_KEY.eq(key.operationKey().value()))
                .execute();
    }
}

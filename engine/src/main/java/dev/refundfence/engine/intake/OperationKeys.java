package dev.refundfence.engine.intake;

import static dev.refundfence.engine.schema.Tables.OPERATION_KEYS;

import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.db.DatabaseClock;
import dev.refundfence.engine.db.Tx;

/**
 * Resolves the race between a refund request and its cancellation. Both insert the operation key, so whichever comes second waits for the
 * first to commit. If the cancellation comes first, the key exists without a refund. Such a key is a <em>tombstone</em>: when the request
 * arrives, it is stored as cancelled.
 */
final class OperationKeys {

    private OperationKeys() {}

    /** Returns false if an earlier request or cancel has taken the key. */
    static boolean tryToTake(Tx tx, RefundKey key) {
        int rows = tx.insertInto(OPERATION_KEYS)
                .set(OPERATION_KEYS.CALLER, key.caller().value())
                .set(OPERATION_KEYS.OPERATION_KEY, key.operationKey().value())
                .set(OPERATION_KEYS.CREATED_AT, DatabaseClock.NOW)
                .onDuplicateKeyIgnore()
                .execute();
        return rows == 1;
    }

    static void markWaived(Tx tx, RefundKey key) {
        tx.update(OPERATION_KEYS)
                .set(OPERATION_KEYS.WAIVED, true)
                .where(OPERATION_KEYS.CALLER.eq(key.caller().value()))
                .and(OPERATION_KEYS.OPERATION_KEY.eq(key.operationKey().value()))
                .execute();
    }
}

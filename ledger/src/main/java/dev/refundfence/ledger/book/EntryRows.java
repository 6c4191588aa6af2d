package dev.refundfence.ledger.book;

import static dev.refundfence.ledger.schema.Tables.WALLET_TX;

import dev.refundfence.ledger.book.EntryRequest.Movement;
import dev.refundfence.ledger.book.StateTable.Cause;
import dev.refundfence.ledger.book.StoredEntry.Totals;
import dev.refundfence.sql.TransactionRunner;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Optional;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.Record;
import org.jooq.exception.DataAccessException;
import org.jooq.impl.DSL;
import org.jooq.impl.SQLDataType;
import org.jspecify.annotations.Nullable;

/** The SQL on {@code wallet_tx}, which has a row (an entry) for each debit, refund and settlement. Runs in the given transaction. */
final class EntryRows {

    // Inserted for a settlement, whose real wallet and amount are copied from its debit later in the transaction.
    private static final Movement MOVEMENT_PLACEHOLDER = new Movement("", 0, "");
    // A CHECK constraint requires a response in a cancelled entry (see insertTombstone). The real response contains the
    // wallet's balance, so it is written later in the transaction, once the wallet is locked.
    private static final String RESPONSE_PLACEHOLDER = "{}";

    private static final Field<LocalDateTime> NOW = DSL.field("UTC_TIMESTAMP(6)", SQLDataType.LOCALDATETIME);

    private final DSLContext sql;

    EntryRows(DSLContext sql) {
        this.sql = sql;
    }

    /**
     * Inserts the request's entry, so that only one request with this idempotency key executes. If another transaction has inserted the
     * same key, this waits for it, then throws a duplicate key error if it commits, or succeeds if it rolls back.
     *
     * @return false if the lock wait timed out
     */
    boolean tryInsert(EntryRequest request) {
        Movement movement = movementOf(request);
        try {
            sql.insertInto(WALLET_TX)
                    .set(WALLET_TX.CALLER, request.key().caller())
                    .set(WALLET_TX.TX_ID, request.key().txId())
                    .set(WALLET_TX.OP, request.op().name())
                    .set(WALLET_TX.ACCOUNT_ID, movement.accountId())
                    .set(WALLET_TX.AMOUNT_MINOR, movement.amountMinor())
                    .set(WALLET_TX.CURRENCY, movement.currency())
                    .set(WALLET_TX.REQUEST_HASH, request.hash())
                    .set(WALLET_TX.REF_TX, request.referencedDebit())
                    .set(WALLET_TX.STATUS, Status.PENDING.name())
                    .execute();
            return true;
        } catch (DataAccessException failure) {
            if (TransactionRunner.errorCode(failure) == TransactionRunner.LOCK_WAIT_TIMEOUT) {
                return false;
            }
            throw failure;
        }
    }

    private static Movement movementOf(EntryRequest request) {
        return switch (request) {
            case EntryRequest.Debit debit -> debit.movement();
            case EntryRequest.Refund refund -> refund.movement();
            case EntryRequest.Settlement settlement -> MOVEMENT_PLACEHOLDER;
        };
    }

    /**
     * Inserts a tombstone: a cancelled entry under the key of a debit that has not arrived. When that debit arrives, it
     * gets this entry as its result and moves no money.
     */
    void insertTombstone(EntryKey debit, Movement refund) {
        sql.insertInto(WALLET_TX)
                .set(WALLET_TX.CALLER, debit.caller())
                .set(WALLET_TX.TX_ID, debit.txId())
                .set(WALLET_TX.OP, Op.DEBIT.name())
                .set(WALLET_TX.ACCOUNT_ID, refund.accountId())
                .set(WALLET_TX.AMOUNT_MINOR, 0L)
                .set(WALLET_TX.CURRENCY, refund.currency())
                .set(WALLET_TX.STATUS, Status.CANCELLED.name())
                .set(WALLET_TX.RESPONSE, RESPONSE_PLACEHOLDER)
                .execute();
    }

    /** Stores the status and the API response in an entry that this transaction has just inserted. */
    void writeFirstResult(EntryKey key, Cause cause, EntryResult answer) {
        StateTable.ENTRIES.requireAllowed(null, cause, answer.status());
        // A tombstone is inserted with its final status; only its response is missing.
        Status expectedStatus = cause == Cause.TOMBSTONE ? Status.CANCELLED : Status.PENDING;
        storeResultAndQueueWebhook(key, expectedStatus, answer);
    }

    /** Stores an existing entry's new status and result. Throws if its status is no longer the one in {@code before}. */
    void updateStatus(StoredEntry before, Cause cause, EntryResult answer) {
        StateTable.ENTRIES.requireAllowed(before.status(), cause, answer.status());
        storeResultAndQueueWebhook(before.key(), before.status(), answer);
    }

    /** Stores the entry's status and response, and queues a webhook if a refund has ended. Throws unless it had {@code expectedStatus}. */
    private void storeResultAndQueueWebhook(EntryKey key, Status expectedStatus, EntryResult answer) {
        int rows = sql.update(WALLET_TX)
                .set(WALLET_TX.ACCOUNT_ID, answer.accountId())
                .set(WALLET_TX.AMOUNT_MINOR, answer.amountMinor())
                .set(WALLET_TX.CURRENCY, answer.currency())
                .set(WALLET_TX.STATUS, answer.status().name())
                .set(WALLET_TX.RESPONSE, StoredJson.write(answer))
                .set(WALLET_TX.REFUNDED_MINOR, answer.refundedMinor())
                .where(hasKey(key))
                .and(WALLET_TX.STATUS.eq(expectedStatus.name()))
                .execute();
        requireOneRow(rows, "entry", key);
        WebhookEvents.enqueueIfRefundEnded(sql, key, answer);
    }

    /**
     * Writes a debit's refunded amount, pending amount and settled flag; throws if they changed since {@code debit} was read. As a second
     * guard, CHECK constraints reject refunding too much and settling a refunded debit.
     */
    void updateTotals(StoredEntry debit, Cause cause, Totals updated) {
        Totals before = debit.totals();
        StateTable.DEBITS.requireAllowed(before.state(), cause, updated.state());
        int rows = sql.update(WALLET_TX)
                .set(WALLET_TX.REFUNDED_MINOR, updated.refundedMinor())
                .set(WALLET_TX.PENDING_MINOR, updated.pendingMinor())
                .set(WALLET_TX.SETTLED_AT, updated.settled() ? NOW : WALLET_TX.SETTLED_AT)
                .where(hasKey(debit.key()))
                .and(WALLET_TX.REFUNDED_MINOR.eq(before.refundedMinor()))
                .and(WALLET_TX.PENDING_MINOR.eq(before.pendingMinor()))
                // A settled debit must never change again.
                .and(WALLET_TX.SETTLED_AT.isNull())
                .execute();
        requireOneRow(rows, "debit", debit.key());
    }

    /**
     * Whether the entry exists, read without a lock. A stale "no" is harmless: a refund then calls {@link #insertTombstone}, which fails on
     * the primary key, and a settlement is rejected and can be sent again.
     */
    boolean exists(EntryKey key) {
        return sql.fetchExists(WALLET_TX, hasKey(key));
    }

    Optional<StoredEntry> find(EntryKey key) {
        return sql.selectFrom(WALLET_TX).where(hasKey(key)).fetchOptional(EntryRows::toEntry);
    }

    /** Locks an entry that is known to exist (entries are never deleted). */
    StoredEntry lock(EntryKey key) {
        return lockIfExists(key).orElseThrow(() -> new IllegalStateException("an entry has disappeared: " + key));
    }

    Optional<StoredEntry> lockIfExists(EntryKey key) {
        return sql.selectFrom(WALLET_TX).where(hasKey(key)).forUpdate().fetchOptional(EntryRows::toEntry);
    }

    List<StoredEntry> refundsOf(EntryKey debit, @Nullable String afterTxId, int limit) {
        Condition after = afterTxId == null ? DSL.noCondition() : WALLET_TX.TX_ID.gt(afterTxId);
        return sql.selectFrom(WALLET_TX)
                .where(WALLET_TX.CALLER.eq(debit.caller()))
                .and(WALLET_TX.REF_TX.eq(debit.txId()))
                .and(WALLET_TX.OP.eq(Op.REFUND.name()))
                .and(after)
                .orderBy(WALLET_TX.TX_ID)
                .limit(limit)
                .fetch(EntryRows::toEntry);
    }

    /** An update of a locked row must change exactly that row. Anything else is a bug, and the transaction rolls back. */
    static void requireOneRow(int rows, String what, Object identity) {
        if (rows != 1) {
            throw new IllegalStateException(rows + " rows were updated instead of one: " + what + " " + identity);
        }
    }

    private static Condition hasKey(EntryKey key) {
        return WALLET_TX.CALLER.eq(key.caller()).and(WALLET_TX.TX_ID.eq(key.txId()));
    }

    private static StoredEntry toEntry(Record row) {
        return new StoredEntry(
                new EntryKey(row.get(WALLET_TX.CALLER), row.get(WALLET_TX.TX_ID)),
                Op.valueOf(row.get(WALLET_TX.OP)),
                new Movement(
                        row.get(WALLET_TX.ACCOUNT_ID), row.get(WALLET_TX.AMOUNT_MINOR), row.get(WALLET_TX.CURRENCY)),
                row.get(WALLET_TX.REF_TX),
                row.get(WALLET_TX.REQUEST_HASH),
                Status.valueOf(row.get(WALLET_TX.STATUS)),
                row.get(WALLET_TX.RESPONSE),
                new Totals(
                        row.get(WALLET_TX.REFUNDED_MINOR),
                        row.get(WALLET_TX.PENDING_MINOR),
                        row.get(WALLET_TX.SETTLED_AT) != null));
    }
}

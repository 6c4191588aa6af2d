package dev.refundfence.engine.intake;

import static dev.refundfence.engine.schema.Tables.CONFLICTING_REQUESTS;
import static dev.refundfence.engine.schema.Tables.PAYMENTS;
import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;

import dev.refundfence.core.Money;
import dev.refundfence.core.RefundKey;
import dev.refundfence.core.Sha256;
import dev.refundfence.engine.books.PaymentTables;
import dev.refundfence.engine.db.DatabaseClock;
import dev.refundfence.engine.db.Inserts;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.schema.tables.records.ConflictingRequestsRecord;
import dev.refundfence.refund.IntakeResult.Conflict;
import dev.refundfence.refund.OperatorText;
import dev.refundfence.refund.RefundState;
import dev.refundfence.refund.ValidRefundRequest;
import java.util.List;
import org.jooq.Condition;
import org.jooq.Record2;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores the requests whose key belongs to a different refund, which {@link RejectedRequests} lists. For example, T-8 refunds 10.00 of one
 * payment, and a bug requests 40.00 of another payment under T-8. That second customer gets nothing.
 *
 * <p>The key has no refund yet if its first request waits for the provider. Nothing here changes the key or its refund.
 */
final class ConflictingRequests {

    static final Condition IS_OPEN = CONFLICTING_REQUESTS.CLOSED_AT.isNull();

    private static final Logger LOG = LoggerFactory.getLogger(ConflictingRequests.class);

    private ConflictingRequests() {}

    static void logAndRecord(Transactions transactions, ValidRefundRequest request, Conflict conflict) {
        LOG.warn("operation_key_conflict: refund {} was rejected: {}", request.key(), conflict.message());
        Money amount = request.all() ? null : request.amount();
        transactions.write(tx -> record(tx, request.key(), request.paymentId(), amount, conflict.message()));
    }

    /** Idempotent. A request that has left the inbox stays out of it. Returns whether there was room for the request. */
    static boolean record(Tx tx, RefundKey key, @Nullable String paymentId, @Nullable Money amount, String message) {
        String caller = key.caller().value();
        var row = new ConflictingRequestsRecord();
        row.setCaller(caller);
        row.setOperationKey(key.operationKey().value());
        row.setPaymentId(paymentId == null ? null : PaymentTables.storedId(tx, caller, paymentId));
        row.setAmountMinor(amount == null ? null : amount.minor());
        row.setCurrency(amount == null ? null : amount.currency());
        row.setRequestHash(Sha256.hex(row.getPaymentId() + " " + row.getAmountMinor() + " " + row.getCurrency()));
        row.setMessage(OperatorText.oneLine(message));
        if (!tx.fetchExists(CONFLICTING_REQUESTS, isSameAs(row)) && !hasRoomFor(tx, row)) {
            LOG.warn("operation_key_conflict: request {} was not recorded, because the list of conflicts is full", key);
            return false;
        }
        var insert = tx.insertInto(CONFLICTING_REQUESTS)
                .set(row)
                .set(CONFLICTING_REQUESTS.FIRST_REJECTED_AT, DatabaseClock.NOW)
                .set(CONFLICTING_REQUESTS.LAST_REJECTED_AT, DatabaseClock.NOW);
        Inserts.orUpdate(tx, insert, CONFLICTING_REQUESTS.LAST_REJECTED_AT, DatabaseClock.NOW);
        return true;
    }

    private static boolean hasRoomFor(Tx tx, ConflictingRequestsRecord row) {
        Condition isSamePayment = row.getPaymentId() == null
                ? DSL.falseCondition()
                : CONFLICTING_REQUESTS.PAYMENT_ID.eq(row.getPaymentId());
        Record2<Integer, Integer> open = tx.select(DSL.count(), DSL.count(DSL.when(isSamePayment, 1)))
                .from(CONFLICTING_REQUESTS)
                .where(IS_OPEN, CONFLICTING_REQUESTS.CALLER.eq(row.getCaller()))
                .fetchSingle();
        return open.value1() < RejectedRequests.MAX_PER_CODE && open.value2() < RejectedRequests.MAX_PER_PAYMENT;
    }

    /** Takes the request out of the inbox. Returns whether it was there. */
    static boolean close(Tx tx, String caller, String operationKey, String requestHash) {
        return tx.update(CONFLICTING_REQUESTS)
                        .set(CONFLICTING_REQUESTS.CLOSED_AT, DatabaseClock.NOW)
                        .where(hasId(caller, operationKey, requestHash), IS_OPEN)
                        .execute()
                == 1;
    }

    /**
     * The open requests that have turned out to repeat their key's refund. For example, the refund is for pi_1, the request is for order-1,
     * and we have since learned that both are the same payment.
     */
    static List<ConflictingRequestsRecord> findRepeats(Tx tx) {
        return tx.select(CONFLICTING_REQUESTS.fields())
                .from(CONFLICTING_REQUESTS)
                .straightJoin(REFUND_JOBS)
                .on(
                        REFUND_JOBS.CALLER.eq(CONFLICTING_REQUESTS.CALLER),
                        REFUND_JOBS.OPERATION_KEY.eq(CONFLICTING_REQUESTS.OPERATION_KEY))
                .straightJoin(PAYMENTS)
                .on(PAYMENTS.CALLER.eq(REFUND_JOBS.CALLER), PAYMENTS.PAYMENT_ID.eq(REFUND_JOBS.PAYMENT_ID))
                .where(IS_OPEN, PAYMENTS.SECOND_ID.eq(CONFLICTING_REQUESTS.PAYMENT_ID))
                .and(REFUND_JOBS.AMOUNT_MINOR.eq(CONFLICTING_REQUESTS.AMOUNT_MINOR))
                .and(REFUND_JOBS.CURRENCY.eq(CONFLICTING_REQUESTS.CURRENCY))
                .fetchInto(CONFLICTING_REQUESTS);
    }

    /**
     * The open requests that have since become their key's refund. For example, a request conflicts with one that waits for its provider,
     * that one is never stored, and the caller sends the second one again.
     */
    static List<ConflictingRequestsRecord> findAcceptedSince(Tx tx) {
        Condition isSameAmount = REFUND_JOBS
                .AMOUNT_MINOR
                .eq(CONFLICTING_REQUESTS.AMOUNT_MINOR)
                .and(REFUND_JOBS.CURRENCY.eq(CONFLICTING_REQUESTS.CURRENCY));
        return tx
                .select(CONFLICTING_REQUESTS.fields())
                .select(REFUND_JOBS.REQUEST_HASH, REFUND_JOBS.CURRENCY)
                .from(CONFLICTING_REQUESTS)
                .straightJoin(REFUND_JOBS)
                .on(
                        REFUND_JOBS.CALLER.eq(CONFLICTING_REQUESTS.CALLER),
                        REFUND_JOBS.OPERATION_KEY.eq(CONFLICTING_REQUESTS.OPERATION_KEY))
                .where(IS_OPEN, REFUND_JOBS.PAYMENT_ID.eq(CONFLICTING_REQUESTS.PAYMENT_ID))
                .and(REFUND_JOBS.CREATED_AT.gt(CONFLICTING_REQUESTS.FIRST_REJECTED_AT))
                // A request that met the other request's tombstone was stored as cancelled, and is still unpaid.
                .and(REFUND_JOBS.STATE.ne(RefundState.CANCELLED).or(REFUND_JOBS.CLOSED_AT.gt(REFUND_JOBS.CREATED_AT)))
                .and(isSameAmount.or(CONFLICTING_REQUESTS.AMOUNT_MINOR.isNull()))
                .fetch()
                .stream()
                .filter(row -> row.get(CONFLICTING_REQUESTS.AMOUNT_MINOR) != null
                        || ValidRefundRequest.hashOfAll(
                                        row.get(CONFLICTING_REQUESTS.PAYMENT_ID), row.get(REFUND_JOBS.CURRENCY))
                                .equals(row.get(REFUND_JOBS.REQUEST_HASH)))
                .map(row -> row.into(CONFLICTING_REQUESTS))
                .toList();
    }

    private static Condition isSameAs(ConflictingRequestsRecord row) {
        return hasId(row.getCaller(), row.getOperationKey(), row.getRequestHash());
    }

    private static Condition hasId(String caller, String operationKey, String requestHash) {
        return DSL.and(
                CONFLICTING_REQUESTS.CALLER.eq(caller),
                CONFLICTING_REQUESTS.OPERATION_KEY.eq(operationKey),
                CONFLICTING_REQUESTS.REQUEST_HASH.eq(requestHash));
    }
}

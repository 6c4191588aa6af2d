package dev.refundfence.engine.dispatch;

import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;

import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.types.Lane;
import dev.refundfence.refund.RefundState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jooq.Condition;
import org.jooq.impl.DSL;

/**
 * Counts, for one round of the dispatcher, how many refunds of each payment are admitted or claimed. Each step of a refund takes its
 * payment's lock, and holds a database connection while it waits. So of 500 due refunds of one payment only {@link #MAX_PER_PAYMENT} are in
 * progress at a time; more would only wait for each other, and leave no connection to other payments. Not thread-safe.
 */
final class RefundsInProgress {

    static final int MAX_PER_PAYMENT = 8;

    private record PaymentKey(String caller, String paymentId) {}

    private final Map<PaymentKey, Integer> counts = new HashMap<>();
    private final List<Long> addedJobIds = new ArrayList<>();

    /** Leaves out admissions and claims that have expired by {@code now}, because nobody works on those refunds. */
    RefundsInProgress(Tx tx, String provider, String account, Instant now) {
        Condition unexpired = DSL.and(
                REFUND_JOBS.PROVIDER.eq(provider),
                REFUND_JOBS.PROVIDER_ACCOUNT.eq(account),
                REFUND_JOBS.DUE_AT.gt(now));
        tx.select(REFUND_JOBS.ID, REFUND_JOBS.CALLER, REFUND_JOBS.PAYMENT_ID)
                .from(REFUND_JOBS.forceIndex("ix_refund_jobs_queue"))
                .where(unexpired, REFUND_JOBS.LANE.eq(Lane.ADMITTED))
                .union(DSL.select(REFUND_JOBS.ID, REFUND_JOBS.CALLER, REFUND_JOBS.PAYMENT_ID)
                        .from(REFUND_JOBS.forceIndex("ix_refund_jobs_provider_state"))
                        .where(unexpired, REFUND_JOBS.STATE.eq(RefundState.RUNNING)))
                .forEach(row -> counts.merge(new PaymentKey(row.value2(), row.value3()), 1, Integer::sum));
    }

    boolean hasRoomFor(Admissions.AdmittedRefund refund) {
        return counts.getOrDefault(paymentOf(refund), 0) < MAX_PER_PAYMENT;
    }

    /** Counts the refund as in progress, unless its payment has no room for another. */
    boolean tryToAdd(Admissions.AdmittedRefund refund) {
        if (!hasRoomFor(refund)) {
            return false;
        }
        counts.merge(paymentOf(refund), 1, Integer::sum);
        addedJobIds.add(refund.jobId());
        return true;
    }

    private static PaymentKey paymentOf(Admissions.AdmittedRefund refund) {
        return new PaymentKey(
                refund.request().key().caller().value(), refund.request().paymentId());
    }

    /** Selects the rows of {@code refund_jobs} that this round has not added yet. */
    Condition isNotAdded() {
        return REFUND_JOBS.ID.notIn(addedJobIds);
    }

    /** Selects the rows of {@code refund_jobs} whose payment has room. No index helps, so use it only on a limited number of rows. */
    Condition hasRoom() {
        var fullPayments = counts.entrySet().stream()
                .filter(entry -> entry.getValue() >= MAX_PER_PAYMENT)
                .map(entry -> DSL.row(entry.getKey().caller(), entry.getKey().paymentId()))
                .toList();
        return DSL.row(REFUND_JOBS.CALLER, REFUND_JOBS.PAYMENT_ID).notIn(fullPayments);
    }
}

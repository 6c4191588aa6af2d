package dev.refundfence.store.review;

import static dev.refundfence.schema.Tables.OUTFLOWS;
import static dev.refundfence.schema.Tables.REFUND_JOBS;

import dev.refundfence.refund.RefundState;
import dev.refundfence.rules.Outflow;
import dev.refundfence.schema.tables.records.RefundJobsRecord;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.impl.DSL;

/**
 * The other refunds of a refund's payment that are paid or may be. Whoever allows a payout must know of them, because one
 * may be for the same debt.
 *
 * @param minor the sum of their ordered amounts
 * @param newestId the highest of their row ids, which changes with each new one
 * @param hasSameAmount whether one has the refund's own amount
 */
public record OtherRefunds(long minor, long newestId, boolean hasSameAmount) {

    public static final OtherRefunds NONE = new OtherRefunds(0, 0, false);

    /** Selects refunds that have succeeded or are open, and those that ended unpaid but are now reported as paid. */
    public static final Condition MAY_BE_PAID = REFUND_JOBS
            .STATE
            .notIn(RefundState.FAILED.word(), RefundState.CANCELLED.word(), RefundState.RETURNED.word())
            .or(DSL.exists(DSL.selectOne()
                    .from(OUTFLOWS)
                    .where(OUTFLOWS.SCOPE.eq(REFUND_JOBS.SCOPE), OUTFLOWS.PAYMENT_ID.eq(REFUND_JOBS.PAYMENT_ID))
                    .and(OUTFLOWS.JOB_ID.eq(REFUND_JOBS.ID))
                    .and(OUTFLOWS.KIND.eq(Outflow.Kind.REFUND.word()))
                    .and(OUTFLOWS.STATE.ne(Outflow.State.REVERSED.word()))));

    static OtherRefunds of(DSLContext sql, RefundJobsRecord refund) {
        return of(sql, List.of(refund.getId())).getOrDefault(refund.getId(), NONE);
    }

    /** By the refund's row id; those without any are missing. */
    public static Map<Long, OtherRefunds> of(DSLContext sql, Collection<Long> ids) {
        var own = REFUND_JOBS.as("own");
        return sql.select(
                        own.ID,
                        DSL.sum(REFUND_JOBS.AMOUNT_MINOR),
                        DSL.max(REFUND_JOBS.ID),
                        DSL.count().filterWhere(REFUND_JOBS.AMOUNT_MINOR.eq(own.AMOUNT_MINOR)))
                .from(own)
                .straightJoin(REFUND_JOBS.forceIndex("ix_refund_jobs_payment"))
                .on(
                        REFUND_JOBS.SCOPE.eq(own.SCOPE),
                        REFUND_JOBS.PAYMENT_ID.eq(own.PAYMENT_ID),
                        REFUND_JOBS.ID.ne(own.ID))
                .where(own.ID.in(ids), MAY_BE_PAID)
                .groupBy(own.ID)
                .fetchMap(
                        own.ID, row -> new OtherRefunds(row.value2().longValueExact(), row.value3(), row.value4() > 0));
    }
}

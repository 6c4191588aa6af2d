package dev.refundfence.engine.report;

import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;

import dev.refundfence.core.LowerCaseEnum;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.refund.WaitingRefunds;
import dev.refundfence.engine.types.TransitionCause;
import dev.refundfence.refund.RefundState;
import java.math.BigInteger;
import java.time.Instant;
import java.util.List;
import org.jooq.Condition;
import org.jooq.Field;
import org.jooq.Record1;
import org.jooq.Select;
import org.jooq.Table;
import org.jooq.impl.DSL;

/** Totals the refunds that were requested on one day by outcome, using one SQL statement of bounded cost. Thread-safe. */
public record DailyRefundTotals(Transactions transactions) {

    /** If a day has more refunds than this, only the newest are counted. */
    public static final int MAX_COUNTED = 10_000;

    public enum Outcome implements LowerCaseEnum {
        /** By the provider, or by a manual payout. */
        PAID,
        ON_ITS_WAY,
        /** Held or in manual review. */
        STOPPED,
        /** Also a refund whose money came back. */
        FAILED,
        /** Cancelled, covered by external money, or made by another system and only declared to us. */
        OTHER
    }

    /**
     * The refunds of one hour with the same outcome and currency.
     *
     * @param hour the whole hours from the day's start to their request
     * @param minor the sum of their requested amounts, in minor units
     */
    public record Sum(int hour, Outcome outcome, String currency, int count, BigInteger minor) {}

    /** Only the visible callers' refunds. {@code from} is inclusive, and {@code until} exclusive. */
    public List<Sum> sums(Scope scope, Instant from, Instant until) {
        Table<?> index = REFUND_JOBS.forceIndex(scope.isLimited() ? "ix_refund_jobs_caller" : "ix_refund_jobs_created");
        Select<Record1<Long>> newest = DSL.select(REFUND_JOBS.ID)
                .from(index)
                .where(REFUND_JOBS.CREATED_AT.ge(from), REFUND_JOBS.CREATED_AT.lt(until))
                .and(scope.includes(REFUND_JOBS.CALLER))
                .orderBy(REFUND_JOBS.CREATED_AT.desc())
                .limit(MAX_COUNTED);
        Field<Integer> hour = DSL.field(
                        "TIMESTAMPDIFF(HOUR, {0}, {1})",
                        Integer.class, DSL.val(from, REFUND_JOBS.CREATED_AT), REFUND_JOBS.CREATED_AT)
                .as("hour_of_day");
        Field<RefundState> state = REFUND_JOBS.STATE;

        Condition isManualPayout = state.eq(RefundState.PAID_ANOTHER_WAY)
                .and(REFUND_JOBS.FAILURE_CODE.eq(TransitionCause.MANUAL_PAYOUT.word()));
        Condition isHeld = state.eq(RefundState.READY).and(REFUND_JOBS.NEXT_RUN_AT.isNull());
        Field<String> outcome = DSL.when(RefundSearch.IS_MADE_ELSEWHERE, Outcome.OTHER.name())
                .when(state.eq(RefundState.SUCCEEDED).or(isManualPayout), Outcome.PAID.name())
                .when(state.in(RefundState.FAILED, RefundState.RETURNED), Outcome.FAILED.name())
                .when(state.eq(RefundState.MANUAL_REVIEW).or(isHeld), Outcome.STOPPED.name())
                .when(state.in(RefundState.READY, RefundState.RUNNING), Outcome.ON_ITS_WAY.name())
                .otherwise(Outcome.OTHER.name())
                .as("outcome_today");
        return transactions.read(tx -> tx.select(
                        hour, outcome, REFUND_JOBS.CURRENCY, DSL.count(), DSL.sum(REFUND_JOBS.AMOUNT_MINOR))
                .from(WaitingRefunds.joinRefunds(newest))
                .groupBy(hour, outcome, REFUND_JOBS.CURRENCY)
                .fetch(row -> new Sum(
                        row.value1(),
                        Outcome.valueOf(row.value2()),
                        row.value3(),
                        row.value4(),
                        row.value5().toBigIntegerExact())));
    }
}

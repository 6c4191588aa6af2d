package dev.refundfence.engine.report;

import static dev.refundfence.engine.db.Filters.within;
import static dev.refundfence.engine.schema.Tables.CASES;
import static dev.refundfence.engine.schema.Tables.MONEY_MOVEMENTS;
import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;

import dev.refundfence.core.LowerCaseEnum;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.refund.WaitingRefunds;
import dev.refundfence.engine.types.CaseReason;
import dev.refundfence.refund.RefundState;
import java.math.BigInteger;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.jooq.Condition;
import org.jooq.Field;
import org.jooq.Record;
import org.jooq.Record1;
import org.jooq.Result;
import org.jooq.Select;
import org.jooq.Table;
import org.jooq.impl.DSL;

/** Totals one day's money movements, and the refunds that were requested on it and not paid. Its cost is bounded. Thread-safe. */
public record DailyRefundTotals(Transactions transactions) {

    /** If a day has more refunds or more movements than this, only the newest are counted. */
    public static final int MAX_COUNTED = 10_000;

    public enum Outcome implements LowerCaseEnum {
        /** The {@linkplain MovementTotal#net net} of the day's movements, whenever their refunds were requested. */
        PAID,
        ON_ITS_WAY,
        /** Held, in manual review, or closed by a manual payout that has bounced. */
        STOPPED,
        /** Also a refund whose money came back. */
        FAILED
    }

    /**
     * The refunds of one hour with the same outcome and currency. Several sums can have the same three.
     *
     * @param hour the whole hours from the day's start to their request, or to their movement
     * @param minor in minor units; the requested amounts unless they were paid
     */
    public record Sum(int hour, Outcome outcome, String currency, int count, BigInteger minor) {}

    public record Day(List<Sum> sums, boolean isCapped) {}

    /** {@code from} is inclusive, and {@code until} exclusive. */
    public Day read(Scope scope, Instant from, Instant until) {
        return transactions.read(tx -> {
            Day paid = paid(tx, scope, from, until);
            Day others = notPaid(tx, scope, from, until);
            return new Day(
                    Stream.concat(paid.sums.stream(), others.sums.stream()).toList(), paid.isCapped || others.isCapped);
        });
    }

    private static Day paid(Tx tx, Scope scope, Instant from, Instant until) {
        String index = scope.isLimited() ? "ix_money_movements_caller" : "ix_money_movements_recorded";
        Table<?> newest = DSL.selectFrom(MONEY_MOVEMENTS.forceIndex(index))
                .where(within(MONEY_MOVEMENTS.RECORDED_AT, from, until), scope.includes(MONEY_MOVEMENTS.CALLER))
                .orderBy(MONEY_MOVEMENTS.RECORDED_AT.desc())
                .limit(MAX_COUNTED)
                .asTable(MONEY_MOVEMENTS.getName());
        Field<Integer> hour = hourSince(from, MONEY_MOVEMENTS.RECORDED_AT);
        Field<Integer> rows = DSL.count();
        Result<Record> groups = tx.select(MovementTotal.COLUMNS)
                .select(hour, rows)
                .from(newest)
                .groupBy(Stream.concat(MovementTotal.GROUPS.stream(), Stream.of(hour))
                        .toList())
                .fetch();
        List<Sum> sums = groups.stream()
                .flatMap(group -> {
                    MovementTotal total = MovementTotal.of(group);
                    return total.earlier().signum() != 0
                            ? Stream.empty()
                            : Stream.of(new Sum(
                                    group.get(hour),
                                    Outcome.PAID,
                                    total.currency(),
                                    (int) total.refunds(),
                                    total.net()));
                })
                .toList();
        return new Day(sums, groups.stream().mapToInt(group -> group.get(rows)).sum() == MAX_COUNTED);
    }

    private static Day notPaid(Tx tx, Scope scope, Instant from, Instant until) {
        Table<?> index = REFUND_JOBS.forceIndex(scope.isLimited() ? "ix_refund_jobs_caller" : "ix_refund_jobs_created");
        Select<Record1<Long>> newest = DSL.select(REFUND_JOBS.ID)
                .from(index)
                .where(within(REFUND_JOBS.CREATED_AT, from, until), scope.includes(REFUND_JOBS.CALLER))
                .orderBy(REFUND_JOBS.CREATED_AT.desc())
                .limit(MAX_COUNTED);
        Field<Integer> hour = hourSince(from, REFUND_JOBS.CREATED_AT);
        Field<RefundState> state = REFUND_JOBS.STATE;
        Condition isHeld = state.eq(RefundState.READY).and(REFUND_JOBS.NEXT_RUN_AT.isNull());
        Condition isUnpaidAfterAll = state.eq(RefundState.PAID_ANOTHER_WAY)
                .andExists(DSL.selectOne()
                        .from(CASES)
                        .where(
                                CASES.CALLER.eq(REFUND_JOBS.CALLER),
                                CASES.PAYMENT_ID.eq(REFUND_JOBS.PAYMENT_ID),
                                CASES.JOB_ID.eq(REFUND_JOBS.ID))
                        .and(CASES.REASON.eq(CaseReason.NOT_PAID_AFTER_ALL))
                        .and(CASES.ACCEPTED.isFalse()));
        Field<String> outcome = DSL.when(state.in(RefundState.FAILED, RefundState.RETURNED), Outcome.FAILED.name())
                .when(state.eq(RefundState.MANUAL_REVIEW).or(isHeld).or(isUnpaidAfterAll), Outcome.STOPPED.name())
                .when(state.in(RefundState.READY, RefundState.RUNNING), Outcome.ON_ITS_WAY.name())
                .as("outcome_today");
        var groups = tx.select(hour, outcome, REFUND_JOBS.CURRENCY, DSL.count(), DSL.sum(REFUND_JOBS.AMOUNT_MINOR))
                .from(WaitingRefunds.joinRefunds(newest))
                .groupBy(hour, outcome, REFUND_JOBS.CURRENCY)
                .fetch();
        List<Sum> sums = groups.stream()
                .filter(row -> row.value2() != null)
                .map(row -> new Sum(
                        row.value1(),
                        Outcome.valueOf(row.value2()),
                        row.value3(),
                        row.value4(),
                        row.value5().toBigIntegerExact()))
                .toList();
        return new Day(sums, groups.stream().mapToInt(row -> row.value4()).sum() == MAX_COUNTED);
    }

    private static Field<Integer> hourSince(Instant start, Field<Instant> time) {
        return DSL.field("TIMESTAMPDIFF(HOUR, {0}, {1})", Integer.class, DSL.val(start, time), time)
                .as("hour_of_day");
    }
}

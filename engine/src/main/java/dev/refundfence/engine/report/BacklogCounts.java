package dev.refundfence.engine.report;

import static dev.refundfence.engine.schema.Tables.BATCHES;
import static dev.refundfence.engine.schema.Tables.OUTBOX_EVENTS;
import static dev.refundfence.engine.schema.Tables.PROVIDER_CONTROLS;
import static dev.refundfence.engine.schema.Tables.REFUND_ATTEMPTS;
import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;

import dev.refundfence.core.NextAction;
import dev.refundfence.engine.db.DatabaseClock;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.dispatch.LowBalances;
import dev.refundfence.engine.dispatch.LowBalances.LowBalance;
import dev.refundfence.engine.dispatch.rules.Slowdown;
import dev.refundfence.engine.refund.WaitingRefunds;
import dev.refundfence.engine.report.BacklogCounts.Backlog.JobCount;
import dev.refundfence.engine.review.Orphans;
import dev.refundfence.engine.review.Reviews;
import dev.refundfence.engine.types.HoldReason;
import dev.refundfence.engine.types.OutcomeKind;
import dev.refundfence.engine.types.WaitsFor;
import dev.refundfence.refund.RefundState;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jooq.Condition;
import org.jooq.Field;
import org.jooq.Records;
import org.jooq.Table;
import org.jooq.impl.DSL;

/**
 * Counts open work for the metrics and the operators' web pages. Each count stops at a limit, so its cost grows neither with the backlog
 * nor with the number of closed refunds. Thread-safe.
 */
public record BacklogCounts(Transactions transactions) {
    /** Counting stops here for each provider and state. Other counts stop at {@link WaitingRefunds#MAX_PER_GROUP}. */
    public static final int MAX_COUNTED_JOBS = 10_000;

    /** How many rows of {@code refund_attempts}, of all providers together, {@link #callsByHour} looks at. */
    public static final int SAMPLED_CALLS = 10_000;

    private static final List<RefundState> OPEN_STATES = Arrays.stream(RefundState.values())
            .filter(state -> !state.isClosed())
            .toList();

    private static final int AGE_SAMPLE_SIZE = 50;
    private static final Field<Long> OLDEST_AGE_SECONDS =
            DSL.field("TIMESTAMPDIFF(SECOND, MIN({0}), {1})", Long.class, REFUND_JOBS.CREATED_AT, DatabaseClock.NOW);
    private static final Field<Long> LONGEST_WAIT_SECONDS =
            DSL.field("TIMESTAMPDIFF(SECOND, MIN({0}), {1})", Long.class, REFUND_JOBS.WAITING_SINCE, DatabaseClock.NOW);

    /**
     * A snapshot of open work.
     *
     * @param jobs the open refunds, with an entry for every open state of every provider that ever had a refund
     * @param oldestAgeSeconds by provider, the age in seconds of its oldest open refund, or zero. Refunds that are held, in review or
     *     waiting for a top-up or a seller are left out
     * @param longestSellerWaitSeconds the longest present wait for a seller's money or connection in seconds, or zero
     * @param reviews how many refunds wait for an operator, by review reason; a reason with no refunds may be missing
     * @param held how many refunds are held, that is wait without a time limit for something like an approval, by cause
     * @param longestHoldSeconds by cause, the longest present hold in seconds, or zero
     * @param rateShares for each provider whose 429s have lowered our rate, the share of its limit that we use, from 0 to 1
     */
    public record Backlog(
            List<JobCount> jobs,
            Map<String, Long> oldestAgeSeconds,
            long longestSellerWaitSeconds,
            Map<String, Long> reviews,
            Map<String, Long> held,
            Map<String, Long> longestHoldSeconds,
            Map<String, Double> rateShares,
            Alerts alerts) {
        /**
         * The open refunds of one provider in one state. A count of {@link BacklogCounts#MAX_COUNTED_JOBS} stands for that many or more.
         */
        public record JobCount(String provider, RefundState state, long count) {}
    }

    /** Throws {@link DatabaseFailedException} if the database is unavailable. */
    public Backlog read() {
        return transactions.read(tx -> new Backlog(
                countOpenRefunds(tx),
                oldestAgeByProvider(tx),
                longestSellerWait(tx),
                countReviewsByReason(tx),
                aggregateHeld(tx, DSL.count().coerce(Long.class), WaitingRefunds.MAX_PER_GROUP),
                aggregateHeld(tx, LONGEST_WAIT_SECONDS, 1),
                rateShares(tx),
                alerts(tx)));
    }

    /**
     * The conditions that operators are warned of. Cheaper to read than a whole {@link Backlog}.
     *
     * @param paused for each provider whose controls were ever changed, whether its sends are paused
     * @param orphans how many provider reports match nothing of ours and are not dismissed, among the newest {@link Orphans#SCAN_LIMIT}
     * @param deadEvents how many outgoing events are undeliverable
     * @param unpaidBatchLines how many lines batches have left unpaid, and that are still in the inbox
     * @param lowBalances a lower bound of the refunds that wait for a top-up of the merchant's balance
     */
    public record Alerts(
            Map<String, Boolean> paused,
            long orphans,
            long deadEvents,
            long unpaidBatchLines,
            List<LowBalance> lowBalances) {}

    public Alerts alerts() {
        return transactions.read(BacklogCounts::alerts);
    }

    /**
     * The providers that have refunds; cheap, as it is a loose index scan. A query by state must run once for each, because the index on
     * the state starts with the provider.
     */
    static List<String> providers(Tx tx) {
        return tx.select(REFUND_JOBS.PROVIDER)
                .from(REFUND_JOBS.forceIndex("ix_refund_jobs_provider_state"))
                .groupBy(REFUND_JOBS.PROVIDER)
                .fetch(REFUND_JOBS.PROVIDER);
    }

    /**
     * The calls to one provider in one hour.
     *
     * @param hoursAgo 0 for the last sixty minutes, up to 23
     * @param all the number of calls: requests to pay a refund (sends), and queries for its status
     * @param errors the calls that did not reach the provider or got no usable response
     * @param sent all sends that were started, including unknown and failed ones
     * @param unknown the sends without a usable response
     * @param failed the sends that were rejected, failed or did not get through
     */
    public record HourlyCalls(
            String provider, int hoursAgo, int all, int lastMinute, int errors, int sent, int unknown, int failed) {}

    /** Counts the last day's provider calls among the newest {@link #SAMPLED_CALLS} attempts. Hours without any are missing. */
    public List<HourlyCalls> callsByHour() {
        Field<Integer> hoursAgo = DSL.field(
                        "TIMESTAMPDIFF(HOUR, {0}, {1})", Integer.class, REFUND_ATTEMPTS.CALLED_AT, DatabaseClock.NOW)
                .as("hours_ago");
        Field<OutcomeKind> outcome = REFUND_ATTEMPTS.OUTCOME;
        Condition isSend = REFUND_ATTEMPTS.KIND.eq(NextAction.SEND);
        Condition abandoned = outcome.isNull().and(REFUND_ATTEMPTS.ENDED_AS.isNotNull());
        return transactions.read(tx -> tx.select(
                        REFUND_JOBS.PROVIDER,
                        hoursAgo,
                        DSL.count(),
                        DSL.count()
                                .filterWhere(
                                        REFUND_ATTEMPTS.CALLED_AT.gt(DatabaseClock.nowPlus(Duration.ofMinutes(-1)))),
                        DSL.count().filterWhere(outcome.in(OutcomeKind.UNKNOWN, OutcomeKind.NOT_SENT)),
                        DSL.count().filterWhere(isSend),
                        DSL.count()
                                .filterWhere(
                                        isSend, outcome.eq(OutcomeKind.UNKNOWN).or(abandoned)),
                        DSL.count()
                                .filterWhere(
                                        isSend,
                                        outcome.in(OutcomeKind.DECLINED, OutcomeKind.FAILED, OutcomeKind.NOT_SENT)))
                .from(recentCallsWithRefunds(Duration.ofDays(1)))
                .groupBy(REFUND_JOBS.PROVIDER, hoursAgo)
                .fetch(Records.mapping(HourlyCalls::new)));
    }

    /**
     * The newest calls within {@code time}, joined with their refunds. The subquery has its table's name, so that the columns of
     * {@code REFUND_ATTEMPTS} can select from it.
     */
    private static Table<?> recentCallsWithRefunds(Duration time) {
        Field<Instant> start = DatabaseClock.nowPlus(time.negated());
        return DSL.select(
                        REFUND_ATTEMPTS.JOB_ID,
                        REFUND_ATTEMPTS.KIND,
                        REFUND_ATTEMPTS.CALLED_AT,
                        REFUND_ATTEMPTS.OUTCOME,
                        REFUND_ATTEMPTS.ENDED_AS)
                .from(REFUND_ATTEMPTS.forceIndex("ix_refund_attempts_ended"))
                .where(REFUND_ATTEMPTS.ENDED_AT.isNull().or(REFUND_ATTEMPTS.ENDED_AT.gt(start)))
                .orderBy(REFUND_ATTEMPTS.ENDED_AT.desc())
                .limit(SAMPLED_CALLS)
                .asTable(REFUND_ATTEMPTS.getName())
                .straightJoin(REFUND_JOBS)
                .on(REFUND_JOBS.ID.eq(REFUND_ATTEMPTS.JOB_ID), REFUND_ATTEMPTS.CALLED_AT.gt(start));
    }

    private static List<JobCount> countOpenRefunds(Tx tx) {
        return providers(tx).stream()
                .flatMap(provider -> OPEN_STATES.stream().map(state -> countOpenRefunds(tx, provider, state)))
                .toList();
    }

    private static JobCount countOpenRefunds(Tx tx, String provider, RefundState state) {
        Condition these = REFUND_JOBS.PROVIDER.eq(provider).and(REFUND_JOBS.STATE.eq(state));
        return new JobCount(
                provider,
                state,
                countUpTo(tx, MAX_COUNTED_JOBS, REFUND_JOBS.forceIndex("ix_refund_jobs_provider_state"), these));
    }

    private static int countUpTo(Tx tx, int most, Table<?> index, Condition range) {
        return tx.fetchCount(
                DSL.selectOne().from(index).where(range).limit(most).asTable("counted"));
    }

    private static Map<String, Long> oldestAgeByProvider(Tx tx) {
        Map<String, Long> oldest = new HashMap<>();
        providers(tx).forEach(provider -> oldest.put(provider, 0L));
        // The index orders refunds by the start of their present wait, not by their age. So the first 50 of each group
        // are read, and the oldest of those is taken.
        var first = WaitingRefunds.longestWaitingIds(
                tx,
                group -> group.waitsFor().equals(WaitsFor.Simple.PROVIDER)
                        || (group.waitsFor() instanceof WaitsFor.Stopped
                                && !WaitsFor.forSeller().contains(group.waitsFor())),
                DSL.noCondition(),
                AGE_SAMPLE_SIZE);
        oldest.putAll(tx.select(REFUND_JOBS.PROVIDER, OLDEST_AGE_SECONDS)
                .from(WaitingRefunds.joinRefunds(first))
                .groupBy(REFUND_JOBS.PROVIDER)
                .fetchMap(REFUND_JOBS.PROVIDER, OLDEST_AGE_SECONDS));
        return oldest;
    }

    private static long longestSellerWait(Tx tx) {
        var longest = WaitingRefunds.longestWaitingIds(
                tx, group -> WaitsFor.forSeller().contains(group.waitsFor()), DSL.noCondition(), 1);
        return tx.select(DSL.coalesce(LONGEST_WAIT_SECONDS, 0L))
                .from(WaitingRefunds.joinRefunds(longest))
                .fetchSingle()
                .value1();
    }

    private static Map<String, Long> countReviewsByReason(Tx tx) {
        Table<?> open = Reviews.oldestOpenReviews(Scope.ALL, tx, Set.of(), null, null);
        Field<String> reason = Objects.requireNonNull(open.field("reason", String.class));
        Field<Long> count = DSL.count().coerce(Long.class);
        return tx.select(reason, count).from(open).groupBy(reason).fetchMap(reason, count);
    }

    /** Applies {@code aggregate} to the held refunds by cause, reading the {@code limit} longest held per cause and provider. */
    private static Map<String, Long> aggregateHeld(Tx tx, Field<Long> aggregate, int limit) {
        var held = WaitingRefunds.longestWaitingIds(
                tx, group -> group.waitsFor() instanceof WaitsFor.Held, DSL.noCondition(), limit);
        Map<WaitsFor, Long> byCause = tx.select(REFUND_JOBS.WAITS_FOR, aggregate)
                .from(WaitingRefunds.joinRefunds(held))
                .groupBy(REFUND_JOBS.WAITS_FOR)
                .fetchMap(REFUND_JOBS.WAITS_FOR, aggregate);
        return Stream.of(HoldReason.values())
                .collect(Collectors.toMap(HoldReason::word, hold -> byCause.getOrDefault(new WaitsFor.Held(hold), 0L)));
    }

    private static Map<String, Double> rateShares(Tx tx) {
        return tx.select(PROVIDER_CONTROLS.PROVIDER, PROVIDER_CONTROLS.SLOWED_UNTIL, DatabaseClock.NOW)
                .from(PROVIDER_CONTROLS)
                .where(PROVIDER_CONTROLS.SLOWED_UNTIL.gt(DatabaseClock.NOW))
                .fetchMap(
                        PROVIDER_CONTROLS.PROVIDER,
                        row -> Slowdown.restore(row.value2(), row.value3()).share());
    }

    private static Alerts alerts(Tx tx) {
        Table<?> dead = OUTBOX_EVENTS.forceIndex("ix_outbox_events_dead");
        return new Alerts(
                tx.fetch(PROVIDER_CONTROLS).intoMap(PROVIDER_CONTROLS.PROVIDER, PROVIDER_CONTROLS.SENDS_PAUSED),
                Orphans.countRecent(tx),
                countUpTo(tx, WaitingRefunds.MAX_PER_GROUP, dead, OUTBOX_EVENTS.DEAD_AT.isNotNull()),
                tx.select(DSL.coalesce(DSL.sum(BATCHES.UNHANDLED_LINES), BigDecimal.ZERO))
                        .from(BATCHES.forceIndex("ix_batches_unhandled"))
                        .where(BATCHES.UNHANDLED_LINES.gt(0))
                        .fetchSingle(sum -> sum.value1().longValueExact()),
                LowBalances.listCapped(tx));
    }
}

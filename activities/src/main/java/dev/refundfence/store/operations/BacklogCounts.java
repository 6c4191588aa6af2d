package dev.refundfence.store.operations;

import static dev.refundfence.schema.Tables.OUTBOX_EVENTS;
import static dev.refundfence.schema.Tables.PROVIDER_CONTROLS;
import static dev.refundfence.schema.Tables.PROVIDER_OBSERVATIONS;
import static dev.refundfence.schema.Tables.REFUND_ATTEMPTS;
import static dev.refundfence.schema.Tables.REFUND_JOBS;

import dev.refundfence.refund.RefundState;
import dev.refundfence.rules.CaseReason;
import dev.refundfence.rules.Hold;
import dev.refundfence.store.database.DatabaseClock;
import dev.refundfence.store.database.Transactions;
import dev.refundfence.store.job.LowBalances;
import dev.refundfence.store.job.LowBalances.LowBalance;
import dev.refundfence.store.operations.BacklogCounts.Backlog.Jobs;
import dev.refundfence.store.review.Orphans;
import dev.refundfence.store.review.Reviews;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.Record1;
import org.jooq.Records;
import org.jooq.Table;
import org.jooq.impl.DSL;

/**
 * Counts open work for the metrics. Each query uses an index, so its cost does not grow with the number of closed
 * refunds. Thread-safe.
 */
public final class BacklogCounts {

    /** Counting stops here for each provider and state, so that a backlog of millions is still counted quickly. */
    public static final int MOST_JOBS = 100_000;

    /** Counting stops here: orphans grow without limit where other systems refund through the same account. */
    public static final int MOST_ORPHANS = 10_000;

    /** How many refunds {@link #recentCalls} looks at. */
    public static final int SAMPLED_REFUNDS = 5_000;

    private static final Table<?> CALLS =
            REFUND_ATTEMPTS.straightJoin(REFUND_JOBS).on(REFUND_JOBS.ID.eq(REFUND_ATTEMPTS.JOB_ID));

    private static final List<RefundState> OPEN = Arrays.stream(RefundState.values())
            .filter(state -> !state.isClosed())
            .toList();

    // Setting the hold is the last change of a held row.
    private static final Field<Long> LONGEST_HELD = DSL.field(
            "COALESCE(TIMESTAMPDIFF(SECOND, MIN({0}), {1}), 0)", Long.class, REFUND_JOBS.UPDATED_AT, DatabaseClock.NOW);

    private final Transactions transactions;

    public BacklogCounts(Transactions transactions) {
        this.transactions = transactions;
    }

    /**
     * A snapshot of open work.
     *
     * @param jobs open refunds; for each provider that ever had one, every open state is there, with zero if need be
     * @param reviews how many refunds wait for an operator, by review reason; a reason with no refunds may be missing
     * @param held how many refunds are held, for every cause
     * @param longestHeld for how many seconds the refund that is held longest has been, for every cause; zero if there is none
     * @param paused for each provider whose controls were ever changed, whether its sends are paused
     * @param orphans the open orphans among the newest {@link BacklogCounts#MOST_ORPHANS} observations without a refund
     * @param deadEvents how many outgoing events were given up
     * @param lowBalances what waits for a top-up
     */
    public record Backlog(
            List<Jobs> jobs,
            Map<String, Long> reviews,
            Map<String, Long> held,
            Map<String, Long> longestHeld,
            Map<String, Boolean> paused,
            long orphans,
            long deadEvents,
            List<LowBalance> lowBalances) {

        public Backlog {
            lowBalances = List.copyOf(lowBalances);
            jobs = List.copyOf(jobs);
            reviews = Map.copyOf(reviews);
            held = Map.copyOf(held);
            longestHeld = Map.copyOf(longestHeld);
            paused = Map.copyOf(paused);
        }

        /**
         * The open refunds of one provider in one state.
         *
         * @param count how many; {@link BacklogCounts#MOST_JOBS} stands for that many or more
         * @param oldest how long ago the first of them that is not held and waits for no top-up was accepted; zero if there is none
         */
        public record Jobs(String provider, RefundState state, long count, Duration oldest) {}
    }

    /**
     * Reads the current counts.
     *
     * @throws DatabaseFailedException if the database is unavailable
     */
    public Backlog read() {
        return transactions.read(sql -> new Backlog(
                jobs(sql),
                reviews(sql),
                ofHeld(sql, DSL.count()),
                ofHeld(sql, LONGEST_HELD),
                paused(sql),
                orphans(sql),
                deadEvents(sql),
                LowBalances.list(sql)));
    }

    /** The parts of a {@link Backlog} that are not about single refunds, and cheap to read. */
    public record Alerts(Map<String, Boolean> paused, long orphans, long deadEvents, List<LowBalance> lowBalances) {}

    /** As {@link #read}, for these parts only. */
    public Alerts alerts() {
        return transactions.read(sql -> new Alerts(paused(sql), orphans(sql), deadEvents(sql), LowBalances.list(sql)));
    }

    /**
     * The providers that have refunds, read by skipping through the index. Filtering by provider lets other queries use
     * an index range.
     */
    static List<String> providers(DSLContext sql) {
        return sql.selectDistinct(REFUND_JOBS.PROVIDER).from(REFUND_JOBS).fetch(REFUND_JOBS.PROVIDER);
    }

    /**
     * The calls to one provider.
     *
     * @param errors the calls of the last hour that did not reach it or got no usable answer
     */
    public record Calls(String provider, int lastMinute, int lastHour, int errors) {}

    /**
     * Counts recent calls, for the newest {@link #SAMPLED_REFUNDS} refunds only: an index by time would slow every
     * call down. Providers without calls are missing.
     */
    public List<Calls> recentCalls() {
        return transactions.read(sql -> sql.select(
                        REFUND_JOBS.PROVIDER,
                        DSL.count().filterWhere(REFUND_ATTEMPTS.CALLED_AT.gt(DatabaseClock.in(Duration.ofMinutes(-1)))),
                        DSL.count(),
                        DSL.count().filterWhere(REFUND_ATTEMPTS.OUTCOME.in("unknown", "not_sent")))
                .from(CALLS)
                .where(sampledWithin(sql, Duration.ofHours(1)))
                .groupBy(REFUND_JOBS.PROVIDER)
                .fetch(Records.mapping(Calls::new)));
    }

    /**
     * The sends to one provider in one hour.
     *
     * @param hoursAgo 0 for the last sixty minutes, up to 23
     * @param sent all that were begun, the next two included
     * @param unknown those without a usable answer
     * @param failed those that were refused, failed or did not get through
     */
    public record Sends(String provider, int hoursAgo, int sent, int unknown, int failed) {}

    /** The sends of the last day, for the same refunds as {@link #recentCalls}. Hours without any are missing. */
    public List<Sends> sendsByHour() {
        Field<Integer> hoursAgo = DSL.field(
                        "TIMESTAMPDIFF(HOUR, {0}, {1})", Integer.class, REFUND_ATTEMPTS.CALLED_AT, DatabaseClock.NOW)
                .as("hours_ago");
        Condition abandoned = REFUND_ATTEMPTS.OUTCOME.isNull().and(REFUND_ATTEMPTS.ENDED_AS.isNotNull());
        return transactions.read(sql -> sql.select(
                        REFUND_JOBS.PROVIDER,
                        hoursAgo,
                        DSL.count(),
                        DSL.count()
                                .filterWhere(
                                        REFUND_ATTEMPTS.OUTCOME.eq("unknown").or(abandoned)),
                        DSL.count().filterWhere(REFUND_ATTEMPTS.OUTCOME.in("declined", "failed", "not_sent")))
                .from(CALLS)
                .where(sampledWithin(sql, Duration.ofDays(1)), REFUND_ATTEMPTS.KIND.eq("send"))
                .groupBy(REFUND_JOBS.PROVIDER, hoursAgo)
                .fetch(Records.mapping(Sends::new)));
    }

    private static Condition sampledWithin(DSLContext sql, Duration time) {
        Long newest = sql.select(DSL.max(REFUND_JOBS.ID))
                .from(REFUND_JOBS)
                .fetchSingle()
                .value1();
        return REFUND_ATTEMPTS
                .JOB_ID
                .gt(newest == null ? 0 : newest - SAMPLED_REFUNDS)
                .and(REFUND_ATTEMPTS.CALLED_AT.gt(DatabaseClock.in(time.negated())));
    }

    private static List<Jobs> jobs(DSLContext sql) {
        return providers(sql).stream()
                .flatMap(provider -> OPEN.stream().map(state -> jobs(sql, provider, state)))
                .toList();
    }

    private static Jobs jobs(DSLContext sql, String provider, RefundState state) {
        Condition these = REFUND_JOBS.PROVIDER.eq(provider).and(REFUND_JOBS.STATE.eq(state.word()));
        int count = sql.fetchCount(DSL.select(REFUND_JOBS.ID)
                .from(REFUND_JOBS)
                .where(these)
                .limit(MOST_JOBS)
                .asTable("counted"));
        // Ids are given in the order of acceptance. Without the hint, MySQL may read the whole table for this order.
        Long oldest = sql.select(DSL.field(
                        "TIMESTAMPDIFF(SECOND, {0}, {1})", Long.class, REFUND_JOBS.CREATED_AT, DatabaseClock.NOW))
                .from(REFUND_JOBS.forceIndex("ix_refund_jobs_provider_state"))
                .where(these, REFUND_JOBS.HOLD.isNull(), REFUND_JOBS.LOW_BALANCE_SINCE.isNull())
                .orderBy(REFUND_JOBS.ID)
                .limit(1)
                .fetchOne(Record1::value1);
        return new Jobs(provider, state, count, Duration.ofSeconds(oldest == null ? 0 : oldest));
    }

    private static Map<String, Long> reviews(DSLContext sql) {
        Map<String, Long> reviews = new HashMap<>();
        Stream.of(CaseReason.values()).forEach(reason -> reviews.put(reason.word(), 0L));
        Table<?> open = Reviews.table();
        Field<String> reason = Objects.requireNonNull(open.field("reason", String.class));
        sql.select(reason, DSL.count())
                .from(open)
                .groupBy(reason)
                .forEach(row -> reviews.put(row.value1(), row.value2().longValue()));
        return reviews;
    }

    private static Map<String, Long> ofHeld(DSLContext sql, Field<? extends Number> aggregate) {
        return Arrays.stream(Hold.values())
                .map(Hold::word)
                .collect(Collectors.toMap(
                        hold -> hold,
                        hold -> sql.select(aggregate)
                                .from(REFUND_JOBS)
                                .where(REFUND_JOBS.HOLD.eq(hold))
                                .fetchSingle()
                                .value1()
                                .longValue()));
    }

    private static Map<String, Boolean> paused(DSLContext sql) {
        return sql.select(PROVIDER_CONTROLS.PROVIDER, PROVIDER_CONTROLS.SENDS_PAUSED)
                .from(PROVIDER_CONTROLS)
                .fetchMap(PROVIDER_CONTROLS.PROVIDER, PROVIDER_CONTROLS.SENDS_PAUSED);
    }

    // Only the newest, because explained orphans stay in the log for ever.
    private static long orphans(DSLContext sql) {
        long from = sql.select(PROVIDER_OBSERVATIONS.ID)
                .from(PROVIDER_OBSERVATIONS)
                .where(PROVIDER_OBSERVATIONS.JOB_ID.isNull())
                .orderBy(PROVIDER_OBSERVATIONS.JOB_ID.desc(), PROVIDER_OBSERVATIONS.ID.desc())
                .offset(MOST_ORPHANS - 1)
                .limit(1)
                .fetchOptional(PROVIDER_OBSERVATIONS.ID)
                .orElse(0L);
        return sql.fetchCount(PROVIDER_OBSERVATIONS, PROVIDER_OBSERVATIONS.ID.ge(from), Orphans.IS_OPEN);
    }

    private static long deadEvents(DSLContext sql) {
        return sql.fetchCount(OUTBOX_EVENTS, OUTBOX_EVENTS.DEAD_AT.isNotNull());
    }
}

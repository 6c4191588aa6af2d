package dev.refundfence.store.query;

import static dev.refundfence.schema.Tables.PROVIDER_OBSERVATIONS;
import static dev.refundfence.schema.Tables.REFUND_JOBS;

import dev.refundfence.core.OperationKey;
import dev.refundfence.core.RefundKey;
import dev.refundfence.core.Scope;
import dev.refundfence.core.Worded;
import dev.refundfence.refund.RefundState;
import dev.refundfence.schema.tables.records.RefundJobsRecord;
import dev.refundfence.store.database.DatabaseClock;
import dev.refundfence.store.database.Transactions;
import dev.refundfence.store.job.Jobs;
import dev.refundfence.store.job.Lane;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/**
 * Tells a queued refund's place and when it will probably be sent. No decision is based on either.
 *
 * <p>For example, a refund is number 3,000 in its queue, and that queue has lately sent 25 refunds a second. The refund is expected in two minutes.
 * The pace is measured, so it reflects the rate limit, the other queues and a slow provider alike. Thread-safe.
 */
public final class QueuePlaces {

    /** Counting stops at this position, which stands for every place further back too. */
    public static final int MOST_COUNTED = 10_000;

    // The pace is that of the sends among the newest observations, if they are recent.
    private static final int PACE_OBSERVATIONS = 2_000;
    private static final Duration PACE_WINDOW = Duration.ofMinutes(1);
    // A caller may ask about thousands of refunds in a row.
    private static final Duration PACE_LIFE = Duration.ofSeconds(5);

    private final Transactions transactions;
    private volatile Paces paces = new Paces(Instant.EPOCH, Map.of());

    public QueuePlaces(Transactions transactions) {
        this.transactions = transactions;
    }

    /**
     * A refund's place among its caller's single or bulk refunds at the same provider account.
     *
     * @param position 1 for the next to be sent; at most {@link #MOST_COUNTED}
     * @param expectedSendAt an estimate, by the database's clock; null if this queue has sent nothing lately, or at {@link #MOST_COUNTED}
     */
    public record Place(long position, @Nullable Instant expectedSendAt) {

        /** {@link #MOST_COUNTED}, for the desk's template. */
        public int mostCounted() {
            return MOST_COUNTED;
        }
    }

    /** Null unless the refund is due and waits in a queue for its send. */
    public @Nullable Place of(RefundDetails.Refund refund) {
        if (RefundState.of(refund.state()) != RefundState.READY) {
            return null;
        }
        var key = new RefundKey(new Scope(refund.scope()), new OperationKey(refund.operationKey()));
        return transactions.read(sql -> {
            RefundJobsRecord row = sql.fetchOne(REFUND_JOBS, Jobs.is(key), REFUND_JOBS.DUE_AT.le(DatabaseClock.NOW));
            if (row == null || !Worded.parse(Lane.class, row.getLane()).sends()) {
                return null;
            }
            long position = ahead(sql, row) + 1;
            Instant now = DatabaseClock.read(sql);
            Duration perSend = paces(sql, now)
                    .get(new Queue(row.getProvider(), row.getProviderAccount(), row.getScope(), row.getBulk()));
            return new Place(
                    position,
                    perSend == null || position == MOST_COUNTED
                            ? null
                            : now.plus(perSend.multipliedBy(position)).truncatedTo(ChronoUnit.SECONDS));
        });
    }

    private static long ahead(DSLContext sql, RefundJobsRecord row) {
        return sql.fetchCount(DSL.selectOne()
                .from(REFUND_JOBS.forceIndex("ix_refund_jobs_queue"))
                .where(
                        REFUND_JOBS.PROVIDER.eq(row.getProvider()),
                        REFUND_JOBS.PROVIDER_ACCOUNT.eq(row.getProviderAccount()),
                        REFUND_JOBS.LANE.eq(row.getLane()),
                        REFUND_JOBS.SCOPE.eq(row.getScope()),
                        REFUND_JOBS
                                .DUE_AT
                                .lt(row.getDueAt())
                                .or(REFUND_JOBS.DUE_AT.eq(row.getDueAt()).and(REFUND_JOBS.ID.lt(row.getId()))))
                .limit(MOST_COUNTED - 1)
                .asTable("front"));
    }

    private record Queue(String provider, String account, String scope, boolean bulk) {}

    /** The time from one send to the next, for each queue that has sent lately. */
    private record Paces(Instant readAt, Map<Queue, Duration> perSend) {}

    private Map<Queue, Duration> paces(DSLContext sql, Instant now) {
        Paces known = paces;
        if (Duration.between(known.readAt(), now).abs().compareTo(PACE_LIFE) > 0) {
            known = new Paces(now, readPaces(sql, now));
            paces = known;
        }
        return known.perSend();
    }

    private static Map<Queue, Duration> readPaces(DSLContext sql, Instant now) {
        Long newest =
                sql.fetchValue(DSL.select(DSL.max(PROVIDER_OBSERVATIONS.ID)).from(PROVIDER_OBSERVATIONS));
        Field<Instant> firstSend = DSL.min(PROVIDER_OBSERVATIONS.RECEIVED_AT);
        return sql.select(
                        REFUND_JOBS.PROVIDER,
                        REFUND_JOBS.PROVIDER_ACCOUNT,
                        REFUND_JOBS.SCOPE,
                        REFUND_JOBS.BULK,
                        firstSend,
                        DSL.count())
                .from(PROVIDER_OBSERVATIONS
                        .forceIndex("PRIMARY")
                        .straightJoin(REFUND_JOBS)
                        .on(REFUND_JOBS.ID.eq(PROVIDER_OBSERVATIONS.JOB_ID)))
                .where(
                        PROVIDER_OBSERVATIONS.ID.gt(newest == null ? 0 : newest - PACE_OBSERVATIONS),
                        PROVIDER_OBSERVATIONS.RECEIVED_AT.gt(now.minus(PACE_WINDOW)),
                        PROVIDER_OBSERVATIONS.KIND.eq("send"),
                        PROVIDER_OBSERVATIONS.OUTCOME.ne("not_sent"))
                .groupBy(REFUND_JOBS.PROVIDER, REFUND_JOBS.PROVIDER_ACCOUNT, REFUND_JOBS.SCOPE, REFUND_JOBS.BULK)
                .fetchMap(
                        sends -> new Queue(sends.value1(), sends.value2(), sends.value3(), sends.value4()),
                        sends -> DatabaseClock.between(sends.value5(), now).dividedBy(sends.value6()));
    }
}

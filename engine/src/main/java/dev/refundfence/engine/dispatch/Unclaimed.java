package dev.refundfence.engine.dispatch;

import static dev.refundfence.engine.schema.Tables.REFUND_ATTEMPTS;
import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;

import dev.refundfence.core.NextAction;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.dispatch.rules.TokenBucket;
import dev.refundfence.engine.types.Lane;
import dev.refundfence.refund.Permits;
import dev.refundfence.refund.RefundState;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jooq.Condition;
import org.jooq.Field;
import org.jooq.Table;
import org.jooq.impl.DSL;

/**
 * The admitted refunds that no worker has claimed yet, and the room for more. Claims that have not started their call also use that room.
 *
 * @param singleSends how many sends of single refunds are admitted, or are claimed and have not started
 * @param windowRoom how many more refunds fit into the {@link StartWindow}; may be negative
 */
record Unclaimed(int count, int permits, int singleSends, int windowRoom) {

    // If Temporal stalls and then resumes, all admitted refunds are sent at once. To keep that burst small, admissions
    // that no worker has claimed may hold only this many seconds of the rate limit: 15 permits at 25 requests a second.
    private static final double MAX_UNCLAIMED_RATE_LIMIT_SECONDS = 0.6;

    // Two unclaimed admissions are allowed whatever the rate limit is, so that one stuck workflow does not stop a
    // provider with a low limit. So are two sends of single refunds, so that they need not wait for lookups or bulk
    // refunds whose workflows are in a backlog at Temporal.
    private static final int ALWAYS_ALLOWED_UNCLAIMED = 2;

    static final int MAX_COUNT = 64;

    private static final Condition IS_SINGLE_SEND =
            REFUND_JOBS.NEXT_ACTION.eq(NextAction.SEND).and(REFUND_JOBS.BULK.isFalse());

    // An older claim that has not started its call probably belongs to a dead worker, and must not hold up others.
    private static final Duration MAX_TIME_IN_WINDOW = Duration.ofSeconds(15);

    static Unclaimed read(Tx tx, ProviderState provider, List<WorkQueue> queues, Instant now) {
        // A claimed refund is in the lane of lookups, for the case that its lease expires.
        if (queues.stream().noneMatch(queue -> queue.lane() == Lane.ADMITTED || queue.lane() == Lane.LOOKUP)) {
            return new Unclaimed(0, 0, 0, provider.startWindow.sizeFor(0));
        }
        Condition isOfAccount =
                REFUND_JOBS.PROVIDER.eq(provider.name).and(REFUND_JOBS.PROVIDER_ACCOUNT.eq(provider.account));
        Field<Integer> singleSends = DSL.count(DSL.when(IS_SINGLE_SEND, DSL.inline(1)));
        Field<Integer> claims = DSL.count().as("claims");
        Field<Integer> claimedSingles = singleSends.as("claimed_singles");
        Field<Integer> refunds = DSL.count().as("refunds");
        Field<Integer> admittedSingles = singleSends.as("admitted_singles");
        Field<BigDecimal> permits = DSL.coalesce(DSL.sum(REFUND_JOBS.PERMITS), DSL.inline(BigDecimal.ZERO))
                .as("permits");
        Table<?> starting = DSL.select(claims, claimedSingles)
                .from(REFUND_JOBS.forceIndex("ix_refund_jobs_provider_state"))
                .straightJoin(REFUND_ATTEMPTS.forceIndex("PRIMARY"))
                .on(REFUND_ATTEMPTS.JOB_ID.eq(REFUND_JOBS.ID), REFUND_ATTEMPTS.ATTEMPT.eq(REFUND_JOBS.ATTEMPT))
                .where(isOfAccount, REFUND_JOBS.STATE.eq(RefundState.RUNNING))
                .and(REFUND_ATTEMPTS.CALLED_AT.isNull())
                .and(REFUND_ATTEMPTS.CLAIMED_AT.gt(now.minus(MAX_TIME_IN_WINDOW)))
                .asTable("starting");
        Table<?> admitted = DSL.select(refunds, permits, admittedSingles)
                .from(REFUND_JOBS.forceIndex("ix_refund_jobs_queue"))
                .where(isOfAccount, REFUND_JOBS.LANE.eq(Lane.ADMITTED), REFUND_JOBS.DUE_AT.gt(now))
                .asTable("admitted");
        return tx.select().from(admitted, starting).fetchSingle(row -> {
            int inWindow = row.get(refunds) + row.get(claims);
            return new Unclaimed(
                    row.get(refunds),
                    row.get(permits).intValue(),
                    row.get(admittedSingles) + row.get(claimedSingles),
                    provider.startWindow.sizeFor(inWindow) - inWindow);
        });
    }

    /** How many more refunds may skip the queue before the next round. */
    int roomToSkipQueue() {
        return Math.min(MAX_COUNT - count, windowRoom);
    }

    Unclaimed plus(Lane lane, Permits more) {
        return new Unclaimed(
                count + 1, permits + more.count(), singleSends + (lane == Lane.SINGLE ? 1 : 0), windowRoom - 1);
    }

    boolean hasRoomFor(Lane lane, TokenBucket bucket) {
        return hasRoomForAnother(bucket) || (lane == Lane.SINGLE && singleSends < ALWAYS_ALLOWED_UNCLAIMED);
    }

    boolean hasRoomForAnother(TokenBucket bucket) {
        return windowRoom > 0
                && (count < ALWAYS_ALLOWED_UNCLAIMED
                        || (count < MAX_COUNT && permits < MAX_UNCLAIMED_RATE_LIMIT_SECONDS * bucket.perSecond()));
    }
}

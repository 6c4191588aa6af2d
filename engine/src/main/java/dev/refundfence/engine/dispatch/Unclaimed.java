package dev.refundfence.engine.dispatch;

import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;

import dev.refundfence.core.NextAction;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.dispatch.rules.TokenBucket;
import dev.refundfence.engine.types.Lane;
import dev.refundfence.refund.Permits;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import org.jooq.Condition;
import org.jooq.impl.DSL;

/** The admitted refunds that no worker has claimed yet: their number, their permits, and how many are sends of single refunds. */
record Unclaimed(int count, int permits, int singleSends) {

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

    static Unclaimed read(Tx tx, ProviderState provider, List<WorkQueue> queues, Instant now) {
        if (queues.stream().noneMatch(queue -> queue.lane() == Lane.ADMITTED)) {
            return new Unclaimed(0, 0, 0);
        }
        return tx.select(
                        DSL.count(),
                        DSL.coalesce(DSL.sum(REFUND_JOBS.PERMITS), DSL.inline(BigDecimal.ZERO)),
                        DSL.count(DSL.when(IS_SINGLE_SEND, DSL.inline(1))))
                .from(REFUND_JOBS.forceIndex("ix_refund_jobs_queue"))
                .where(REFUND_JOBS.PROVIDER.eq(provider.name), REFUND_JOBS.PROVIDER_ACCOUNT.eq(provider.account))
                .and(REFUND_JOBS.LANE.eq(Lane.ADMITTED))
                .and(REFUND_JOBS.DUE_AT.gt(now))
                .fetchSingle(row -> new Unclaimed(row.value1(), row.value2().intValue(), row.value3()));
    }

    Unclaimed plus(Lane lane, Permits more) {
        return new Unclaimed(count + 1, permits + more.count(), singleSends + (lane == Lane.SINGLE ? 1 : 0));
    }

    boolean hasRoomFor(Lane lane, TokenBucket bucket) {
        return hasRoomForAnother(bucket) || (lane == Lane.SINGLE && singleSends < ALWAYS_ALLOWED_UNCLAIMED);
    }

    boolean hasRoomForAnother(TokenBucket bucket) {
        return count < ALWAYS_ALLOWED_UNCLAIMED
                || (count < MAX_COUNT && permits < MAX_UNCLAIMED_RATE_LIMIT_SECONDS * bucket.perSecond());
    }
}

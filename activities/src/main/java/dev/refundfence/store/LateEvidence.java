package dev.refundfence.store;

import static dev.refundfence.schema.Tables.PROVIDER_OBSERVATIONS;
import static dev.refundfence.schema.Tables.REFUND_JOBS;
import static dev.refundfence.schema.Tables.UNREAD_EVIDENCE;

import dev.refundfence.observation.ObservationLog;
import dev.refundfence.refund.ProviderEvent;
import dev.refundfence.refund.ProviderOutcome.Failed;
import dev.refundfence.refund.ProviderOutcome.Succeeded;
import dev.refundfence.refund.RefundState;
import java.time.Instant;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.impl.DSL;

/** Evidence against how a refund is closed. All methods work inside the caller's transaction, under the job's lock. */
final class LateEvidence {

    private static final Condition FAILED = PROVIDER_OBSERVATIONS.OUTCOME.eq(new Failed("", "").word());
    private static final Condition SUCCEEDED = PROVIDER_OBSERVATIONS.OUTCOME.eq(new Succeeded("").word());
    private static final Condition BOOKED = PROVIDER_OBSERVATIONS.PROVIDER_REFUND_ID.eq(REFUND_JOBS.PROVIDER_REFUND_ID);
    private static final Condition ANOTHER =
            PROVIDER_OBSERVATIONS.PROVIDER_REFUND_ID.ne(REFUND_JOBS.PROVIDER_REFUND_ID);

    private static final Condition CHANGED = PROVIDER_OBSERVATIONS
            .OUTCOME
            .eq(ProviderEvent.CHANGED.word())
            .and(PROVIDER_OBSERVATIONS.DETAIL.eq(ProviderEvent.CHANGED.why()));

    // A refusal of a request says nothing about the refund that was booked, and neither does the failure of another
    // one; but the success of another one is money that moved twice.
    private static final Condition AGAINST = DSL.or(
            is(RefundState.SUCCEEDED).and(DSL.or(FAILED.and(BOOKED), CHANGED, SUCCEEDED.and(ANOTHER))),
            is(RefundState.FAILED).and(SUCCEEDED));

    private LateEvidence() {}

    /** Whether unread evidence speaks against how the refund is closed; false for one that is not closed as succeeded or failed. */
    static boolean contradicts(DSLContext sql, long jobId) {
        return sql.fetchExists(sql.selectOne()
                .from(UNREAD_EVIDENCE)
                .join(PROVIDER_OBSERVATIONS)
                .on(PROVIDER_OBSERVATIONS.ID.eq(UNREAD_EVIDENCE.OBSERVATION_ID))
                .join(REFUND_JOBS)
                .on(REFUND_JOBS.ID.eq(UNREAD_EVIDENCE.JOB_ID))
                .where(UNREAD_EVIDENCE.JOB_ID.eq(jobId))
                .and(AGAINST));
    }

    /**
     * Marks every hint against how the refund is closed by now as unread again, so that it is looked up. Whoever closed it weighed the
     * hint, but with an answer that may be older: money can come back between that answer and this transaction. Does nothing to a refund
     * that is open.
     */
    static void putBack(DSLContext sql, long jobId) {
        putBack(sql, jobId, DSL.noCondition());
    }

    /** The same for changes that were told after a look-up was claimed: its answer may be older than they are. */
    static void putBackChangesSince(DSLContext sql, long jobId, Instant claimedAt) {
        putBack(sql, jobId, CHANGED.and(PROVIDER_OBSERVATIONS.HEARD_AT.ge(claimedAt)));
    }

    private static void putBack(DSLContext sql, long jobId, Condition which) {
        sql.insertInto(UNREAD_EVIDENCE, UNREAD_EVIDENCE.JOB_ID, UNREAD_EVIDENCE.OBSERVATION_ID, UNREAD_EVIDENCE.SINCE)
                .select(DSL.select(REFUND_JOBS.ID, PROVIDER_OBSERVATIONS.ID, DatabaseClock.NOW)
                        .from(PROVIDER_OBSERVATIONS)
                        .join(REFUND_JOBS)
                        .on(REFUND_JOBS.ID.eq(jobId))
                        .leftAntiJoin(UNREAD_EVIDENCE)
                        .on(UNREAD_EVIDENCE.JOB_ID.eq(jobId))
                        .and(UNREAD_EVIDENCE.OBSERVATION_ID.eq(PROVIDER_OBSERVATIONS.ID))
                        .where(ObservationLog.isAbout(jobId))
                        .and(PROVIDER_OBSERVATIONS.VERIFIED.isFalse())
                        .and(which)
                        .and(AGAINST))
                .execute();
    }

    private static Condition is(RefundState state) {
        return REFUND_JOBS.STATE.eq(state.word());
    }
}

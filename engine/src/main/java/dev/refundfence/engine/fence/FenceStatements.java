package dev.refundfence.engine.fence;

import static dev.refundfence.engine.schema.Tables.REFUND_ATTEMPTS;
import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;

import dev.refundfence.core.NextAction;
import dev.refundfence.core.Truncate;
import dev.refundfence.engine.fence.evidence.OutcomeColumns;
import dev.refundfence.engine.schema.tables.records.RefundJobsRecord;
import dev.refundfence.engine.types.TransitionCause;
import dev.refundfence.provider.StopReason;
import dev.refundfence.refund.Fence;
import dev.refundfence.refund.RefundState;
import java.time.Duration;
import java.time.Instant;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/**
 * The fence: the statements by which a worker takes a refund, begins its call and writes the result (docs/explanation/fencing.md).
 *
 * <p>For example, worker A claims a refund of 30.00 as attempt 1, sends it and stalls. Worker B takes it over as attempt 2, and completes
 * it. A wakes and wants to write "retry". A's statements ask for attempt 1, so they match no row.
 *
 * <p>Each UPDATE returns whether it matched its row. On false, roll the transaction back. Lock the refund's payment before any of them.
 * {@code changes} is the refund's row in memory, and supplies the other changed columns; the fence's own are always spelt out here. Times
 * are the database's. Not thread-safe.
 */
record FenceStatements(DSLContext sql, Fence fence) {

    /**
     * The refund is still under this fence's claim. The claim id is needed because a database that has lost commits issues the same
     * attempt again. The lease is no condition: a slow worker may write until another has taken over.
     */
    private Condition refundIsUnderFence() {
        return DSL.and(
                REFUND_JOBS.ID.eq(fence.jobId()),
                REFUND_JOBS.STATE.eq(RefundState.RUNNING),
                REFUND_JOBS.ATTEMPT.eq(fence.attempt().number()),
                REFUND_JOBS.CLAIM_ID.eq(fence.claimId().toString()));
    }

    /** This fence's row of {@code refund_attempts}, unless its claim has ended. */
    private Condition attemptIsOpen() {
        return DSL.and(
                REFUND_ATTEMPTS.JOB_ID.eq(fence.jobId()),
                REFUND_ATTEMPTS.ATTEMPT.eq(fence.attempt().number()),
                REFUND_ATTEMPTS.CLAIM_ID.eq(fence.claimId().toString()),
                REFUND_ATTEMPTS.ENDED_AT.isNull());
    }

    /** Gives a ready refund to this fence, whose attempt must be the next. */
    boolean claim(RefundJobsRecord changes) {
        int rows = sql.update(REFUND_JOBS)
                .set(changes)
                .set(REFUND_JOBS.STATE, RefundState.RUNNING)
                .set(REFUND_JOBS.ATTEMPT, fence.attempt().number())
                .set(REFUND_JOBS.CLAIM_ID, fence.claimId().toString())
                .where(REFUND_JOBS.ID.eq(fence.jobId()))
                .and(REFUND_JOBS.STATE.eq(RefundState.READY))
                .and(REFUND_JOBS.ATTEMPT.eq(fence.attempt().number() - 1))
                .execute();
        return rows == 1;
    }

    /** Takes the refund from this fence, and gives it to {@code successor}. {@link Claims} has checked that the lease is over. */
    boolean takeOver(Fence successor, RefundJobsRecord changes) {
        int rows = sql.update(REFUND_JOBS)
                .set(changes)
                .set(REFUND_JOBS.ATTEMPT, successor.attempt().number())
                .set(REFUND_JOBS.CLAIM_ID, successor.claimId().toString())
                .where(refundIsUnderFence())
                .execute();
        return rows == 1;
    }

    /** Records the new claim. Unique keys reject an attempt or a claim id that was issued before. */
    void openAttempt(NextAction kind, String worker, Instant now) {
        sql.insertInto(REFUND_ATTEMPTS)
                .set(REFUND_ATTEMPTS.JOB_ID, fence.jobId())
                .set(REFUND_ATTEMPTS.ATTEMPT, fence.attempt().number())
                .set(REFUND_ATTEMPTS.CLAIM_ID, fence.claimId().toString())
                .set(REFUND_ATTEMPTS.KIND, kind)
                .set(REFUND_ATTEMPTS.WORKER, worker)
                .set(REFUND_ATTEMPTS.CLAIMED_AT, now)
                .execute();
    }

    /** Begins a worker's step. A late worker gets null, and so is rejected before anything is decided. */
    @Nullable
    RefundJobsRecord lock() {
        return sql.selectFrom(REFUND_JOBS)
                .where(refundIsUnderFence())
                .forUpdate()
                .fetchOne();
    }

    /** Records that the claim's one call to the provider begins. A second copy of the activity matches no row. */
    boolean beginCall(Instant now) {
        int rows = sql.update(REFUND_ATTEMPTS)
                .set(REFUND_ATTEMPTS.CALLED_AT, now)
                .setNull(REFUND_ATTEMPTS.STOP_REASON)
                .setNull(REFUND_ATTEMPTS.DETAIL)
                .set(REFUND_ATTEMPTS.RETRY_AFTER_MS, 0L)
                .where(attemptIsOpen())
                .and(REFUND_ATTEMPTS.CALLED_AT.isNull())
                .execute();
        return rows == 1;
    }

    /** Records why the claim's call is not made. A call that has begun cannot be declared stopped. */
    boolean stopCall(StopReason reason, String note, Duration retryAfter) {
        int rows = sql.update(REFUND_ATTEMPTS)
                .set(REFUND_ATTEMPTS.STOP_REASON, reason)
                .set(REFUND_ATTEMPTS.DETAIL, Truncate.text(note, OutcomeColumns.MAX_DETAIL_LENGTH))
                .set(REFUND_ATTEMPTS.RETRY_AFTER_MS, retryAfter.toMillis())
                .where(attemptIsOpen())
                .and(REFUND_ATTEMPTS.CALLED_AT.isNull())
                .execute();
        return rows == 1;
    }

    /** Changes the refund and keeps the claim, as when begin-call stores the request that is sent. */
    boolean updateDuringClaim(RefundJobsRecord changes) {
        int rows =
                sql.update(REFUND_JOBS).set(changes).where(refundIsUnderFence()).execute();
        return rows == 1;
    }

    /**
     * Completes, reschedules or fails the refund, or sends it to review. A late worker cannot write "retry" over "done", even if it got
     * past {@link #lock}.
     */
    boolean endClaim(RefundState next, RefundJobsRecord changes) {
        int rows = sql.update(REFUND_JOBS)
                .set(changes)
                .set(REFUND_JOBS.STATE, next)
                .setNull(REFUND_JOBS.CLAIM_ID)
                .setNull(REFUND_JOBS.LEASE_UNTIL)
                .where(refundIsUnderFence())
                .execute();
        return rows == 1;
    }

    /** Records how the claim ended, after {@link #endClaim} or {@link #takeOver}. */
    boolean closeAttempt(TransitionCause cause, Instant now) {
        int rows = sql.update(REFUND_ATTEMPTS)
                .set(REFUND_ATTEMPTS.ENDED_AT, now)
                .set(REFUND_ATTEMPTS.ENDED_AS, cause)
                .where(attemptIsOpen())
                .execute();
        return rows == 1;
    }
}

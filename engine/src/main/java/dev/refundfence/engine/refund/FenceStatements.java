package dev.refundfence.engine.refund;

import static dev.refundfence.engine.schema.Tables.REFUND_ATTEMPTS;
import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;

import dev.refundfence.core.NextAction;
import dev.refundfence.core.Truncate;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.schema.tables.records.RefundJobsRecord;
import dev.refundfence.engine.types.TransitionCause;
import dev.refundfence.provider.StopReason;
import dev.refundfence.refund.Fence;
import dev.refundfence.refund.RefundState;
import java.time.Duration;
import java.time.Instant;
import org.jooq.Condition;
import org.jooq.impl.DSL;

/**
 * The fence: the SQL statements with which a worker claims a refund, starts its provider call and writes the result. See
 * docs/explanation/fencing.md.
 *
 * <p>For example, worker A claims a refund of 30.00 as attempt 1, sends it and stalls. Worker B takes over as attempt 2, and completes the
 * refund. Worker A wakes up and tries to reschedule it. A's statements require attempt 1, so they match no row.
 *
 * <p>Lock the refund's payment before running any of these statements. A statement that matches no row throws
 * {@link StaleFenceException}. The parameter {@code changes} is the refund's row in memory, and supplies the other changed columns. The
 * columns of the fence itself are always set explicitly here. All times come from the database's clock. Not thread-safe.
 */
record FenceStatements(Tx tx, Fence fence) {

    /**
     * Matches the refund only while this fence's claim is still the current one.
     *
     * <p>The attempt number alone is not enough, because a database that has lost commits can issue the same number again. The lease is
     * deliberately not checked: a slow worker may write until another worker has taken over.
     */
    private Condition refundIsUnderFence() {
        return DSL.and(
                REFUND_JOBS.ID.eq(fence.jobId()),
                REFUND_JOBS.STATE.eq(RefundState.RUNNING),
                REFUND_JOBS.ATTEMPT.eq(fence.attempt().number()),
                REFUND_JOBS.CLAIM_ID.eq(fence.claimId().toString()));
    }

    /** Matches this fence's row in {@code refund_attempts}, unless the claim has ended. */
    private Condition attemptIsOpen() {
        return DSL.and(
                REFUND_ATTEMPTS.JOB_ID.eq(fence.jobId()),
                REFUND_ATTEMPTS.ATTEMPT.eq(fence.attempt().number()),
                REFUND_ATTEMPTS.CLAIM_ID.eq(fence.claimId().toString()),
                REFUND_ATTEMPTS.ENDED_AT.isNull());
    }

    /** Assigns a ready refund to this fence. The fence's attempt number must be exactly one higher than the refund's. */
    void claim(RefundJobsRecord changes) {
        int rows = Jobs.update(tx)
                .set(changes)
                .set(REFUND_JOBS.STATE, RefundState.RUNNING)
                .set(REFUND_JOBS.ATTEMPT, fence.attempt().number())
                .set(REFUND_JOBS.CLAIM_ID, fence.claimId().toString())
                .where(REFUND_JOBS.ID.eq(fence.jobId()))
                .and(REFUND_JOBS.STATE.eq(RefundState.READY))
                .and(REFUND_JOBS.ATTEMPT.eq(fence.attempt().number() - 1))
                .execute();
        requireMatched(rows);
    }

    /** Moves the refund from this fence to {@code successor}. {@code Claims} has already checked that the lease has expired. */
    void takeOver(Fence successor, RefundJobsRecord changes) {
        int rows = Jobs.update(tx)
                .set(changes)
                .set(REFUND_JOBS.ATTEMPT, successor.attempt().number())
                .set(REFUND_JOBS.CLAIM_ID, successor.claimId().toString())
                .where(refundIsUnderFence())
                .execute();
        requireMatched(rows);
    }

    /** Records the new claim. Unique keys reject an attempt number or a claim ID that was already issued. */
    void openAttempt(NextAction kind, String worker, Instant now) {
        tx.insertInto(REFUND_ATTEMPTS)
                .set(REFUND_ATTEMPTS.JOB_ID, fence.jobId())
                .set(REFUND_ATTEMPTS.ATTEMPT, fence.attempt().number())
                .set(REFUND_ATTEMPTS.CLAIM_ID, fence.claimId().toString())
                .set(REFUND_ATTEMPTS.KIND, kind)
                .set(REFUND_ATTEMPTS.WORKER, worker)
                .set(REFUND_ATTEMPTS.CLAIMED_AT, now)
                .execute();
    }

    /**
     * Locks the refund at the start of a worker's step. A stale worker therefore stops before it decides anything. */
    RefundJobsRecord lock() {
        return tx.selectFrom(REFUND_JOBS)
                .where(refundIsUnderFence())
                .forUpdate()
                .fetchOptional()
                .orElseThrow(() -> new StaleFenceException(fence));
    }

    /** Records that the claim's one provider call starts. If the activity runs a second time, this statement matches no row. */
    void beginCall(Instant now) {
        int rows = tx.update(REFUND_ATTEMPTS)
                .set(REFUND_ATTEMPTS.CALLED_AT, now)
                .setNull(REFUND_ATTEMPTS.STOP_REASON)
                .setNull(REFUND_ATTEMPTS.DETAIL)
                .set(REFUND_ATTEMPTS.RETRY_AFTER_MS, 0L)
                .where(attemptIsOpen())
                .and(REFUND_ATTEMPTS.CALLED_AT.isNull())
                .execute();
        requireMatched(rows);
    }

    /** Records why the claim's call is not made. A call that has already started cannot be recorded as stopped. */
    void stopCall(StopReason reason, String note, Duration retryAfter) {
        int rows = tx.update(REFUND_ATTEMPTS)
                .set(REFUND_ATTEMPTS.STOP_REASON, reason)
                .set(REFUND_ATTEMPTS.DETAIL, Truncate.text(note, OutcomeColumns.MAX_DETAIL_LENGTH))
                .set(REFUND_ATTEMPTS.RETRY_AFTER_MS, retryAfter.toMillis())
                .where(attemptIsOpen())
                .and(REFUND_ATTEMPTS.CALLED_AT.isNull())
                .execute();
        requireMatched(rows);
    }

    /** Updates the refund without ending the claim, for example to store the request that is about to be sent. */
    void updateDuringClaim(RefundJobsRecord changes) {
        int rows = Jobs.update(tx).set(changes).where(refundIsUnderFence()).execute();
        requireMatched(rows);
    }

    /**
     * Ends the claim and moves the refund to its next state. A stale worker cannot overwrite "succeeded" with "retry", even if it somehow
     * got past {@link #lock}.
     */
    void endClaim(RefundState next, RefundJobsRecord changes) {
        int rows = Jobs.update(tx)
                .set(changes)
                .set(REFUND_JOBS.STATE, next)
                .setNull(REFUND_JOBS.CLAIM_ID)
                .setNull(REFUND_JOBS.LEASE_UNTIL)
                .where(refundIsUnderFence())
                .execute();
        requireMatched(rows);
    }

    /** Records how the claim ended, after {@link #endClaim} or {@link #takeOver}. */
    void closeAttempt(TransitionCause cause, Instant now) {
        int rows = tx.update(REFUND_ATTEMPTS)
                .set(REFUND_ATTEMPTS.ENDED_AT, now)
                .set(REFUND_ATTEMPTS.ENDED_AS, cause)
                .where(attemptIsOpen())
                .execute();
        requireMatched(rows);
    }

    private void requireMatched(int rows) {
        if (rows != 1) {
            throw new StaleFenceException(fence);
        }
    }
}

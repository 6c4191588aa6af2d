package dev.refundfence.engine.refund;

import dev.refundfence.core.NextAction;
import dev.refundfence.engine.schema.tables.records.RefundJobsRecord;
import dev.refundfence.engine.types.HoldReason;
import dev.refundfence.engine.types.WaitsFor;
import dev.refundfence.provider.ReviewReason;
import dev.refundfence.refund.Fence;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * When a refund runs next. Every change of a refund states its new schedule, and only {@link #write} turns that into columns.
 *
 * <table>
 *   <caption>Who gives a refund which schedule</caption>
 *   <tr><th>schedule<th>given by<th>a worker may claim the refund
 *   <tr><td>{@link Due}<td>acceptance, a worker's retry or poll, new evidence, the end of a hold or a review<td>from {@code at}
 *   <tr><td>{@link Claimed}<td>a claim<td>from {@code leaseUntil}, as a takeover
 *   <tr><td>{@link Held}<td>a missing approval or a dispute ({@link Holds})<td>never
 *   <tr><td>{@link InReview}<td>a worker, or a data loss<td>never
 *   <tr><td>{@link Closed}<td>any final state<td>never
 * </table>
 *
 * <p>{@code RefundPolicy} chooses the delay before a retry or a poll, which is never shorter than the provider's Retry-After. New evidence
 * brings the call forward, as far as {@code not_before}. Evidence that proves the outcome needs no call, and makes the refund due at once.
 *
 * <p>The refund's workflow sets a timer for {@link #claimableAt}, and then claims the refund. The claim must queue if the provider is
 * paused or down, if its rate limit is used up, or if the payment has too many refunds in progress. The dispatcher then takes over at
 * {@code due_at}, which is {@code wake_at} ({@link #wakeUpAfterChange}) or else the time of the timer, and wakes the workflow once there
 * is room (docs/explanation/dispatcher.md).
 */
public sealed interface Schedule {

    /**
     * How long the dispatcher waits after a refund's due time, so that the workflow can claim the refund first. After that, the workflow
     * may have been lost, so the dispatcher steps in.
     */
    Duration WORKFLOW_HEAD_START = Duration.ofSeconds(3);

    /** What an open refund waits for, and since when. */
    record Waiting(@Nullable WaitsFor cause, @Nullable Instant since) {}

    /** A send or a lookup is due at this time. {@code reason} tells the caller why; null for a first send. */
    record Due(
            NextAction action,
            Instant at,
            Waiting waiting,
            @Nullable String reason) implements Schedule {}

    /** A worker has claimed the refund for one provider call. */
    record Claimed(Fence fence, NextAction action, Instant leaseUntil, Waiting waiting) implements Schedule {}

    /** The send waits for an approval or for the end of a dispute, with no time limit. */
    record Held(HoldReason reason, Instant since) implements Schedule {}

    /** A person must decide, unless new evidence or a change to the payment ends the review first. */
    record InReview(ReviewReason reason, Instant since, String explanation) implements Schedule {}

    /** The refund is finished. {@code followUp} keeps it in the operators' inbox, and is null if nothing is left to do. */
    record Closed(@Nullable WaitsFor followUp, Instant since) implements Schedule {}

    /** Sets the columns of the schedule. Runs no SQL. */
    static void write(Schedule schedule, RefundJobsRecord row) {
        row.setClaimId(null);
        row.setLeaseUntil(null);
        row.setReviewReason(null);
        Waiting waiting = switch (schedule) {
            case Due due -> {
                row.setNextAction(due.action());
                row.setNextRunAt(due.at());
                row.setPendingReason(due.reason());
                yield due.waiting();
            }
            case Claimed claimed -> {
                row.setNextAction(claimed.action());
                row.setAttempt(claimed.fence().attempt().number());
                row.setClaimId(claimed.fence().claimId().toString());
                row.setLeaseUntil(claimed.leaseUntil());
                yield claimed.waiting();
            }
            case Held held -> {
                row.setNextRunAt(null);
                row.setPendingReason(held.reason().text());
                yield new Waiting(new WaitsFor.Held(held.reason()), held.since());
            }
            case InReview review -> {
                row.setNextRunAt(null);
                row.setReviewReason(review.reason());
                row.setPendingReason(review.explanation());
                yield new Waiting(new WaitsFor.Review(review.reason()), review.since());
            }
            case Closed closed -> {
                row.setNextRunAt(null);
                row.setNotBefore(null);
                row.setPendingReason(null);
                yield new Waiting(closed.followUp(), closed.since());
            }
        };
        row.setWaitsFor(waiting.cause());
        row.setWaitingSince(waiting.since());
    }

    /** When a worker may next claim the refund; null if no provider call is planned. */
    static @Nullable Instant claimableAt(RefundJobsRecord row) {
        return row.getLeaseUntil() == null ? row.getNextRunAt() : row.getLeaseUntil();
    }

    /**
     * The {@code wake_at} of a refund whose schedule has just been written; null means at the due time. A workflow must also learn of a
     * change after which no call is due. For example, after a cancel over HTTP, the waiting workflow is woken, reads the row and finishes.
     */
    static @Nullable Instant wakeUpAfterChange(RefundJobsRecord row, Instant now, boolean isChangedByItsWorkflow) {
        if (claimableAt(row) == null) {
            return isChangedByItsWorkflow ? row.getWakeAt() : now;
        }
        if (row.getClaimId() != null) {
            return row.getWakeAt();
        }
        return isChangedByItsWorkflow ? wakeUpOnceSeen(row, now) : null;
    }

    /** The {@code wake_at} of a refund whose workflow has seen the current row. */
    static @Nullable Instant wakeUpOnceSeen(RefundJobsRecord row, Instant now) {
        Instant due = row.getNextRunAt();
        boolean hasTimer = row.getClaimId() == null && due != null && due.isAfter(now);
        return hasTimer ? due.plus(WORKFLOW_HEAD_START) : row.getLeaseUntil();
    }
}

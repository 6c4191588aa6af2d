package dev.refundfence.engine.fence;
import dev.refundfence.engine.db.Tx;

import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;

import dev.refundfence.core.NextAction;
import dev.refundfence.engine.db.DatabaseClock;
import dev.refundfence.engine.schema.tables.records.RefundJobsRecord;
import dev.refundfence.engine.types.Lane;
import dev.refundfence.refund.Permits;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Decides when the dispatcher next handles a refund ({@code wake_at}), and in which queue the refund waits ({@code lane}). No other class
 * writes {@code wake_at}, or changes the lane of a stored refund. No decision about money reads these columns.
 *
 * <p>The dispatcher handles a refund at the first of these times that is not null:
 *
 * <ol>
 *   <li>{@code wake_at}: when an admission expires, when the workflow's head start ends, or immediately if the workflow must learn of a
 *       change.
 *   <li>{@code lease_until}: when another worker may take over the claim.
 *   <li>{@code next_run_at}: when the next provider call is due. Code that brings the call forward respects {@code not_before}.
 * </ol>
 *
 * <p>The last two also decide whether a worker may claim the refund ({@link Jobs#dueAt}), so this class only reads them. To reschedule a
 * refund, set {@code next_run_at} and save the row; {@link #requeue} then updates the rest.
 */
public final class RefundSchedule {
    /**
     * How long the dispatcher waits after a refund's due time, so that the workflow can claim the refund first. After that, the workflow
     * may have been lost, so the dispatcher steps in.
     */
    public static final Duration WORKFLOW_HEAD_START = Duration.ofSeconds(3);

    private static final Duration DELAY_AFTER_UNUSED_ADMISSION = Duration.ofSeconds(1);

    private RefundSchedule() {}

    /** Whether the dispatcher has reserved rate limit for the refund's next call. */
    enum Admission {
        NONE,
        VALID,
        EXPIRED
    }

    /** For a new refund that its own workflow has requested. The workflow claims the refund next, and needs no signal for that. */
    public static void leaveNewRefundToItsWorkflow(RefundJobsRecord row) {
        row.setWakeAt(row.getCreatedAt().plus(WORKFLOW_HEAD_START));
    }

    /** Has the dispatcher start a new refund's workflow although no call is due, so that the refund shows in Temporal's UI. */
    static void startNewRefundWithoutCall(RefundJobsRecord row) {
        row.setLane(Lane.NO_CALL);
        row.setWakeAt(row.getCreatedAt());
    }

    /** Admits a refund whose row is not inserted yet. The admission expires unless a worker claims the refund within the timeout. */
    public static void admitNewRefund(RefundJobsRecord row, Permits permits, Duration timeout) {
        row.setLane(Lane.ADMITTED);
        row.setWakeAt(row.getCreatedAt().plus(timeout));
        row.setPermits(permits.count());
    }

    /** Like {@link #admitNewRefund}, for queued refunds whose rows the dispatcher has locked. */
    public static void admit(Tx tx, List<Long> ids, int permitsEach, Duration timeout) {
        tx.update(REFUND_JOBS)
                .set(REFUND_JOBS.LANE, Lane.ADMITTED)
                .set(REFUND_JOBS.WAKE_AT, DatabaseClock.nowPlus(timeout))
                .set(REFUND_JOBS.PERMITS, permitsEach)
                .where(REFUND_JOBS.ID.in(ids))
                .execute();
    }

    /**
     * Notes that the refund's workflow is reading the row, so that the dispatcher need not wake it. Also queues the refund for its next
     * step, which ends any admission. The row must be saved afterward.
     *
     * @return the admission that the refund had
     */
    static Admission acknowledgeWakeUp(LockedRefund refund) {
        RefundJobsRecord row = refund.row;
        Admission admission = admission(refund);
        refund.markLockedByItsWorkflow();
        row.setPermits(admission == Admission.NONE ? 0 : row.getPermits());
        row.setWakeAt(wakeAtForItsWorkflow(refund));
        row.setLane(laneForNextStep(refund));
        return admission;
    }

    private static Admission admission(LockedRefund refund) {
        if (refund.row.getLane() != Lane.ADMITTED) {
            return Admission.NONE;
        }
        return refund.row.getWakeAt().isAfter(refund.now()) ? Admission.VALID : Admission.EXPIRED;
    }

    /** For a granted claim. The dispatcher has nothing to do until the lease expires. */
    static void clearWakeUp(LockedRefund refund) {
        refund.row.setWakeAt(null);
    }

    /**
     * For an admission that has expired, or that reached an instance that is stopping. Without a delay, the dispatcher would keep handing
     * the refund to the same worker.
     */
    static void delayAfterUnusedAdmission(LockedRefund refund) {
        refund.row.setWakeAt(refund.now().plus(DELAY_AFTER_UNUSED_ADMISSION));
    }

    /** Saves {@code lane} and {@code wake_at} after a rejected claim, but only if {@code wake_at} has changed. Returns whether it wrote. */
    static boolean saveWakeUpIfChanged(LockedRefund refund) {
        RefundJobsRecord row = refund.row;
        if (Objects.equals(row.getWakeAt(), row.original(REFUND_JOBS.WAKE_AT))) {
            return false;
        }
        int rows = refund.tx
                .update(REFUND_JOBS)
                .set(REFUND_JOBS.LANE, row.getLane())
                .set(REFUND_JOBS.WAKE_AT, row.getWakeAt())
                .where(refund.isAsLoaded())
                .execute();
        if (rows != 1) {
            throw refund.changedUnderLock();
        }
        return true;
    }

    /**
     * Sets the lane for the refund's next step, whenever its row is saved. Also sets {@code wake_at} if the workflow must learn of a change
     * although no provider call is due. For example, after a cancel over HTTP, the waiting workflow is woken, reads the row and finishes.
     */
    static void requeue(LockedRefund refund) {
        RefundJobsRecord row = refund.row;
        if (row.getLane() == Lane.ADMITTED) {
            return;
        }
        row.setLane(laneForNextStep(refund));
        if (Jobs.dueAt(row) == null) {
            if (!refund.isLockedByItsWorkflow()
                    && (row.touched(REFUND_JOBS.STATE) || row.touched(REFUND_JOBS.WAITS_FOR))) {
                row.setWakeAt(refund.now());
            }
        } else if (refund.currentFence() == null) {
            row.setWakeAt(refund.isLockedByItsWorkflow() ? wakeAtForItsWorkflow(refund) : null);
        }
    }

    /** When the dispatcher should check on a refund whose workflow has seen the current row. Null means as soon as the refund is due. */
    private static @Nullable Instant wakeAtForItsWorkflow(LockedRefund refund) {
        Instant due = refund.row.getNextRunAt();
        if (refund.currentFence() == null && due != null && due.isAfter(refund.now())) {
            // The workflow sets a timer, and claims the refund itself.
            return due.plus(WORKFLOW_HEAD_START);
        }
        return refund.row.getLeaseUntil();
    }

    private static Lane laneForNextStep(LockedRefund refund) {
        RefundJobsRecord row = refund.row;
        if (Jobs.dueAt(row) == null || EvidenceApplier.hasUnevaluatedFinalOutcome(refund.history())) {
            return Lane.NO_CALL;
        }
        if (refund.currentFence() != null) {
            return Lane.LOOKUP;
        }
        if (row.getNextAction() == NextAction.SEND) {
            if (refund.history().mayCurrentKeyHavePaid()) {
                return Lane.RESEND;
            }
            return row.getBulk() ? Lane.BULK : Lane.SINGLE;
        }
        return row.getProviderRefundId() != null && refund.history().unread().isEmpty() ? Lane.POLL : Lane.LOOKUP;
    }
}

package dev.refundfence.engine.refund;

import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;

import dev.refundfence.core.NextAction;
import dev.refundfence.engine.db.MetricEvent;
import dev.refundfence.engine.schema.tables.records.RefundJobsRecord;
import dev.refundfence.engine.types.Lane;
import dev.refundfence.engine.types.TransitionCause;
import dev.refundfence.refund.Attempt;
import dev.refundfence.refund.Fence;
import dev.refundfence.refund.Permits;
import java.time.Duration;
import java.util.Objects;
import java.util.UUID;

/**
 * A locked refund whose workflow has come to claim it. The workflow has now seen the row, which ends any admission and any pending
 * wake-up. Finish with {@link #grant} or {@link #saveWakeUpIfChanged}, unless another change has saved the row. Not thread-safe.
 */
public final class WokenRefund {

    private static final Duration DELAY_AFTER_UNUSED_ADMISSION = Duration.ofSeconds(1);

    /** Whether the dispatcher has reserved rate limit for the refund's next call. */
    public enum Admission {
        NONE,
        VALID,
        EXPIRED
    }

    public final LockedRefund refund;

    /** The admission that the refund had when its workflow came. */
    public final Admission admission;

    private final RefundJobsRecord row;

    public WokenRefund(LockedRefund refund) {
        this.refund = refund;
        row = refund.row;
        if (row.getLane() == Lane.ADMITTED) {
            admission = row.getWakeAt().isAfter(refund.now()) ? Admission.VALID : Admission.EXPIRED;
        } else {
            admission = Admission.NONE;
            row.setPermits(0);
        }
        refund.markLockedByItsWorkflow();
        row.setWakeAt(Schedule.wakeUpOnceSeen(row, refund.now()));
        row.setLane(Lanes.forNextStep(refund));
    }

    /**
     * For a claim that must queue. If the refund had an admission, it has expired or has reached an instance that is stopping. Without a
     * delay, the dispatcher would keep handing the refund to the same worker.
     */
    public void delayIfAdmissionIsUnused() {
        if (admission != Admission.NONE) {
            row.setWakeAt(refund.now().plus(DELAY_AFTER_UNUSED_ADMISSION));
        }
    }

    /** Saves {@code lane} and {@code wake_at} after a rejected claim, but only if {@code wake_at} has changed. Returns whether it wrote. */
    public boolean saveWakeUpIfChanged() {
        if (Objects.equals(row.getWakeAt(), row.original(REFUND_JOBS.WAKE_AT))) {
            return false;
        }
        refund.requireMatched(Jobs.update(refund.tx)
                .set(REFUND_JOBS.LANE, row.getLane())
                .set(REFUND_JOBS.WAKE_AT, row.getWakeAt())
                .where(refund.isAsLoaded())
                .execute());
        return true;
    }

    /**
     * Gives the refund to a worker under the next attempt number. If another worker has claimed it, this is a takeover, so check first
     * that the other worker's lease has expired.
     */
    public void grant(UUID claimId, String worker, Duration lease, Permits permits) {
        Fence expired = refund.currentFence();
        var granted = new Fence(row.getId(), new Attempt(row.getAttempt() + 1), claimId);
        NextAction action = refund.row().nextCall();
        if (action == NextAction.SEND) {
            KeyRenewal.renewIfUsedUp(refund);
        }
        Schedule.Waiting waiting = expired == null ? refund.row().waiting() : refund.waitingAfterLatestCall();
        var claimed = new Schedule.Claimed(granted, action, refund.now().plus(lease), waiting);
        row.setPermits(permits.count());
        // The dispatcher has nothing to do until the lease expires.
        row.setWakeAt(null);

        var fenced = new FenceStatements(refund.tx, granted);
        if (expired == null) {
            Transitions.apply(refund, TransitionCause.CLAIMED, claimed, worker, action.word(), fenced::claim);
        } else {
            refund.tx.reportAfterCommit(new MetricEvent.ClaimTakenOver());
            var previous = new FenceStatements(refund.tx, expired);
            Transitions.apply(refund, TransitionCause.TAKEN_OVER, claimed, worker, action.word(), changes -> {
                previous.takeOver(granted, changes);
                previous.closeAttempt(TransitionCause.TAKEN_OVER, refund.now());
            });
        }
        fenced.openAttempt(action, worker, refund.now());
    }
}

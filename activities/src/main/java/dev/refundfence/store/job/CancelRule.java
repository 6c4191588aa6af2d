package dev.refundfence.store.job;

import dev.refundfence.refund.RefundState;
import dev.refundfence.rules.Cause;
import dev.refundfence.rules.DatabaseTrust;

/**
 * When a refund can be cancelled. A cancel that only the {@link DatabaseTrust} prevents is remembered. A later claim carries it out, or
 * operators do with {@code confirm_nothing_moved}.
 */
public final class CancelRule {

    private CancelRule() {}

    /** Whether the refund is ready and no send can have begun. */
    public static boolean allows(LockedRefund refund) {
        return refund.state() == RefundState.READY
                && refund.row.getFirstSentAt() == null
                && !EvidenceRule.hasUnreadProof(refund)
                && refund.facts().trust().allowsCancel();
    }

    /** Closes a refund that {@link #allows} it. */
    public static void cancel(LockedRefund refund) {
        boolean isWithBatch = refund.history().batch() == BatchGate.CANCELLED;
        String actor = isWithBatch ? "batch " + refund.row.getBatchId() : "caller " + refund.row.getScope();
        Transitions.apply(refund, Cause.CANCELLED, actor, "no send was begun");
    }

    /** Cancels a refund of a cancelled batch if that is safe, or else remembers the cancel. Returns whether it wrote anything. */
    public static boolean cancelWithBatch(LockedRefund refund) {
        // The dispatcher has never started its workflow, and 100,000 runs that only read a closed row would delay other
        // refunds.
        if (allows(refund)
                && refund.row.getAttempt() == 0
                && refund.row.getPermits() == 0
                && refund.row.getNextRunAt() != null) {
            refund.answerWakeUp();
        }
        return carryOut(refund) || remember(refund);
    }

    /** Keeps an open refund without a recorded send from being sent, if the database is in doubt. Returns whether it did. */
    public static boolean remember(LockedRefund refund) {
        if (refund.state().isClosed()
                || refund.row.getFirstSentAt() != null
                || refund.facts().trust().allowsCancel()) {
            return false;
        }
        refund.row.setCancelRequested(true);
        if (!Holds.update(refund)) {
            refund.update();
        }
        return true;
    }

    /** Carries out a remembered cancel, if there is one and that is safe now. Returns whether it did. */
    static boolean carryOut(LockedRefund refund) {
        boolean due = refund.history().isCancelRequested() && allows(refund);
        if (due) {
            cancel(refund);
        }
        return due;
    }
}

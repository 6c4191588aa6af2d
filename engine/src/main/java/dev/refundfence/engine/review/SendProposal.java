package dev.refundfence.engine.review;

import dev.refundfence.engine.intake.DailyLimits;
import dev.refundfence.engine.refund.CancelRule;
import dev.refundfence.engine.refund.Holds;
import dev.refundfence.engine.refund.LockedRefund;
import dev.refundfence.engine.refund.Refund;
import dev.refundfence.engine.refund.UnclaimedRefund;
import dev.refundfence.engine.review.rules.ResolutionResult.Obstacle;
import dev.refundfence.engine.review.rules.ResolutionResult.Rejected;
import org.jspecify.annotations.Nullable;

/** Approves or rejects a refund that is not sent to its provider until an operator approves it ({@code Resolution.SEND}). */
final class SendProposal {

    private SendProposal() {}

    /** Records the approval and lets the refund be sent. Returns null, or else a rejection, after which the transaction must roll back. */
    static @Nullable Rejected approve(
            LockedRefund refund, ProposedResolution proposed, String approver, DailyLimits limits) {
        Refund row = refund.row();

        proposed.markApplied(approver, refund.now());
        Holds.setOrLift(refund);
        // A caller's request was added to its daily total when we accepted it. An operator's is added only now.
        if (row.requestedBy() == null) {
            return null;
        }

        return limits.tryAddToDailyTotal(refund.tx, row.request(), refund.now()) == null
                ? null
                : new Rejected(
                        Obstacle.DAILY_LIMIT_EXCEEDED,
                        "this refund would put " + row.caller() + " over its daily limit (refunds.callers."
                                + row.caller()
                                + ".limits); approve it after 00:00 UTC, or raise the limit");
    }

    /** Cancels the refund, which frees its amount. Returns why it could not, or null. */
    static @Nullable Rejected reject(LockedRefund refund, String reason, String operator) {
        if (!CancelRule.canCancel(refund)) {
            return new Rejected(
                    Obstacle.TOO_EARLY,
                    "the refund cannot be rejected until we have checked its status with the provider;"
                            + " try again once it is back on hold");
        }
        new UnclaimedRefund(refund, operator, reason).reject();
        return null;
    }
}

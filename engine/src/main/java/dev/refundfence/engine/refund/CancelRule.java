package dev.refundfence.engine.refund;

import dev.refundfence.core.NextAction;
import dev.refundfence.engine.books.rules.Outflow;
import dev.refundfence.provider.ReviewReason;
import dev.refundfence.refund.RefundState;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a refund can be cancelled. Callers, operators and batches can cancel any refund that cannot have been paid.
 *
 * <p>After a data loss, our records may wrongly show a refund as unsent. We still allow the cancel, so that callers can repeat a cancel
 * that was lost. If the refund turns out to be paid, a case opens for operators.
 */
public final class CancelRule {

    private CancelRule() {}

    /** False if the refund was never sent, if the provider has declined every send, or if it has proven that the refund failed. */
    public static boolean maySendHavePaid(RefundHistory history) {
        if (history.facts().undeclinedSendsThatMayHaveArrived().isEmpty()) {
            return false;
        }

        // A proven failure counts only once RefundPolicy has accepted it. Until then, another send may still arrive and
        // be paid.
        ReviewReason review = history.row().reviewReason();
        boolean isStillLookedUp = review == ReviewReason.OUTCOME_UNKNOWN
                || (history.row().nextAction() == NextAction.RECONCILE
                        && (review == null || review == ReviewReason.DATA_LOSS));
        return isStillLookedUp || !history.hasRetryableFailure();
    }

    /** Whether the refund is ready or in review, no send can have paid it, and no report says that it was paid. */
    public static boolean canCancel(LockedRefund refund) {
        return canCancel(refund.history(), refund.outflows());
    }

    /** The same check without a lock, for display only. {@code outflows} are the outflows that are attributed to the refund. */
    public static boolean canCancel(RefundHistory history, List<Outflow> outflows) {
        RefundState state = history.row().state();
        return (state == RefundState.READY || state == RefundState.MANUAL_REVIEW)
                && !maySendHavePaid(history)
                && history.unread().isEmpty()
                && outflows.stream().noneMatch(Outflow::lowersBalance);
    }

    /** Whether a failed or returned refund may have been paid since, for example by a manual payout that awaits approval. */
    public static boolean mayBePaidAfterFailure(LockedRefund refund) {
        return refund.hasWaitingProposal() || refund.outflows().stream().anyMatch(Outflow::lowersBalance);
    }

    /**
     * Cancels the refund on behalf of {@code actor}. Check {@link #canCancel} first.
     *
     * @param code stored as the refund's failure code, so that a requester can recognize its own cancels; may be null
     */
    public static void cancel(LockedRefund refund, String actor, @Nullable String code) {
        refund.outdateWaitingProposals();

        String why = refund.row.getFirstSentAt() == null
                ? "the refund was never sent"
                : "the provider has not paid the refund";
        new UnclaimedRefund(refund, actor, why).cancel(code);
    }
}

package dev.refundfence.engine.fence;

import static dev.refundfence.engine.schema.Tables.REVIEW_RESOLUTIONS;

import dev.refundfence.core.NextAction;
import dev.refundfence.engine.books.rules.Outflow;
import dev.refundfence.engine.types.ProposalStatus;
import dev.refundfence.provider.ReviewReason;
import dev.refundfence.refund.RefundState;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Callers, operators and batches can cancel any refund that cannot have been paid. After a data loss, we may be wrong about that. The
 * cancel is still allowed, so that callers can repeat a lost one; if the refund proves to be paid, operators get a case.
 */
public final class CancelRule {

    private CancelRule() {}

    /** False if the refund was never sent, if the provider has declined every send, or if it has proven that the refund failed. */
    public static boolean maySendHavePaid(RefundHistory history) {
        if (history.facts().undeclinedSendsThatMayHaveArrived().isEmpty()) {
            return false;
        }

        // A proven failure counts once RefundPolicy has accepted it. Until then, another send may still arrive and pay.
        ReviewReason review = history.row().getReviewReason();
        boolean isStillLookedUp = review == ReviewReason.OUTCOME_UNKNOWN
                || (history.row().getNextAction() == NextAction.RECONCILE
                        && (review == null || review == ReviewReason.DATA_LOSS));
        return isStillLookedUp || !history.hasRetryableFailure();
    }

    /** Whether the refund is ready or in review, no send can have paid it, and no report says that it was paid. */
    public static boolean canCancel(LockedRefund refund) {
        return canCancel(refund.history(), refund.outflows());
    }

    /** The same question without a lock, for display. {@code outflows} are those that pay the refund. */
    public static boolean canCancel(RefundHistory history, List<Outflow> outflows) {
        RefundState state = history.row().getState();
        return (state == RefundState.READY || state == RefundState.MANUAL_REVIEW)
                && !maySendHavePaid(history)
                && history.unread().isEmpty()
                && outflows.stream().noneMatch(Outflow::lowersBalance);
    }

    /** Whether a refund that has failed or come back may have been paid since, for example by a manual payout that awaits its approval. */
    public static boolean mayBePaidAfterFailure(LockedRefund refund) {
        return refund.hasWaitingProposal() || refund.outflows().stream().anyMatch(Outflow::lowersBalance);
    }

    /**
     * Closes the refund as cancelled by {@code actor}. Check {@link #canCancel} first.
     *
     * @param code stored as the refund's failure code, for a requester that must tell its own cancels from others; otherwise null
     */
    public static void cancel(LockedRefund refund, String actor, @Nullable String code) {
        refund.sql
                .update(REVIEW_RESOLUTIONS)
                .set(REVIEW_RESOLUTIONS.STATUS, ProposalStatus.OUTDATED)
                .where(
                        REVIEW_RESOLUTIONS.JOB_ID.eq(refund.row.getId()),
                        REVIEW_RESOLUTIONS.STATUS.eq(ProposalStatus.WAITING))
                .execute();
        refund.row.setFailureCode(code);
        String why = refund.row.getFirstSentAt() == null ? "no send was begun" : "no send has paid";
        new UnclaimedRefund(refund, actor, why).cancel();
    }
}

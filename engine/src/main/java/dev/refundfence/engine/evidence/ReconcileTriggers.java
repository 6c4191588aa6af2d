package dev.refundfence.engine.evidence;

import dev.refundfence.engine.books.rules.Outflow;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.refund.LockedRefund;
import dev.refundfence.engine.refund.UnclaimedRefund;
import dev.refundfence.engine.refund.rules.Observation;
import dev.refundfence.provider.ProviderEvent;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ProviderOutcome.NotFound;
import dev.refundfence.provider.ProviderOutcome.NotSent;
import dev.refundfence.provider.ProviderOutcome.Unknown;
import dev.refundfence.provider.ReviewReason;

/**
 * Wakes an open refund when there is new evidence about it. The refund's outcome is not decided here. It only becomes due, and the
 * report stays <em>unread</em> until the next worker that claims the refund evaluates it.
 */
public final class ReconcileTriggers {

    private ReconcileTriggers() {}

    /** Marks a newly stored or matched observation as unread and makes its refund due, unless it cannot affect the refund's outcome. */
    static void onNewObservation(LockedRefund refund, Observation observation) {
        if (!canAffectOutcome(refund, observation)) {
            return;
        }
        refund.markUnread(observation);
        if (refund.currentFence() != null) {
            // A worker has claimed the refund, and will evaluate the observation when it writes its result.
            return;
        }
        UnclaimedRefund.lookUpSoon(refund, "a new provider report may change the outcome");
    }

    /** Reopens a "pending too long" review when the provider can no longer find the refund, because that reason would mislead operators. */
    static void onPendingRefundNotFound(LockedRefund refund, String providerRefundId) {
        if (refund.row().reviewReason() == ReviewReason.PENDING_TOO_LONG
                && providerRefundId.equals(refund.row().providerRefundId())) {
            UnclaimedRefund.lookUpSoon(refund, "the provider did not find the pending refund");
        }
    }

    /**
     * Call this after saving an outflow that operators have confirmed. If the outflow pays an open refund, the refund gets one more lookup.
     * Its worker then completes the refund, unless the lookup shows it as pending or failed.
     */
    public static void onOutflowConfirmedByOperators(Tx tx, Outflow confirmed) {
        Long refundId = confirmed.paysRefundId();
        if (refundId == null) {
            return;
        }
        LockedRefund refund = LockedRefund.lock(tx, refundId);
        if (!refund.state().isClosed()
                && refund.currentFence() == null
                && refund.payoutConfirmedByOperators() != null) {
            UnclaimedRefund.lookUpSoon(refund, "operators have confirmed that the refund was paid");
        }
    }

    private static boolean canAffectOutcome(LockedRefund refund, Observation observation) {
        ProviderOutcome outcome = observation.outcome();
        // The refund is already in manual review for a wrong amount, so another mismatch would only lead to the same
        // review.
        if (outcome instanceof ProviderOutcome.Mismatch
                && refund.row().reviewReason() == ReviewReason.AMOUNT_MISMATCH) {
            return false;
        }
        return !refund.state().isClosed()
                && (outcome.equals(ProviderEvent.CHANGED)
                        || !observation.isProof()
                        || !(outcome instanceof Unknown || outcome instanceof NotFound || outcome instanceof NotSent));
    }
}

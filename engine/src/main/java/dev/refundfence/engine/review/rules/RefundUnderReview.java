package dev.refundfence.engine.review.rules;

import dev.refundfence.core.Money;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ReviewReason;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The refund that an operator's decision is about.
 *
 * @param reviewReason why the refund is in review; null if there is none
 * @param reviewReasonOfLastRefusal that of the provider's newest proven refusal or failure; null if none, or if it needs no operator
 * @param sentRequest the request under the refund's present idempotency key; null if none was sent, or if it is erased
 * @param hasUnreadEvidence whether there is a report that no worker has evaluated yet
 * @param lastRefundedTotal null unless an attempt has stored one, which is done only for providers without idempotency keys
 */
public record RefundUnderReview(
        long id,
        long attempt,
        Money amount,
        boolean cancelRequested,
        @Nullable ReviewReason reviewReason,
        @Nullable ReviewReason reviewReasonOfLastRefusal,
        @Nullable String sentRequest,
        SendHistory sends,
        List<Report> reports,
        boolean hasUnreadEvidence,
        @Nullable SeenTotal lastRefundedTotal,
        Approval approval) {

    /** A stored reply, webhook or settlement line about the refund. {@code id} grows in the order of storing. */
    public record Report(
            long id, ProviderOutcome outcome, @Nullable String providerRefundId) {}

    /** How much of the payment the provider showed as refunded, in minor units, and the reply that showed it. */
    public record SeenTotal(long minor, @Nullable String evidence) {}

    /**
     * Where the approval of the refund request stands.
     *
     * @param digest the digest of the refund's present values; an approval is valid only for those
     * @param isMissing whether the refund needs an approval and has none
     * @param isAwaited whether the refund is held until it is approved
     * @param request the newest request for that approval; null unless it is awaited
     */
    public record Approval(
            String digest,
            boolean isMissing,
            boolean isAwaited,
            @Nullable StoredProposal request) {}
}

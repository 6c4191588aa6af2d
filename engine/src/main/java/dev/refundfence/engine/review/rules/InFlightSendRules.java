package dev.refundfence.engine.review.rules;

import dev.refundfence.engine.refund.rules.RefundFacts;
import dev.refundfence.engine.review.rules.ResolutionResult.Obstacle;
import dev.refundfence.engine.review.rules.ResolutionResult.Rejected;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.refund.OperatorText;
import dev.refundfence.refund.RefundState;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Rejects operators' decisions that are unsafe while a send (our call that asks the provider to pay the refund) may still reach the
 * provider. A returned {@link Rejected} is null if the decision is allowed.
 */
record InFlightSendRules(SendHistory history, ProviderContract contract) {

    /** For a decision that ends the refund as not paid by the provider, after which it is no longer looked up. */
    @Nullable
    Rejected rejectionToEndUnpaid() {

        // The provider responded to every send, and the refund failed or was returned. No request can still be in
        // flight, so there is no reason to wait.
        if (history.state().isClosed() && facts().lastUnansweredSendAt().isEmpty()) {
            return null;
        }

        Rejected rejected = rejectionWhileSendMayArrive();
        return rejected == null ? rejectionUntilLookedUp() : rejected;
    }

    /** For recording the refund as paid by a provider's refund that our send did not make. Our send might then pay a second time. */
    @Nullable
    Rejected rejectionToAdoptExternalRefund() {
        return facts().lastUnansweredSendAt().isPresent() ? rejectionToEndUnpaid() : null;
    }

    /** For declaring that the provider's refund did not pay. Some providers retry a failed refund when an unanswered send arrives late. */
    @Nullable
    Rejected rejectionToDismissOutflow() {
        return contract.isFailureFinal() || facts().lastUnansweredSendAt().isEmpty()
                ? null
                : rejectionWhileSendMayArrive();
    }

    @Nullable
    Rejected rejectionToResend() {
        Rejected rejected = rejectionWhileSendMayArrive();
        return rejected == null && mayIdempotencyKeyHaveExpired()
                ? new Rejected(
                        Obstacle.PROVIDER_KEY_EXPIRED,
                        "the idempotency key may have expired at the provider, so sending the refund again could pay it twice")
                : rejected;
    }

    /**
     * For a send with changed parameters, which needs a new idempotency key, so the provider cannot detect a duplicate. For example, a send
     * of 100.00 is declined, and the response to a second send is lost. A third send with a new key could pay the 100.00 twice.
     */
    @Nullable
    Rejected rejectionToSendUnderNewKey() {
        Rejected rejected = rejectionToResend();
        return rejected == null && !isEverySendDeclined()
                ? new Rejected(
                        Obstacle.LOOK_UP_FIRST,
                        "the provider may have processed an earlier request, so sending a changed request could pay the"
                                + " refund twice; use look_up_again or send_again first")
                : rejected;
    }

    private @Nullable Rejected rejectionWhileSendMayArrive() {
        Duration untilArrived = facts().lastSendBegunAt()
                .map(sent -> Duration.between(history.now(), endOfWaitForSend(sent)))
                .orElse(Duration.ZERO);
        return untilArrived.isPositive() && !isEverySendDeclined() && !isInReviewAfterRetryableFailure()
                ? new Rejected(
                        Obstacle.TOO_EARLY,
                        "the provider may still process an earlier request for this refund; try again in "
                                + OperatorText.formatDuration(untilArrived),
                        untilArrived)
                : null;
    }

    // Rejects until the refund has been looked up since its last unanswered send could have arrived. This applies only
    // in manual review, because only there can operators ask for a lookup.
    private @Nullable Rejected rejectionUntilLookedUp() {
        return isInReview()
                        && contract.lookup().findsWithoutId()
                        && !history.isAccountNoLongerConfigured()
                        && facts().needsLookupAfterUnansweredSend(this::endOfWaitForSend)
                ? new Rejected(
                        Obstacle.LOOK_UP_FIRST,
                        "the provider may have processed the refund since the last lookup; use look_up_again first")
                : null;
    }

    private boolean mayIdempotencyKeyHaveExpired() {
        // After a failure the idempotency key's age does not matter, because the next send uses a new key.
        return !history.hasRetryableFailure() && facts().isKeyTooOld(contract, history.now());
    }

    // After a retryable failure operators need not wait: RefundPolicy starts the review only when no recorded send can
    // still be executed.
    private boolean isInReviewAfterRetryableFailure() {
        return isInReview() && history.hasRetryableFailure();
    }

    private boolean isEverySendDeclined() {
        return !facts().maySendHaveMovedMoney(contract) && facts().hasDeclinedSend();
    }

    // The time after which a send that began at "sent" can no longer arrive.
    private Instant endOfWaitForSend(Instant sent) {
        return sent.plus(contract.timeLimits().maxInFlight());
    }

    private boolean isInReview() {
        return history.state() == RefundState.MANUAL_REVIEW;
    }

    private RefundFacts facts() {
        return history.facts();
    }
}

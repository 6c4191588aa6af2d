package dev.refundfence.app.intake;

import dev.refundfence.engine.report.RefundDetails;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A refund's history for its caller, oldest first. It omits operator and worker names, operators' notes and providers'
 * raw responses.
 *
 * @param transitions Its changes of state.
 * @param attempts Each time that a worker claimed the refund to call its provider.
 * @param observations What the provider said about it.
 */
record HistoryResponse(List<Transition> transitions, List<Attempt> attempts, List<Observation> observations) {

    /**
     * A change of state.
     *
     * @param fromState The state before. The first change has none.
     * @param toState The state after.
     * @param attempt The number of the refund's latest claim by a worker at that time.
     * @param cause What caused it (see docs/reference/state-machine.md).
     * @param at When it happened.
     */
    record Transition(@Nullable String fromState, String toState, long attempt, String cause, Instant at) {}

    /**
     * One claim: a worker's exclusive right to make one call to the provider for this refund.
     *
     * @param attempt The claim's number.
     * @param kind Either {@code "send"} (ask the provider to pay) or {@code "reconcile"} (ask what became of a send).
     * @param claimedAt When the refund was claimed.
     * @param calledAt When the call began.
     * @param outcome The result of the call.
     * @param endedAt When the claim ended.
     * @param endedAs How the claim ended.
     */
    record Attempt(
            long attempt,
            String kind,
            Instant claimedAt,
            @Nullable Instant calledAt,
            @Nullable String outcome,
            @Nullable Instant endedAt,
            @Nullable String endedAs) {}

    /**
     * One stored report of the provider about the refund, such as a response or a webhook.
     *
     * @param kind Where it came from: {@code "send"}, {@code "lookup"}, {@code "event"} (a webhook) or
     *     {@code "settlement"}.
     * @param attempt The number of the claim whose call got this response.
     * @param outcome What it means for the refund, in this service's provider-independent terms.
     * @param providerRefundId The provider's id of the refund that it names.
     * @param statusWord The provider's own word for the status.
     * @param amountMinor The amount that it names.
     * @param currency The currency of that amount.
     * @param isProof Whether it can decide the refund's outcome. If not, it only makes us ask the provider.
     * @param receivedAt When it was stored.
     */
    record Observation(
            String kind,
            @Nullable Long attempt,
            String outcome,
            @Nullable String providerRefundId,
            @Nullable String statusWord,
            @Nullable Long amountMinor,
            @Nullable String currency,
            boolean isProof,
            Instant receivedAt) {}

    static HistoryResponse of(RefundDetails details) {
        return new HistoryResponse(
                details.transitions().stream().map(HistoryResponse::transition).toList(),
                details.claims().stream().map(HistoryResponse::attempt).toList(),
                details.evidence().stream().map(HistoryResponse::observation).toList());
    }

    private static Transition transition(RefundDetails.Transition change) {
        return new Transition(change.fromState(), change.toState(), change.attempt(), change.cause(), change.at());
    }

    private static Attempt attempt(RefundDetails.Claim claim) {
        return new Attempt(
                claim.attempt(),
                claim.kind(),
                claim.claimedAt(),
                claim.calledAt(),
                claim.outcome(),
                claim.endedAt(),
                claim.endedAs());
    }

    private static Observation observation(RefundDetails.Observation row) {
        return new Observation(
                row.kind(),
                row.attempt(),
                row.outcome(),
                row.providerRefundId(),
                row.statusWord(),
                row.amountMinor(),
                row.currency(),
                row.isProof(),
                row.receivedAt());
    }
}

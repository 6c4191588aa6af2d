package dev.refundfence.app.intake;

import dev.refundfence.core.LowerCaseEnum;
import dev.refundfence.engine.report.RefundDetails;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A refund's history, oldest first. It does not include the names of operators or workers, operators' notes, or raw provider responses.
 *
 * @param transitions The refund's state changes.
 * @param attempts One entry for each time that a worker claimed the refund to call the provider.
 * @param observations The provider's responses and reports about the refund.
 */
record HistoryResponse(List<Transition> transitions, List<Attempt> attempts, List<Observation> observations) {

    /**
     * A state change.
     *
     * @param fromState The previous state. Absent for the first change.
     * @param toState The new state.
     * @param attempt The refund's attempt number at the time of the change.
     * @param cause The cause of the change (see docs/reference/state-machine.md).
     * @param at When the state changed.
     */
    record Transition(@Nullable String fromState, String toState, long attempt, String cause, Instant at) {}

    /**
     * One attempt, in which a worker claims the exclusive right to make one provider call for this refund.
     *
     * @param attempt The attempt number.
     * @param kind Either {@code "send"} (submit the refund to the provider) or {@code "reconcile"} (check its status with the provider).
     * @param claimedAt When the refund was claimed.
     * @param calledAt When the provider call started.
     * @param outcome The result of the provider call.
     * @param endedAt When the attempt ended.
     * @param endedAs How the attempt ended.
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
     * One report from the provider about the refund, such as an API response or a webhook.
     *
     * @param kind The source of the report: {@code "send"}, {@code "lookup"}, {@code "event"} (a webhook) or {@code "settlement"}.
     * @param attempt The number of the attempt that received this response.
     * @param outcome The refund's status according to this report, in terms that are the same for all providers.
     * @param providerRefundId The provider's refund ID in the report.
     * @param statusWord The status exactly as the provider reported it.
     * @param amountMinor The reported amount.
     * @param currency The currency of the reported amount.
     * @param isProof Whether this report is enough to decide the refund's outcome. If false, the report only triggers a check with the
     *     provider.
     * @param receivedAt When the report was stored.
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
        return new Transition(
                LowerCaseEnum.wordOrNull(change.fromState()),
                change.toState().word(),
                change.attempt(),
                change.cause().word(),
                change.at());
    }

    private static Attempt attempt(RefundDetails.Claim claim) {
        return new Attempt(
                claim.attempt(),
                claim.kind().word(),
                claim.claimedAt(),
                claim.calledAt(),
                LowerCaseEnum.wordOrNull(claim.outcome()),
                claim.endedAt(),
                LowerCaseEnum.wordOrNull(claim.endedAs()));
    }

    private static Observation observation(RefundDetails.Observation row) {
        return new Observation(
                row.kind().word(),
                row.attempt(),
                row.outcome().word(),
                row.providerRefundId(),
                row.statusWord(),
                row.amountMinor(),
                row.currency(),
                row.isProof(),
                row.receivedAt());
    }
}

package dev.refundfence.app.orders;

import dev.refundfence.store.query.RefundDetails;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A refund's history for its caller, oldest first. It omits operator and worker names, operators' notes and providers'
 * raw replies.
 */
record HistoryAnswer(List<Transition> transitions, List<Attempt> attempts, List<Observation> observations) {

    /** A change of state. */
    record Transition(@Nullable String fromState, String toState, long attempt, String cause, Instant at) {}

    /** A claim and its one call. */
    record Attempt(
            long attempt,
            String kind,
            Instant claimedAt,
            @Nullable Instant calledAt,
            @Nullable String outcome,
            @Nullable Instant endedAt,
            @Nullable String endedAs) {}

    /** One stored piece of evidence. */
    record Observation(
            String kind,
            @Nullable Long attempt,
            String outcome,
            @Nullable String providerRefundId,
            @Nullable String statusWord,
            @Nullable Long amountMinor,
            @Nullable String currency,
            boolean verified,
            Instant receivedAt) {}

    static HistoryAnswer of(RefundDetails details) {
        return new HistoryAnswer(
                details.transitions().stream().map(HistoryAnswer::transition).toList(),
                details.claims().stream().map(HistoryAnswer::attempt).toList(),
                details.evidence().stream().map(HistoryAnswer::observation).toList());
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
                row.verified(),
                row.receivedAt());
    }
}

package dev.refundfence.app.orders;

import dev.refundfence.store.query.RefundDetails;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What happened to a refund, as its caller sees it: oldest first, without the names and words of our people and machines, and without what
 * providers wrote in full.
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
            @Nullable String heard,
            @Nullable Instant endedAt,
            @Nullable String endedAs) {}

    /** Something that was heard about the refund. */
    record Observation(
            String kind,
            @Nullable Long attempt,
            String outcome,
            @Nullable String providerRefundId,
            @Nullable String statusWord,
            @Nullable Long amountMinor,
            @Nullable String currency,
            boolean verified,
            Instant heardAt) {}

    static HistoryAnswer of(RefundDetails file) {
        return new HistoryAnswer(
                file.transitions().stream().map(HistoryAnswer::transition).toList(),
                file.claims().stream().map(HistoryAnswer::attempt).toList(),
                file.evidence().stream().map(HistoryAnswer::observation).toList());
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
                claim.heard(),
                claim.endedAt(),
                claim.endedAs());
    }

    private static Observation observation(RefundDetails.Observation heard) {
        return new Observation(
                heard.kind(),
                heard.attempt(),
                heard.outcome(),
                heard.providerRefundId(),
                heard.statusWord(),
                heard.amountMinor(),
                heard.currency(),
                heard.verified(),
                heard.heardAt());
    }
}

package dev.refundfence.engine.refund.rules;

import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ProviderOutcome.Ambiguous;
import dev.refundfence.provider.ProviderOutcome.Unknown;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Determines the outcome that {@link RefundPolicy} decides on. {@link EvidenceFold} ranks the provider's reports. These rules add what only
 * our own records show: which hints are refuted, whether any send can have paid, and what operators have confirmed.
 */
public final class OutcomeRules {
    private OutcomeRules() {}

    /**
     * Combines the provider's reports into one outcome.
     *
     * @param current the outcome of the current claim's call
     * @param observations the reports that count under the current idempotency key
     * @param refutedIds the provider's IDs of refunds that are known to have paid nothing. Hints about them are ignored
     * @param failureIsFinal see {@link EvidenceFold#fold}
     */
    public static ProviderOutcome combine(
            RefundFacts facts,
            ProviderOutcome current,
            List<Observation> observations,
            Set<String> refutedIds,
            boolean failureIsFinal) {
        List<Observation> counted = observations.stream()
                .filter(observation -> !isRefutedHint(observation, refutedIds))
                .toList();
        if (facts.isLookupOfSurelyUnpaidRefund() && countsAsNotFound(current, counted)) {
            return EvidenceFold.fold(counted, new ProviderOutcome.NotFound("our records"), failureIsFinal);
        }
        // Each hint triggers one lookup when it arrives. It need not trigger another every time an unsent refund has to
        // wait.
        if (facts.sendsThatMayHaveArrived().isEmpty()
                && current instanceof ProviderOutcome.NotSent stop
                && SendRules.consequence(stop.reason()).effect().isTemporary()) {
            counted = counted.stream().filter(Observation::isProof).toList();
        }
        return EvidenceFold.fold(counted, current, failureIsFinal);
    }

    /**
     * Whether operators' confirmation of a payout can replace this outcome. It replaces a lookup that got no response, but does not override
     * a lookup that shows the refund as pending or failed.
     */
    public static boolean acceptsConfirmation(ProviderOutcome combined) {
        return combined instanceof Unknown;
    }

    /** {@code confirmedId} is the provider's ID of the payout that operators have confirmed; null if there is none. */
    public static ProviderOutcome withConfirmation(ProviderOutcome combined, @Nullable String confirmedId) {
        return confirmedId != null && acceptsConfirmation(combined)
                ? new ProviderOutcome.Succeeded(confirmedId)
                : combined;
    }

    private static boolean isRefutedHint(Observation observation, Set<String> refutedIds) {
        String id = observation.providerRefundId();
        return !observation.isProof() && id != null && refutedIds.contains(id);
    }

    /**
     * Whether an inconclusive lookup counts as "not found", for a refund that none of our sends can have paid.
     *
     * <p>For example, the lookup sees a dashboard refund of the same amount, and cannot tell whether it is ours. Our records show that it
     * is not, and the send rules will deal with that money before the next send.
     *
     * <p>The exception is a lookup that got no response while a report shows a refund with our idempotency key. That lookup is repeated.
     * Such a report also outranks "not found" in {@link EvidenceFold}, until the report is refuted.
     */
    private static boolean countsAsNotFound(ProviderOutcome lookUp, List<Observation> observations) {
        return lookUp instanceof Ambiguous
                || (lookUp instanceof Unknown
                        && observations.stream()
                                .allMatch(seen ->
                                        seen.providerRefundId() == null || seen.outcome() instanceof Ambiguous));
    }
}

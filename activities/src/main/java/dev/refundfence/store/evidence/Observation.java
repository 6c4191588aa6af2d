package dev.refundfence.store.evidence;

import dev.refundfence.provider.ProviderOutcome;
import org.jspecify.annotations.Nullable;

/**
 * One stored row of evidence about a refund.
 *
 * @param id grows in the order of storing, which need not be the order of events
 * @param kind {@code send}, {@code lookup}, {@code event} or {@code settlement}
 * @param attempt the attempt whose call got it; null if it is not a reply
 * @param outcome what it says
 * @param providerRefundId the provider's refund that it is about; null if it names none
 * @param isProof true if it can decide the refund; false for a hint, which a look-up must confirm
 */
public record Observation(
        long id,
        String kind,
        @Nullable Long attempt,
        ProviderOutcome outcome,
        @Nullable String providerRefundId,
        boolean isProof) {}

package dev.refundfence.engine.fence.evidence;

import dev.refundfence.engine.types.ReportSource;
import dev.refundfence.provider.ProviderOutcome;
import org.jspecify.annotations.Nullable;

/**
 * One stored report from a provider about a refund, such as a response or a webhook.
 *
 * @param id grows in the order of storing, which need not be the order of events
 * @param kind {@code send}, {@code lookup}, {@code event} (a webhook) or {@code settlement}
 * @param attempt the number of the refund's attempt whose provider call got this response; null if it is not a response
 * @param providerRefundId null if the report names no refund id
 * @param isProof true if it can decide the refund's outcome; false if a query to the provider must confirm it first
 */
public record Observation(
        long id,
        ReportSource kind,
        @Nullable Long attempt,
        ProviderOutcome outcome,
        @Nullable String providerRefundId,
        boolean isProof) {}

package dev.refundfence.engine.refund.rules;

import dev.refundfence.engine.types.ReportSource;
import dev.refundfence.provider.ProviderOutcome;
import org.jspecify.annotations.Nullable;

/**
 * One stored report from a provider about a refund, such as a response or a webhook.
 *
 * @param id increases in the order of storing, which may differ from the order of events
 * @param kind {@code send}, {@code lookup}, {@code event} (a webhook) or {@code settlement}
 * @param attempt the number of the attempt that got this response; null if the report is not a response to our call
 * @param providerRefundId null if the report includes no refund ID
 * @param isProof true if the report can decide the refund's outcome; false if a lookup must confirm it first
 */
public record Observation(
        long id,
        ReportSource kind,
        @Nullable Long attempt,
        ProviderOutcome outcome,
        @Nullable String providerRefundId,
        boolean isProof) {}

package dev.refundfence.provider;

import dev.refundfence.refund.CallResult.Reply;
import dev.refundfence.refund.ProviderOutcome;
import org.jspecify.annotations.Nullable;

/**
 * How one exchange ended.
 *
 * @param outcome what it taught
 * @param reply what stood in the answer; null if nothing was heard
 */
public record ProviderResult(
        ProviderOutcome outcome, @Nullable Reply reply) {}

package dev.refundfence.engine.fence.rules;

import dev.refundfence.core.NextAction;
import dev.refundfence.core.RefundKey;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.Response;
import dev.refundfence.refund.Fence;
import org.jspecify.annotations.Nullable;

/**
 * How one provider call ended, as it is stored: a send (our request to pay a refund) or a lookup of its outcome.
 *
 * @param key the refund; not its row id, which can belong to another refund after a database restore
 * @param fence the fencing token of the worker that made the call
 * @param response the provider's response; null if there was none, as after a timeout
 */
public record CallResult(
        RefundKey key,
        Fence fence,
        NextAction kind,
        ProviderOutcome outcome,
        @Nullable Response response) {}

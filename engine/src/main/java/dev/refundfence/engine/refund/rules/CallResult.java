package dev.refundfence.engine.refund.rules;

import dev.refundfence.core.NextAction;
import dev.refundfence.core.RefundKey;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.Response;
import dev.refundfence.refund.Fence;
import org.jspecify.annotations.Nullable;

/**
 * The result of one provider call (a send or a lookup), in the form in which it is stored.
 *
 * @param key identifies the refund. The row ID is not used, because it can belong to another refund after a database restore
 * @param fence the fencing token of the worker that made the call
 * @param response the provider's response; null if there was none, for example after a timeout
 */
public record CallResult(
        RefundKey key,
        Fence fence,
        NextAction kind,
        ProviderOutcome outcome,
        @Nullable Response response) {}

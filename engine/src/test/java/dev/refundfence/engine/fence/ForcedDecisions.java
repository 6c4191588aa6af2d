package dev.refundfence.engine.fence;

import dev.refundfence.engine.fence.rules.Decision;
import dev.refundfence.refund.Fence;
import dev.refundfence.refund.WriteAnswer;

/** Gives tests in other packages the package-private write that takes a decision instead of making one. */
public final class ForcedDecisions {

    private ForcedDecisions() {}

    public static WriteAnswer write(FencedWrites writes, Fence fence, Decision decision) {
        return writes.write(fence, (refund, contract) -> decision);
    }
}

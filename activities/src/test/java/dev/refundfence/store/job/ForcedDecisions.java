package dev.refundfence.store.job;

import dev.refundfence.refund.Fence;
import dev.refundfence.refund.WriteAnswer;
import dev.refundfence.rules.Decision;

/** Gives tests in other packages the package-private write that takes a decision instead of making one. */
public final class ForcedDecisions {

    private ForcedDecisions() {}

    public static WriteAnswer write(FencedWrites writes, Fence fence, Decision decision) {
        return writes.write(fence, (refund, contract) -> decision);
    }
}

package dev.refundfence.engine.fence;

import dev.refundfence.engine.fence.rules.Decision;
import dev.refundfence.provider.ReviewReason;
import dev.refundfence.refund.Fence;

/** The holder's write with a decision that the test chooses. */
public record ForcedWrites(ClosingSteps writes) {

    public void write(Fence fence, Decision decision) {
        writes.force(fence, decision);
    }

    public void review(Fence fence, ReviewReason reason) {
        write(fence, new Decision.ManualReview(reason, Decision.Explanation.because("nobody knows")));
    }
}

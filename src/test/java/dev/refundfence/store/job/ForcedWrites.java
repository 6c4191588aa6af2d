package dev.refundfence.store.job;

import dev.refundfence.refund.Decision;
import dev.refundfence.refund.Fence;
import dev.refundfence.refund.ReviewReason;
import dev.refundfence.refund.VerifyDecision;

/** The holder's write with a decision that the test chooses. In this package, because only the store may replace its policy. */
public record ForcedWrites(FencedWrites writes) {

    public void write(Fence fence, Decision decision) {
        writes.write(fence, (refund, contract) -> decision, FencedWrites::decideClosed);
    }

    public void write(Fence fence, VerifyDecision end) {
        writes.write(fence, FencedWrites::decideOpen, (refund, contract) -> end);
    }

    public void review(Fence fence, ReviewReason reason) {
        write(fence, new Decision.Review(reason, Decision.Why.because("nobody knows")));
    }
}

package dev.refundfence.store;

import dev.refundfence.refund.Decision;
import dev.refundfence.refund.Fence;
import dev.refundfence.refund.ReviewReason;
import dev.refundfence.refund.VerifyEnd;

/** The holder's write with a decision that the test chooses. In this package, because only the store may replace its policy. */
public record ForcedWrites(Writes writes) {

    public void write(Fence fence, Decision decision) {
        writes.write(fence, (refund, contract) -> decision, Writes::judgeClosed);
    }

    public void write(Fence fence, VerifyEnd end) {
        writes.write(fence, Writes::judgeOpen, (refund, contract) -> end);
    }

    public void review(Fence fence, ReviewReason reason) {
        write(fence, new Decision.Review(reason, Decision.Why.because("nobody knows")));
    }
}

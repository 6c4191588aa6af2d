package dev.refundfence.engine.worker;

import dev.refundfence.engine.refund.rules.Decision;
import dev.refundfence.provider.ReviewReason;
import dev.refundfence.refund.CallReport.Verdict;
import dev.refundfence.refund.Fence;
import dev.refundfence.refund.WriteResult;
import java.util.function.Function;

/** Ends a claim as the workflow does: runs the step for the expected decision, and then another step if the decision has changed. */
public record ClosingSteps(FencedWrites fenced) {

    /** Runs {@code step} for the first verdict, and again for each new verdict that it returns. */
    public static WriteResult follow(Verdict first, Function<Verdict, WriteResult> step) {
        WriteResult result = step.apply(first);
        return result.newVerdict() == null ? result : follow(result.newVerdict(), step);
    }

    /** Writes the decision that follows from the stored evidence. */
    public WriteResult write(Fence fence) {
        return follow(fenced.preview(fence), verdict -> fenced.write(fence, verdict));
    }

    /** Writes this decision, whatever the evidence says. */
    public WriteResult force(Fence fence, Decision decision) {
        return follow(decision.verdict(), verdict -> fenced.write(fence, verdict, (refund, contract) -> decision));
    }

    public void forceReview(Fence fence, ReviewReason reason) {
        force(fence, new Decision.ManualReview(reason, Decision.Explanation.because("nobody knows")));
    }
}

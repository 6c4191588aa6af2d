package dev.refundfence.engine.calls;

import dev.refundfence.core.NextAction;
import dev.refundfence.engine.fence.FencedWrites;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.refund.CallReport;
import dev.refundfence.refund.CallReport.Verdict;
import dev.refundfence.refund.Fence;
import dev.refundfence.refund.OperatorText;
import dev.refundfence.refund.WriteResult;
import org.slf4j.MDC;

/** What a worker does with its claim: one provider call, and then the write that ends the claim. Thread-safe. */
public record WorkerSteps(ProviderCall call, FencedWrites writes) {
    /** Sends or looks up the refund, and says which write comes next. Makes no call if the fence is stale. */
    @SuppressWarnings("try") // The resource only restores the log's context.
    public CallReport call(Fence fence, NextAction kind) {
        try (MDC.MDCCloseable attempt =
                MDC.putCloseable("attempt", fence.attempt().toString())) {
            ProviderOutcome outcome = call.make(fence, kind);
            if (outcome == null) {
                return new CallReport(Verdict.SUPERSEDED, "nothing: the claim was superseded");
            }
            // A successful send, the common case, always leads to the step "complete", so do not query the next step.
            boolean paid = kind == NextAction.SEND && outcome instanceof ProviderOutcome.Succeeded;
            return new CallReport(
                    paid ? Verdict.COMPLETE : writes.preview(fence), OperatorText.oneLine(outcome.text()));
        }
    }

    /** As {@link FencedWrites#write(Fence, Verdict)}. Idempotent. */
    public WriteResult write(Fence fence, Verdict expected) {
        // Store the provider's response first, in a transaction of its own. The change of the refund's state is rolled
        // back if another worker has taken the refund over, and the response must be kept even then.
        call.storeResult(fence);
        return writes.write(fence, expected);
    }
}

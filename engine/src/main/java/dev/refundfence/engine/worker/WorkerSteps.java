package dev.refundfence.engine.worker;

import dev.refundfence.core.NextAction;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.refund.CallReport;
import dev.refundfence.refund.CallReport.Verdict;
import dev.refundfence.refund.Fence;
import dev.refundfence.refund.OperatorText;
import dev.refundfence.refund.WriteResult;
import org.slf4j.MDC;

/** What a worker does with its claim: one provider call, and then the write that ends the claim. Thread-safe. */
public record WorkerSteps(ProviderCall call, FencedWrites writes) {
    /** Sends or looks up the refund, and returns which write comes next. Makes no call if the fence is stale. */
    @SuppressWarnings("try") // The resource only restores the logging context.
    public CallReport call(Fence fence, NextAction kind) {
        try (MDC.MDCCloseable attempt =
                MDC.putCloseable("attempt", fence.attempt().toString())) {
            ProviderOutcome outcome = call.make(fence, kind);
            if (outcome == null) {
                return new CallReport(Verdict.SUPERSEDED, "no change: the claim was superseded");
            }
            // A successful send is the common case and always leads to the step "complete", so skip the query for the
            // next step.
            boolean paid = kind == NextAction.SEND && outcome instanceof ProviderOutcome.Succeeded;
            return new CallReport(
                    paid ? Verdict.COMPLETE : writes.preview(fence), OperatorText.oneLine(outcome.text()));
        }
    }

    /** Ends the claim, like {@link FencedWrites#write(Fence, Verdict)}. Idempotent. */
    public WriteResult write(Fence fence, Verdict expected) {
        // Store the provider's response first, in its own transaction. If another worker has taken over, the change of
        // state is rolled back, but the response must still be kept.
        call.storeResult(fence);
        return writes.write(fence, expected);
    }
}

package dev.refundfence.activity;

import dev.refundfence.core.NextAction;
import dev.refundfence.core.RefundKey;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.refund.AcceptAnswer;
import dev.refundfence.refund.CallReport;
import dev.refundfence.refund.CallReport.Verdict;
import dev.refundfence.refund.CancelAnswer;
import dev.refundfence.refund.ClaimAnswer;
import dev.refundfence.refund.Fence;
import dev.refundfence.refund.OperatorText;
import dev.refundfence.refund.Permits;
import dev.refundfence.refund.WriteAnswer;
import dev.refundfence.store.job.Admissions;
import dev.refundfence.store.job.Claims;
import dev.refundfence.store.job.FencedWrites;
import dev.refundfence.store.job.PermitBalances;
import dev.refundfence.workflow.contract.RefundActivities;
import dev.refundfence.workflow.contract.RefundRequest;
import dev.refundfence.workflow.contract.RefundStarts;
import io.temporal.activity.Activity;
import io.temporal.activity.ActivityExecutionContext;
import java.util.UUID;
import org.slf4j.MDC;

/** Delegates each step of a refund to the class that implements it. Thread-safe. */
public record RefundActivitiesImpl(
        SignedRequestHandler signedRequests,
        Claims claims,
        Admissions admissions,
        PermitBalances permitBalances,
        ProviderCall call,
        FencedWrites writes)
        implements RefundActivities {

    @Override
    public AcceptAnswer accept(RefundRequest request) {
        return StepRunner.run("accept", () -> signedRequests.accept(request));
    }

    @Override
    public CancelAnswer cancel(RefundRequest keyOnlyRequest) {
        return StepRunner.run("cancel", () -> signedRequests.cancel(keyOnlyRequest));
    }

    @Override
    public void replaceCancelledRun() {
        ActivityExecutionContext context = Activity.getExecutionContext();
        RefundStarts.replaceCancelledRun(
                context.getWorkflowClient(),
                context.getInfo().getWorkflowId(),
                context.getInfo().getWorkflowRunId());
    }

    @Override
    public ClaimAnswer claim(RefundKey key, UUID claimId) {
        return StepRunner.run("claim", () -> claims.claim(key, claimId, admissions));
    }

    @Override
    public CallReport send(Fence fence, Permits permits) {
        return StepRunner.run("send", () -> permitBalances.runWithPermits(permits, () -> call(fence, NextAction.SEND)));
    }

    @Override
    public CallReport reconcile(Fence fence, Permits permits) {
        return StepRunner.run(
                "reconcile", () -> permitBalances.runWithPermits(permits, () -> call(fence, NextAction.RECONCILE)));
    }

    @Override
    public WriteAnswer complete(Fence fence) {
        return StepRunner.run("complete", () -> writeDecision(fence));
    }

    @Override
    public WriteAnswer reschedule(Fence fence) {
        return StepRunner.run("reschedule", () -> writeDecision(fence));
    }

    @Override
    public WriteAnswer fail(Fence fence) {
        return StepRunner.run("fail", () -> writeDecision(fence));
    }

    @Override
    public WriteAnswer manualReview(Fence fence) {
        return StepRunner.run("manualReview", () -> writeDecision(fence));
    }

    @SuppressWarnings("try") // The resource only restores the log's context.
    CallReport call(Fence fence, NextAction kind) {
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

    WriteAnswer writeDecision(Fence fence) {
        // Store the provider's reply first, in a transaction of its own. The change of the refund's state is rolled
        // back if another worker has taken the refund over, and the reply must be kept even then.
        call.storeResult(fence);
        return writes.write(fence);
    }
}

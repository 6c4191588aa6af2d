package dev.refundfence.activity;

import dev.refundfence.core.NextAction;
import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.calls.WorkerSteps;
import dev.refundfence.engine.dispatch.Admissions;
import dev.refundfence.engine.dispatch.PermitBalances;
import dev.refundfence.engine.fence.Claims;
import dev.refundfence.refund.AcceptAnswer;
import dev.refundfence.refund.CallReport;
import dev.refundfence.refund.CancelAnswer;
import dev.refundfence.refund.ClaimAnswer;
import dev.refundfence.refund.Fence;
import dev.refundfence.refund.Permits;
import dev.refundfence.refund.RefusalCode;
import dev.refundfence.refund.WriteAnswer;
import dev.refundfence.workflow.contract.RefundActivities;
import dev.refundfence.workflow.contract.RefundRequest;
import dev.refundfence.workflow.contract.RefundStarts;
import io.temporal.activity.Activity;
import io.temporal.activity.ActivityExecutionContext;
import java.util.UUID;

/** Delegates each step of a refund to the class that implements it. Thread-safe. */
public record RefundActivitiesImpl(
        SignedRequestHandler signedRequests,
        Claims claims,
        Admissions admissions,
        PermitBalances permitBalances,
        WorkerSteps steps,
        DeskLinks desk,
        TemporalStore temporalStore)
        implements RefundActivities {

    /** Tells the address of a refund's page at the desk. */
    public interface DeskLinks {
        String urlOf(RefundKey refund);
    }

    /** Tells whether the Temporal server may take the workflow ids of {@code aB1} and {@code Ab1} for one. Throws if it does not answer. */
    public interface TemporalStore {
        boolean mayIgnoreCaseOfIds();
    }

    @Override
    public AcceptAnswer accept(RefundRequest request, boolean isPlainStart) {
        if (isPlainStart && temporalStore.mayIgnoreCaseOfIds()) {
            return new AcceptAnswer.Refused(
                    RefusalCode.ACCEPT_MISSING,
                    "start: send the same request as update-with-start, with the update accept (docs/how-to/start-a-workflow.md)."
                            + " This Temporal server may store in MySQL, where a plain start of the key aB1 can return the result of Ab1");
        }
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
        return StepRunner.run(
                "claim", () -> claims.claim(key, claimId, admissions).withDeskUrl(desk.urlOf(key)));
    }

    @Override
    public CallReport send(Fence fence, Permits permits) {
        return StepRunner.run(
                "send", () -> permitBalances.runWithPermits(permits, () -> steps.call(fence, NextAction.SEND)));
    }

    @Override
    public CallReport reconcile(Fence fence, Permits permits) {
        return StepRunner.run(
                "reconcile",
                () -> permitBalances.runWithPermits(permits, () -> steps.call(fence, NextAction.RECONCILE)));
    }

    @Override
    public WriteAnswer complete(Fence fence) {
        return StepRunner.run("complete", () -> steps.writeDecision(fence));
    }

    @Override
    public WriteAnswer reschedule(Fence fence) {
        return StepRunner.run("reschedule", () -> steps.writeDecision(fence));
    }

    @Override
    public WriteAnswer fail(Fence fence) {
        return StepRunner.run("fail", () -> steps.writeDecision(fence));
    }

    @Override
    public WriteAnswer manualReview(Fence fence) {
        return StepRunner.run("manualReview", () -> steps.writeDecision(fence));
    }
}

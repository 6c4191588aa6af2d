package dev.refundfence.activity;

import dev.refundfence.core.NextAction;
import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.dispatch.Admissions;
import dev.refundfence.engine.dispatch.PermitBalances;
import dev.refundfence.engine.worker.Claims;
import dev.refundfence.engine.worker.WorkerSteps;
import dev.refundfence.refund.CallReport;
import dev.refundfence.refund.CallReport.Verdict;
import dev.refundfence.refund.ClaimResult;
import dev.refundfence.refund.Fence;
import dev.refundfence.refund.IntakeResult;
import dev.refundfence.refund.Permits;
import dev.refundfence.refund.WriteResult;
import dev.refundfence.workflow.contract.RefundActivities;
import dev.refundfence.workflow.contract.RefundRequest;
import dev.refundfence.workflow.contract.RefundRequestValidator;
import dev.refundfence.workflow.contract.RefundStarts;
import io.temporal.activity.Activity;
import io.temporal.activity.ActivityExecutionContext;
import io.temporal.activity.ActivityInfo;
import java.util.UUID;

/** Implements the refund workflow's activities. Each activity delegates to the class that does the work. Thread-safe. */
public record RefundActivitiesImpl(
        WorkflowRequests requests,
        WorkflowCancels cancels,
        Claims claims,
        Admissions admissions,
        PermitBalances permitBalances,
        WorkerSteps steps,
        DeskLinks desk)
        implements RefundActivities {

    /** Builds the URL of a refund's page in the desk, the web application for operators. */
    public interface DeskLinks {
        String urlOf(RefundKey refund);
    }

    @Override
    public IntakeResult accept(RefundRequest request) {
        return StepRunner.run("accept", () -> {
            RefundKey key = RefundRequestValidator.keyIfValid(request);
            if (key != null) {
                ActivityInfo step = Activity.getExecutionContext().getInfo();
                discardedCancels().applyBeforeStoring(key, step.getWorkflowRunId(), step.getAttempt(), requests);
            }
            return requests.accept(request);
        });
    }

    @Override
    public void recordRejection(RefundRequest request, IntakeResult.Rejected rejection) {
        StepRunner.runVoid("recordRejection", () -> requests.recordRejection(request, workflowId(), rejection));
    }

    @Override
    public void recordUndecodable(String json, IntakeResult.Rejected rejection) {
        StepRunner.runVoid("recordUndecodable", () -> requests.recordUndecodable(json, workflowId(), rejection));
    }

    @Override
    public void recordConflict(RefundRequest request, IntakeResult.Conflict conflict) {
        StepRunner.runVoid("recordConflict", () -> requests.recordConflict(request, conflict));
    }

    private DiscardedCancels discardedCancels() {
        return new DiscardedCancels(Activity.getExecutionContext().getWorkflowClient(), cancels);
    }

    private static String workflowId() {
        return Activity.getExecutionContext().getInfo().getWorkflowId();
    }

    @Override
    public boolean isStored(RefundKey key) {
        return StepRunner.run("isStored", () -> requests.isStored(key));
    }

    @Override
    public CancelResult cancelRequest(RefundKey key) {
        return StepRunner.run("cancelRequest", () -> cancels.cancelRequest(key));
    }

    @Override
    public void applyDiscardedCancel(RefundKey key) {
        StepRunner.runVoid("applyDiscardedCancel", () -> discardedCancels().apply(key));
    }

    @Override
    public CancelResult cancel(RefundKey key) {
        return StepRunner.run("cancel", () -> cancels.cancelRefund(key));
    }

    @Override
    public void replaceRun(RefundKey key) {
        ActivityExecutionContext context = Activity.getExecutionContext();
        RefundStarts.replaceCancelledRun(
                context.getWorkflowClient(), key, context.getInfo().getWorkflowRunId());
    }

    @Override
    public ClaimResult claim(RefundKey key, UUID claimId) {
        return StepRunner.run(
                "claim", () -> claims.claim(key, claimId, admissions).withDeskUrl(desk.urlOf(key)));
    }

    @Override
    public CallReport send(Fence fence, Permits permits) {
        return StepRunner.run("send", () -> call(fence, permits, NextAction.SEND));
    }

    @Override
    public CallReport reconcile(Fence fence, Permits permits) {
        return StepRunner.run("reconcile", () -> call(fence, permits, NextAction.RECONCILE));
    }

    private CallReport call(Fence fence, Permits permits, NextAction kind) {
        return Heartbeats.during(() -> permitBalances.runWithPermits(permits, () -> steps.call(fence, kind)));
    }

    @Override
    public WriteResult complete(Fence fence) {
        return StepRunner.run("complete", () -> steps.write(fence, Verdict.COMPLETE));
    }

    @Override
    public WriteResult reschedule(Fence fence) {
        return StepRunner.run("reschedule", () -> steps.write(fence, Verdict.RESCHEDULE));
    }

    @Override
    public WriteResult fail(Fence fence) {
        return StepRunner.run("fail", () -> steps.write(fence, Verdict.FAIL));
    }

    @Override
    public WriteResult closeAsPaidAnotherWay(Fence fence) {
        return StepRunner.run("closeAsPaidAnotherWay", () -> steps.write(fence, Verdict.PAID_ANOTHER_WAY));
    }

    @Override
    public WriteResult manualReview(Fence fence) {
        return StepRunner.run("manualReview", () -> steps.write(fence, Verdict.MANUAL_REVIEW));
    }
}

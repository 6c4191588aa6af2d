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
import dev.refundfence.refund.WriteAnswer;
import dev.refundfence.store.job.FencedWrites;
import dev.refundfence.store.job.RateLimitedClaims;
import dev.refundfence.workflow.contract.RefundActivities;
import dev.refundfence.workflow.contract.RefundActivities.GateActivity;
import dev.refundfence.workflow.contract.RefundOrder;
import dev.refundfence.workflow.contract.RefundStarts;
import io.temporal.activity.Activity;
import io.temporal.activity.ActivityExecutionContext;
import java.util.UUID;
import org.slf4j.MDC;

/** Delegates each step of a refund to the class that implements it. Thread-safe. */
public final class RefundActivitiesImpl implements RefundActivities {

    private final OrderSteps orders;
    private final ProviderCall call;
    private final RateLimitedClaims claims;
    private final FencedWrites writes;

    /** Takes the implementations of the steps. */
    public RefundActivitiesImpl(OrderSteps orders, RateLimitedClaims claims, ProviderCall call, FencedWrites writes) {
        this.orders = orders;
        this.call = call;
        this.claims = claims;
        this.writes = writes;
    }

    @Override
    public AcceptAnswer accept(RefundOrder order) {
        return Steps.run("accept", () -> orders.accept(order));
    }

    @Override
    public CancelAnswer cancel(RefundOrder stored) {
        return Steps.run("cancel", () -> orders.cancel(stored));
    }

    @Override
    public void replaceRun() {
        ActivityExecutionContext context = Activity.getExecutionContext();
        RefundStarts.replaceCancelled(
                context.getWorkflowClient(),
                context.getInfo().getWorkflowId(),
                context.getInfo().getWorkflowRunId());
    }

    @Override
    public ClaimAnswer claim(RefundKey key, UUID claimId) {
        return Steps.run("claim", () -> claims.claim(key, claimId));
    }

    @Override
    public CallReport send(Fence fence) {
        return Steps.run("send", () -> call(fence, NextAction.SEND));
    }

    @Override
    public CallReport reconcile(Fence fence) {
        return Steps.run("reconcile", () -> call(fence, NextAction.RECONCILE));
    }

    @Override
    public WriteAnswer complete(Fence fence) {
        return Steps.run("complete", () -> write(fence));
    }

    @Override
    public WriteAnswer reschedule(Fence fence) {
        return Steps.run("reschedule", () -> write(fence));
    }

    @Override
    public WriteAnswer fail(Fence fence) {
        return Steps.run("fail", () -> write(fence));
    }

    @Override
    public WriteAnswer manualReview(Fence fence) {
        return Steps.run("manualReview", () -> write(fence));
    }

    /** The activity of that provider's gate. */
    public static GateActivity gate(RateLimitedClaims claims, String provider) {
        return (key, claimId) -> Steps.run("claim", () -> claims.claimAtGate(provider, key, claimId));
    }

    @SuppressWarnings("try") // The resource only restores the log's context.
    CallReport call(Fence fence, NextAction kind) {
        try (MDC.MDCCloseable attempt =
                MDC.putCloseable("attempt", fence.attempt().toString())) {
            ProviderOutcome outcome = call.make(fence, kind);
            if (outcome == null) {
                return new CallReport(Verdict.SUPERSEDED, "nothing: the claim was superseded");
            }
            // A successful send, the common case, needs no database read.
            boolean paid = kind == NextAction.SEND && outcome instanceof ProviderOutcome.Succeeded;
            return new CallReport(paid ? Verdict.COMPLETE : writes.preview(fence), OperatorText.line(outcome.text()));
        }
    }

    WriteAnswer write(Fence fence) {
        // Store the result in its own transaction, because a superseded write would roll it back.
        call.storeResult(fence);
        return writes.write(fence);
    }
}

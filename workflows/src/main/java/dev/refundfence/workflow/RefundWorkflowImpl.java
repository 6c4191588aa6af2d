package dev.refundfence.workflow;

import static dev.refundfence.workflow.RefundSteps.call;
import static dev.refundfence.workflow.RefundSteps.gate;
import static dev.refundfence.workflow.RefundSteps.ordinary;
import static dev.refundfence.workflow.RefundSteps.step;

import dev.refundfence.refund.CallReport;
import dev.refundfence.refund.ClaimAnswer;
import dev.refundfence.refund.Fence;
import dev.refundfence.refund.NextAction;
import dev.refundfence.refund.RefundKey;
import dev.refundfence.refund.RefundStatus;
import dev.refundfence.refund.WriteAnswer;
import dev.refundfence.workflow.contract.AcceptResult;
import dev.refundfence.workflow.contract.CancelResult;
import dev.refundfence.workflow.contract.RefundActivities;
import dev.refundfence.workflow.contract.RefundOrder;
import dev.refundfence.workflow.contract.RefundOrders;
import dev.refundfence.workflow.contract.RefundResult;
import dev.refundfence.workflow.contract.RefundView;
import dev.refundfence.workflow.contract.RefundWorkflow;
import io.temporal.workflow.Async;
import io.temporal.workflow.CancellationScope;
import io.temporal.workflow.CompletablePromise;
import io.temporal.workflow.ContinueAsNewOptions;
import io.temporal.workflow.Promise;
import io.temporal.workflow.Workflow;
import io.temporal.workflow.WorkflowInit;
import java.time.Duration;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * One refund: claim, send or reconcile, then complete, reschedule, fail or manual review. The steps are local activities of one workflow
 * task. If its worker dies they all run again, the provider call too; the fence makes that safe. The row in the database is the truth, so
 * this run may be terminated, reset, doubled or lost at any line, and the worst that follows is a wait.
 */
public final class RefundWorkflowImpl implements RefundWorkflow {
    private final OperatorView view;
    private final Inbox inbox;
    private final Promise<String> cancelRequest = CancellationScope.current().getCancellationRequest();

    /** Knows its order before the first update comes in. */
    @WorkflowInit
    public RefundWorkflowImpl(RefundOrder order) {
        RefundOrder own = Inbox.orUnreadable(order);
        this.view = new OperatorView(own);
        this.inbox = new Inbox(own, view);
    }

    private RefundResult carryOut(RefundKey key) {
        while (true) {
            continueAsNewIfLong();
            ClaimAnswer claim = claim(key);
            RefundStatus refund = claim.refund();
            if (refund != null && claim.fence() != null) {
                refund = callAndWrite(claim.fence(), refund);
            }
            if (refund != null && refund.hasWork()) {
                waitUntilDue(refund);
            } else if (inbox.isEmpty()) {
                return view.ended(refund);
            }
        }
    }

    private RefundStatus callAndWrite(Fence fence, RefundStatus refund) {
        boolean send = refund.nextAction() == NextAction.SEND;
        CallReport report = call(view.calling(refund), steps -> send ? steps.send(fence) : steps.reconcile(fence));
        RefundActivities steps = step(view.heard(report));
        WriteAnswer written = switch (report.verdict()) {
            case COMPLETE -> steps.complete(fence);
            case RESCHEDULE -> steps.reschedule(fence);
            case FAIL -> steps.fail(fence);
            case MANUAL_REVIEW -> steps.manualReview(fence);
            case SUPERSEDED -> WriteAnswer.SUPERSEDED;
        };
        view.decided(written);
        // A superseded holder knows nothing of the row, and asks again at once.
        return Objects.requireNonNullElse(written.refund(), refund.delayed(Duration.ZERO, "superseded"));
    }

    /** At once where the provider's budget has room, else in turn at its gate. */
    private ClaimAnswer claim(RefundKey key) {
        // Answers leave when the workflow task ends. An ordinary activity ends it, so no caller waits for the provider.
        // A timer would too, but the server delays even the shortest by up to a second.
        RefundActivities steps = inbox.drain() ? ordinary("claim, after answering the caller") : step("claim");
        UUID claimId = Workflow.randomUUID();
        ClaimAnswer claim = steps.claim(key, claimId);
        if (claim.result() != ClaimAnswer.Result.NEEDS_GATE) {
            return claim;
        }
        RefundStatus refund = Objects.requireNonNull(claim.refund());
        view.rest(refund, "claim, at " + refund.provider() + "'s gate");
        Promise<ClaimAnswer> turn = Async.function(gate(refund, key.scope())::claim, key, claimId);
        // Where nobody serves the gate, each wake-up call makes the history longer.
        Workflow.await(() -> turn.isCompleted() || inbox.isCancelled() || isLong());
        return turn.isCompleted() ? turn.get() : claim;
    }

    private void waitUntilDue(RefundStatus refund) {
        Duration due = refund.dueIn();
        if (inbox.isWoken()) {
            return;
        }
        if (due == null) {
            view.rest(refund, "a person's resolution, or new evidence");
            Workflow.await(inbox::isWoken);
        } else if (due.isPositive()) {
            // Timers count milliseconds and the database microseconds: cut off, a timer would fire early.
            Duration time = Duration.ofMillis(due.toMillis() + 1);
            RefundSteps.await(time, view.waiting(refund, time), inbox::isWoken);
        }
    }

    @Override
    public RefundResult run(RefundOrder order) {
        // Temporal's cancel carries no signature, so it must not stop a refund.
        cancelRequest.thenApply(reason -> {
            view.cancelRefused();
            return reason;
        });
        CompletablePromise<RefundResult> result = Workflow.newPromise();
        Workflow.newDetachedCancellationScope(() -> {
                    result.complete(acceptAndCarryOut());
                    beforeEnd();
                })
                .run();
        return result.get();
    }

    private RefundResult acceptAndCarryOut() {
        RefundResult refused = inbox.acceptOwnOrder();
        return refused == null
                ? carryOut(Objects.requireNonNull(RefundOrders.storedKey(inbox.name())))
                : view.refused(refused);
    }

    @Override
    public AcceptResult accept(RefundOrder order, @Nullable String ticket) {
        return Answers.toClient(inbox.accept(Inbox.orUnreadable(order)), ticket);
    }

    @Override
    public CancelResult cancel(@Nullable String signature) {
        return Answers.toClient(inbox.cancel(signature));
    }

    @Override
    public void wake() {
        inbox.wake();
    }

    @Override
    public RefundView status() {
        return view.now();
    }

    private void continueAsNewIfLong() {
        if (isLong()) {
            beforeEnd();
            ContinueAsNewOptions options =
                    ContinueAsNewOptions.newBuilder().setMemo(view.memo()).build();
            Workflow.newContinueAsNewStub(RefundWorkflow.class, options).run(inbox.name());
        }
    }

    private static boolean isLong() {
        return Workflow.getInfo().isContinueAsNewSuggested();
    }

    private void beforeEnd() {
        Workflow.await(Workflow::isEveryHandlerFinished);
        if (cancelRequest.isCompleted()) {
            // The SDK would close this run as "Canceled", whatever it returns.
            ordinary("cancel refused: go on in a new run").replaceRun();
        }
    }
}

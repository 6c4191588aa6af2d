package dev.refundfence.workflow;

import static dev.refundfence.workflow.RefundSteps.call;
import static dev.refundfence.workflow.RefundSteps.gate;
import static dev.refundfence.workflow.RefundSteps.ordinary;
import static dev.refundfence.workflow.RefundSteps.step;

import dev.refundfence.core.NextAction;
import dev.refundfence.core.RefundKey;
import dev.refundfence.refund.CallReport;
import dev.refundfence.refund.ClaimAnswer;
import dev.refundfence.refund.Fence;
import dev.refundfence.refund.OperatorText;
import dev.refundfence.refund.RefundState;
import dev.refundfence.refund.RefundStatus;
import dev.refundfence.refund.WriteAnswer;
import dev.refundfence.workflow.contract.RefundActivities;
import dev.refundfence.workflow.contract.RefundOrder;
import dev.refundfence.workflow.contract.RefundOrders;
import dev.refundfence.workflow.contract.RefundResult;
import dev.refundfence.workflow.contract.RefundView;
import dev.refundfence.workflow.contract.RefundWorkflow;
import dev.refundfence.workflow.contract.RefundWorkflow.AcceptResult;
import dev.refundfence.workflow.contract.RefundWorkflow.CancelResult;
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
 * Processes one refund: claim, send or look up, then complete, reschedule, fail or open a review. {@link #processUntilClosed} is
 * the main loop; {@code RefundPolicy} makes the decisions and applies the time limits.
 *
 * <p>The steps are local activities in one workflow task. If the worker dies, Temporal runs them all again, and the fence
 * prevents a second send. The database row is the source of truth, so terminating, resetting, duplicating or losing a run causes
 * only a delay.
 */
public final class RefundWorkflowImpl implements RefundWorkflow {
    // In review or on hold nothing is due, so the sweep would not replace a lost wake-up.
    private static final Duration RECHECK = Duration.ofHours(1);

    private final OperatorView view;
    private final RunRequests requests;
    private final Promise<String> cancelRequest = CancellationScope.current().getCancellationRequest();

    /** Receives the order before the first update can arrive. */
    @WorkflowInit
    public RefundWorkflowImpl(RefundOrder order) {
        RefundOrder own = RunRequests.orUnreadable(order);
        this.view = new OperatorView(own);
        this.requests = new RunRequests(own, view);
    }

    private RefundResult processUntilClosed(RefundKey key) {
        while (true) {
            continueAsNewIfLong();
            ClaimAnswer claim = claim(key);
            RefundStatus refund = claim.refund();
            if (refund != null && claim.fence() != null) {
                refund = callAndWrite(claim.fence(), refund);
            }
            if (refund != null && !refund.state().isClosed()) {
                waitUntilDue(refund);
            } else if (requests.isEmpty()) {
                return view.ended(refund);
            }
        }
    }

    private RefundStatus callAndWrite(Fence fence, RefundStatus refund) {
        boolean send = refund.nextAction() == NextAction.SEND;
        // A claimed refund is due again when its lease ends.
        Duration lease = Objects.requireNonNullElse(refund.dueIn(), Duration.ZERO);
        CallReport report =
                call(view.calling(refund), lease, steps -> send ? steps.send(fence) : steps.reconcile(fence));
        RefundActivities steps = step(view.called(report));
        WriteAnswer written = switch (report.verdict()) {
            case COMPLETE -> steps.complete(fence);
            case RESCHEDULE -> steps.reschedule(fence);
            case FAIL -> steps.fail(fence);
            case MANUAL_REVIEW -> steps.manualReview(fence);
            case SUPERSEDED -> WriteAnswer.SUPERSEDED;
        };
        view.decided(written);
        // A superseded holder does not know the row's state, so it claims again at once.
        return Objects.requireNonNullElse(written.refund(), refund.delayed(Duration.ZERO, "superseded"));
    }

    /** Claims at once if the provider's rate limit allows it, and otherwise waits at the gate. */
    private ClaimAnswer claim(RefundKey key) {
        // Update responses are delivered when the workflow task ends. An ordinary activity ends it, so that callers do
        // not wait for the provider. A timer would too, but the server delays even the shortest by up to a second.
        RefundActivities steps = requests.drain() ? ordinary("claim, after answering the caller") : step("claim");
        UUID claimId = Workflow.randomUUID();
        ClaimAnswer claim = steps.claim(key, claimId);
        if (claim.result() != ClaimAnswer.Result.NEEDS_GATE) {
            return claim;
        }
        RefundStatus refund = Objects.requireNonNull(claim.refund());
        view.idle(refund, "claim, at " + refund.provider() + "'s gate");
        Promise<ClaimAnswer> gateClaim = Async.function(gate(refund, key.scope())::claim, key, claimId);
        // If no worker serves the gate, signals keep growing the history, so stop waiting when it is long.
        Workflow.await(() -> gateClaim.isCompleted() || requests.isCancelled() || isHistoryLong());
        return gateClaim.isCompleted() ? gateClaim.get() : claim;
    }

    private void waitUntilDue(RefundStatus refund) {
        Duration due = refund.dueIn();
        if (requests.isWoken()) {
            return;
        }
        if (due == null) {
            boolean held = refund.state() == RefundState.READY;
            view.idle(refund, held ? "send, when it is no longer held" : "a person's resolution, or new evidence");
            RefundSteps.await(RECHECK, "wait " + OperatorText.time(RECHECK) + ", then read again", requests::isWoken);
        } else if (due.compareTo(Duration.ZERO) > 0) {
            // Round up: timers have milliseconds and the database microseconds, and the timer must not fire early.
            Duration time = Duration.ofMillis(due.toMillis() + 1);
            RefundSteps.await(time, view.waiting(refund, time), requests::isWoken);
        }
    }

    @Override
    public RefundResult run(RefundOrder order) {
        // Temporal's own cancel request is unsigned, so it must not stop a refund.
        cancelRequest.thenApply(reason -> {
            view.cancelRefused();
            return reason;
        });
        CompletablePromise<RefundResult> result = Workflow.newPromise();
        Workflow.newDetachedCancellationScope(() -> {
                    result.complete(acceptAndProcess());
                    beforeEnd();
                })
                .run();
        return result.get();
    }

    private RefundResult acceptAndProcess() {
        RefundResult refused = requests.acceptOwnOrder();
        return refused == null
                ? processUntilClosed(Objects.requireNonNull(RefundOrders.storedKey(requests.name())))
                : view.refused(refused);
    }

    @Override
    public AcceptResult accept(RefundOrder order) {
        return ClientResults.toClient(requests.accept(RunRequests.orUnreadable(order)));
    }

    @Override
    public CancelResult cancel(@Nullable String signature) {
        return ClientResults.toClient(requests.cancel(signature));
    }

    @Override
    public void wake() {
        requests.wake();
    }

    @Override
    public RefundView status() {
        return view.now();
    }

    private void continueAsNewIfLong() {
        if (isHistoryLong()) {
            beforeEnd();
            ContinueAsNewOptions options =
                    ContinueAsNewOptions.newBuilder().setMemo(view.memo()).build();
            Workflow.newContinueAsNewStub(RefundWorkflow.class, options).run(requests.name());
        }
    }

    private static boolean isHistoryLong() {
        return Workflow.getInfo().isContinueAsNewSuggested();
    }

    private void beforeEnd() {
        Workflow.await(Workflow::isEveryHandlerFinished);
        if (cancelRequest.isCompleted()) {
            // Otherwise the SDK would close this run as "Canceled", whatever it returns.
            ordinary("cancel refused: go on in a new run").replaceRun();
        }
    }
}

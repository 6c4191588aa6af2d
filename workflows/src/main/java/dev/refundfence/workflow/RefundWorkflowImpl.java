package dev.refundfence.workflow;

import static dev.refundfence.workflow.RefundSteps.call;
import static dev.refundfence.workflow.RefundSteps.ordinary;
import static dev.refundfence.workflow.RefundSteps.step;

import dev.refundfence.core.NextAction;
import dev.refundfence.core.RefundKey;
import dev.refundfence.refund.CallReport;
import dev.refundfence.refund.ClaimAnswer;
import dev.refundfence.refund.Fence;
import dev.refundfence.refund.Permits;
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
import io.temporal.workflow.CancellationScope;
import io.temporal.workflow.CompletablePromise;
import io.temporal.workflow.ContinueAsNewOptions;
import io.temporal.workflow.Promise;
import io.temporal.workflow.TimerOptions;
import io.temporal.workflow.Workflow;
import io.temporal.workflow.WorkflowInit;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Processes one refund: claim, send or look up, then complete, reschedule, fail or open a review. {@link #processUntilClosed} is
 * the main loop; {@code RefundPolicy} makes the decisions and applies the time limits. The dispatcher wakes the workflow when the
 * refund is due and the provider's rate limit has room, and after any other change of the refund.
 *
 * <p>The steps are local activities in one workflow task. If the worker dies, Temporal runs them all again, and the fence
 * prevents a second send. The database row is the source of truth, so terminating, resetting, duplicating or losing a run causes
 * only a delay.
 */
public final class RefundWorkflowImpl implements RefundWorkflow {
    // The dispatcher wakes only the refunds that are in the database. If a restore has lost the row, this timer makes
    // the run claim again, find no refund, and end.
    private static final Duration RECHECK = Duration.ofDays(1);

    private final OperatorView view;
    private final RunRequests requests;
    private final Promise<String> cancelRequest = CancellationScope.current().getCancellationRequest();
    private Promise<Void> recheck = Workflow.newPromise(null);

    /** Receives the order before the first update can arrive. */
    @WorkflowInit
    public RefundWorkflowImpl(RefundOrder order) {
        RefundOrder input = RunRequests.orUnreadable(order);
        this.view = new OperatorView(input);
        this.requests = new RunRequests(input, view);
    }

    private RefundResult processUntilClosed(RefundKey key) {
        while (true) {
            continueAsNewIfLong();
            ClaimAnswer claim = claim(key);
            RefundStatus refund = claim.refund();
            if (refund != null && claim.fence() != null) {
                refund = callAndWrite(claim.fence(), Objects.requireNonNull(claim.permits()), refund);
            }
            if (refund != null && !refund.state().isClosed()) {
                waitToBeWoken(refund);
            } else if (requests.isEmpty()) {
                return view.ended(refund);
            }
        }
    }

    private ClaimAnswer claim(RefundKey key) {
        // Update responses are delivered when the workflow task ends. An ordinary activity ends it, so that callers do
        // not wait for the provider.
        RefundActivities steps = requests.drain() ? ordinary("claim, after answering the caller") : step("claim");
        return steps.claim(key, Workflow.randomUUID());
    }

    private RefundStatus callAndWrite(Fence fence, Permits permits, RefundStatus refund) {
        boolean send = refund.nextAction() == NextAction.SEND;
        // A claimed refund is due again when its lease ends.
        Duration lease = Objects.requireNonNullElse(refund.dueIn(), Duration.ZERO);
        CallReport report = call(
                view.calling(refund),
                lease,
                steps -> send ? steps.send(fence, permits) : steps.reconcile(fence, permits));
        RefundActivities steps = step(view.called(report));
        WriteAnswer written = switch (report.verdict()) {
            case COMPLETE -> steps.complete(fence);
            case RESCHEDULE -> steps.reschedule(fence);
            case FAIL -> steps.fail(fence);
            case MANUAL_REVIEW -> steps.manualReview(fence);
            case SUPERSEDED -> WriteAnswer.SUPERSEDED;
        };
        view.decided(written);
        if (written.refund() == null) {
            // A superseded holder does not know the row's state, so it claims again at once.
            requests.wake();
            return refund;
        }
        return written.refund();
    }

    private void waitToBeWoken(RefundStatus refund) {
        if (!requests.isWoken()) {
            view.waiting(refund);
            if (recheck.isCompleted()) {
                recheck = Workflow.newTimer(
                        RECHECK,
                        TimerOptions.newBuilder()
                                .setSummary("read the refund again in a day")
                                .build());
            }
            // Refused updates wake nothing, but they grow the history, and the server limits the updates of one run.
            Workflow.await(() -> requests.isWoken() || recheck.isCompleted() || isHistoryLong());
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
                    prepareToEndRun();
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
            prepareToEndRun();
            ContinueAsNewOptions options =
                    ContinueAsNewOptions.newBuilder().setMemo(view.memo()).build();
            Workflow.newContinueAsNewStub(RefundWorkflow.class, options).run(requests.name());
        }
    }

    private static boolean isHistoryLong() {
        return Workflow.getInfo().isContinueAsNewSuggested();
    }

    private void prepareToEndRun() {
        Workflow.await(Workflow::isEveryHandlerFinished);
        if (cancelRequest.isCompleted()) {
            // Otherwise the SDK would close this run as "Canceled", whatever it returns.
            ordinary("cancel refused: go on in a new run").replaceRun();
        }
    }
}

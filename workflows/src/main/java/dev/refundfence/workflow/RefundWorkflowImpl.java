package dev.refundfence.workflow;

import static dev.refundfence.workflow.RefundSteps.callProviderOnce;
import static dev.refundfence.workflow.RefundSteps.localStep;
import static dev.refundfence.workflow.RefundSteps.nonLocalStep;

import dev.refundfence.core.NextAction;
import dev.refundfence.core.RefundKey;
import dev.refundfence.refund.CallReport;
import dev.refundfence.refund.ClaimAnswer;
import dev.refundfence.refund.Fence;
import dev.refundfence.refund.Permits;
import dev.refundfence.refund.RefundStatus;
import dev.refundfence.refund.WriteAnswer;
import dev.refundfence.workflow.contract.RefundActivities;
import dev.refundfence.workflow.contract.RefundRequest;
import dev.refundfence.workflow.contract.RefundResult;
import dev.refundfence.workflow.contract.RefundView;
import dev.refundfence.workflow.contract.RefundWorkflow;
import dev.refundfence.workflow.contract.RefundWorkflow.AcceptResult;
import dev.refundfence.workflow.contract.RefundWorkflow.CancelResult;
import io.temporal.failure.ApplicationFailure;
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
 * Processes one refund: claim it (take the right to make one provider call), then send or reconcile (look it up at the provider), then
 * complete, reschedule, fail or go to manual review. {@link #processUntilClosed} is the main loop; {@code RefundPolicy} makes the decisions
 * and applies the time limits. The dispatcher, a loop in the application, wakes the workflow when the refund is due and the provider's rate
 * limit has room, and after any other change of the refund.
 *
 * <p>The steps are local activities in one workflow task. If the worker dies, Temporal runs them all again, but the database allows only
 * one call for each claim, so nothing is sent twice. The database row is the source of truth, so terminating, resetting, duplicating or
 * losing a run causes only a delay.
 */
public final class RefundWorkflowImpl implements RefundWorkflow {
    // The dispatcher wakes only the refunds that are in the database. If a restore has lost the row, this timer makes
    // the run claim again, find no refund, and end.
    private static final Duration RECHECK_INTERVAL = Duration.ofDays(1);

    private final OperatorView view;
    private final RunMessages messages;
    private final Promise<String> workflowCancelRequest =
            CancellationScope.current().getCancellationRequest();

    /** Temporal calls this with the run's input before any update handler, so the handlers find the fields set. */
    @WorkflowInit
    public RefundWorkflowImpl(RefundRequest request) {
        RefundRequest input = RunMessages.replaceIfUnreadable(request);
        this.view = new OperatorView(input);
        this.messages = new RunMessages(input, view);
    }

    private RefundResult processUntilClosed(RefundKey key) {
        while (true) {
            continueAsNewIfLong(key);
            ClaimAnswer claim = claim(key);
            RefundStatus refund = claim.refund();
            if (refund != null && claim.fence() != null) {
                refund = callProviderAndWriteResult(claim.fence(), Objects.requireNonNull(claim.permits()), refund);
            }
            if (refund != null && !refund.state().isClosed()) {
                waitToBeWoken(refund);
            } else if (messages.awaitHandlersAndCheckNotWoken()) {
                if (refund == null) {
                    throw RunFailures.notFound(key);
                }
                return view.showEnd(key, refund);
            }
        }
    }

    private ClaimAnswer claim(RefundKey key) {
        // Temporal delivers the response to an update when the workflow task ends. A regular activity ends that task,
        // so that a waiting caller gets its response before the provider is called.
        RefundActivities steps = messages.resetForClaimAndTellIfCallerWaits()
                ? nonLocalStep("claim, after answering the caller")
                : localStep("claim");
        ClaimAnswer claim = steps.claim(key, Workflow.randomUUID());
        view.linkToDesk(claim.deskUrl());
        return claim;
    }

    private RefundStatus callProviderAndWriteResult(Fence fence, Permits permits, RefundStatus refund) {
        boolean send = refund.nextAction() == NextAction.SEND;
        // Right after a claim, dueIn is the time until that claim expires.
        Duration lease = Objects.requireNonNullElse(refund.dueIn(), Duration.ZERO);
        CallReport report = callProviderOnce(
                view.showCall(refund),
                lease,
                steps -> send ? steps.send(fence, permits) : steps.reconcile(fence, permits));
        RefundActivities steps = localStep(view.showOutcome(report));
        WriteAnswer written = switch (report.verdict()) {
            case COMPLETE -> steps.complete(fence);
            case RESCHEDULE -> steps.reschedule(fence);
            case FAIL -> steps.fail(fence);
            case MANUAL_REVIEW -> steps.manualReview(fence);
            case SUPERSEDED -> WriteAnswer.SUPERSEDED;
        };
        view.showDecision(written);
        if (written.refund() == null) {
            // A newer claim has replaced ours, and the refund's state is unknown here. Claim again at once to learn it.
            messages.wake();
            return refund;
        }
        return written.refund();
    }

    private void waitToBeWoken(RefundStatus refund) {
        if (messages.isWoken()) {
            return;
        }
        // Each wait has a timer of its own, which Temporal's timeline draws as a bar with this label.
        TimerOptions label =
                TimerOptions.newBuilder().setSummary(view.showWait(refund)).build();
        CancellationScope wait = Workflow.newCancellationScope(() -> {
            Promise<Void> recheckTimer = Workflow.newTimer(RECHECK_INTERVAL, label);
            // Also stop waiting if the history is long. Refused updates wake nothing, but they add events, and the
            // server limits the updates of one run.
            Workflow.await(() -> messages.isWoken() || recheckTimer.isCompleted() || isHistoryLong());
        });
        wait.run();
        wait.cancel();
    }

    @Override
    public RefundResult run(RefundRequest request) {
        // Ignore Temporal's cancellation of the workflow, and only show it: any user of the namespace can request it,
        // without the caller's signature.
        workflowCancelRequest.thenApply(reason -> {
            view.showWorkflowCancelRefused();
            return reason;
        });
        CompletablePromise<RefundResult> result = Workflow.newPromise();
        Workflow.newDetachedCancellationScope(() -> {
                    result.complete(acceptAndProcess());
                    awaitHandlersAndReplaceIfCancelled();
                })
                .run();
        return result.get();
    }

    private RefundResult acceptAndProcess() {
        try {
            return processUntilClosed(messages.acceptRunInput());
        } catch (ApplicationFailure noRefund) {
            view.showFailure(noRefund.getType());
            awaitHandlersAndReplaceIfCancelled();
            throw noRefund;
        }
    }

    @Override
    public AcceptResult accept(RefundRequest request) {
        return ClientResults.toClient(messages.accept(RunMessages.replaceIfUnreadable(request)));
    }

    @Override
    public CancelResult cancel(@Nullable String signature, @Nullable String operationKey) {
        return ClientResults.toClient(messages.cancel(signature, operationKey));
    }

    @Override
    public void wake() {
        messages.wake();
    }

    @Override
    public RefundView status() {
        return view.current();
    }

    private void continueAsNewIfLong(RefundKey key) {
        if (isHistoryLong()) {
            awaitHandlersAndReplaceIfCancelled();
            ContinueAsNewOptions options =
                    ContinueAsNewOptions.newBuilder().setMemo(view.memo()).build();
            Workflow.continueAsNew(options, view.inputOfNextRun(key));
        }
    }

    private static boolean isHistoryLong() {
        return Workflow.getInfo().isContinueAsNewSuggested();
    }

    private void awaitHandlersAndReplaceIfCancelled() {
        Workflow.await(Workflow::isEveryHandlerFinished);
        if (workflowCancelRequest.isCompleted()) {
            // After a cancel request the SDK closes a run as "Canceled", whatever it returns. That would look like a
            // cancelled refund, so terminate this run and start another.
            nonLocalStep("cancel refused: go on in a new run").replaceCancelledRun();
        }
    }
}

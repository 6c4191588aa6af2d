package dev.refundfence.workflow;

import static java.util.Objects.requireNonNull;

import dev.refundfence.core.NextAction;
import dev.refundfence.core.RefundKey;
import dev.refundfence.refund.CallReport.Verdict;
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
import dev.refundfence.workflow.contract.StoredRefundInput;
import io.temporal.failure.ActivityFailure;
import io.temporal.workflow.Workflow;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Processes one refund: claim it, send or reconcile it, write the result, and sleep until there is more to do.
 *
 * <p>The database decides everything, and allows one provider call for each claim. So terminating, resetting or losing a run can delay a
 * refund, but cannot pay it twice.
 */
public final class RefundWorkflowImpl implements RefundWorkflow {
    // A refund that is queued, held or in review has no due time, and waits for a signal. If a restore has lost its
    // row,
    // no signal comes, and this timer ends the run.
    private static final Duration RECHECK_INTERVAL = Duration.ofDays(1);

    private final RefundActivities database = ActivityStubs.databaseSteps();
    private final RequestHandler requests = new RequestHandler();
    private final CancellationHandler cancellation = new CancellationHandler(this::wake);
    private final RunDisplay display = new RunDisplay();
    // Whether the refund may have changed since the last claim.
    private boolean woken;

    @Override
    public RefundResult run(RefundRequest request) {
        return cancellation.runUninterrupted(() -> process(requests.acceptInput(request)));
    }

    private RefundResult process(RefundKey key) {
        while (true) {
            woken = false;
            cancellation.cancelRefundIfRequested(key);

            ClaimAnswer claim = database.claim(key, Workflow.randomUUID());
            RefundStatus refund = RunFailures.requireFound(key, claim);
            if (claim.fence() != null) {
                Verdict verdict = sendOrReconcile(claim.fence(), requireNonNull(claim.permits()), refund);
                refund = writeResult(claim.fence(), verdict, refund);
            }

            Workflow.await(Workflow::isEveryHandlerFinished);
            if (refund.state().isClosed() && !woken && !cancellation.isPending()) {
                display.showClosed(key, refund);
                return ClientResults.toResult(key, refund, requests.rejectionMessage(), claim.deskUrl());
            }
            sleepUntilDueOrWoken(key, refund, claim.deskUrl());
            continueAsNewIfHistoryIsLong(key, refund);
        }
    }

    private Verdict sendOrReconcile(Fence fence, Permits permits, RefundStatus refund) {
        // Right after a claim, dueIn is the rest of that claim's lease.
        RefundActivities provider =
                ActivityStubs.providerCall(display.showCall(refund), requireNonNull(refund.dueIn()));
        try {
            return refund.nextAction() == NextAction.SEND
                    ? provider.send(fence, permits).verdict()
                    : provider.reconcile(fence, permits).verdict();
        } catch (ActivityFailure outcomeUnknown) {
            // Unknown is not failed. The database knows whether the call began, and schedules a lookup if it did.
            return Verdict.RESCHEDULE;
        }
    }

    private RefundStatus writeResult(Fence fence, Verdict verdict, RefundStatus claimed) {
        WriteAnswer written = switch (verdict) {
            case COMPLETE -> database.complete(fence);
            case RESCHEDULE -> database.reschedule(fence);
            case FAIL -> database.fail(fence);
            case PAID_ANOTHER_WAY -> database.closeAsPaidAnotherWay(fence);
            case MANUAL_REVIEW -> database.manualReview(fence);
            case SUPERSEDED -> WriteAnswer.SUPERSEDED;
        };
        if (written.newVerdict() != null) {
            // The evidence has changed since the call, for example by a webhook, so nothing was written.
            return writeResult(fence, written.newVerdict(), claimed);
        }
        if (written.refund() == null) {
            // A newer claim has replaced ours. The next claim tells what has become of the refund.
            woken = true;
            return claimed;
        }
        return written.refund();
    }

    private void sleepUntilDueOrWoken(RefundKey key, RefundStatus refund, @Nullable String deskUrl) {
        Duration wait = Objects.requireNonNullElse(refund.dueIn(), RECHECK_INTERVAL);
        if (!woken && !wait.isZero()) {
            String summary = display.showWait(key, refund, deskUrl, cancellation.isPending());
            Timers.sleepUnless(() -> woken, wait, summary);
        }
    }

    private void continueAsNewIfHistoryIsLong(RefundKey key, RefundStatus refund) {
        if (Workflow.getInfo().isContinueAsNewSuggested()) {
            Workflow.await(Workflow::isEveryHandlerFinished);
            if (!cancellation.isRequested()) {
                Workflow.continueAsNew(StoredRefundInput.of(key, refund.amount(), refund.paymentId()));
            }
        }
    }

    @Override
    public AcceptResult accept(RefundRequest request) {
        AcceptResult result = requests.acceptUpdate(request);
        wake();
        return result;
    }

    @Override
    public void wake() {
        woken = true;
    }

    @Override
    public RefundView status() {
        return display.status();
    }
}

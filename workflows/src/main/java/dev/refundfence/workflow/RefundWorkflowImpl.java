package dev.refundfence.workflow;

import static java.util.Objects.requireNonNull;

import dev.refundfence.core.NextAction;
import dev.refundfence.core.RefundKey;
import dev.refundfence.refund.CallReport;
import dev.refundfence.refund.CallReport.Verdict;
import dev.refundfence.refund.ClaimResult;
import dev.refundfence.refund.Fence;
import dev.refundfence.refund.Permits;
import dev.refundfence.refund.RefundStatus;
import dev.refundfence.refund.RejectionCode;
import dev.refundfence.refund.WriteResult;
import dev.refundfence.workflow.RequestHandler.ProviderUnavailable;
import dev.refundfence.workflow.RequestHandler.Stored;
import dev.refundfence.workflow.contract.RefundActivities;
import dev.refundfence.workflow.contract.RefundResult;
import dev.refundfence.workflow.contract.RefundView;
import dev.refundfence.workflow.contract.RefundWorkflow.AcceptResult;
import dev.refundfence.workflow.contract.StoredRefundInput;
import io.temporal.failure.ActivityFailure;
import io.temporal.workflow.Workflow;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Processes one refund. In a loop, the workflow claims the refund, sends it or looks it up at the provider, writes the result, and sleeps
 * until the next step is due.
 *
 * <p>The database holds all state, and allows only one provider call per claim. Terminating, resetting or losing a run can therefore delay
 * a refund, but cannot pay it twice.
 */
public final class RefundWorkflowImpl implements RefundWorkflowHandlers {
    // A refund that is queued, on hold or in review has no due time, and waits for a signal. This interval is a
    // fallback in case the signal never arrives, for example because a database restore lost the refund.
    private static final Duration RECHECK_INTERVAL = Duration.ofDays(1);

    // While the provider is unavailable, a request is retried after a quarter of the time that it has waited, within
    // these limits.
    private static final Duration MIN_REQUEST_RETRY = Duration.ofSeconds(2);
    private static final Duration MAX_REQUEST_RETRY = Duration.ofMinutes(5);

    private final RefundActivities database = ActivityStubs.databaseSteps();
    private final RequestHandler requests = new RequestHandler();
    private final CancellationHandler cancellation = new CancellationHandler(this::wake);
    private final RunDisplay display = new RunDisplay();

    // True if the refund may have changed since the last claim. The run then claims again instead of sleeping or
    // completing.
    private boolean woken;
    // False until the run's input has been stored as a refund.
    private boolean isStored;

    @Override
    public RefundResult run(Input input) {
        return cancellation.runUninterrupted(() -> processRefund(storeRequest(input)));
    }

    private RefundResult processRefund(RefundKey key) {
        while (true) {
            woken = false;
            // If a cancellation came too late, this call replaces the run and does not return.
            cancellation.cancelRefundIfRequested(key);

            ClaimResult claim = database.claim(key, Workflow.randomUUID());
            RefundStatus refund = RunFailures.requireFound(key, claim);
            if (claim.fence() != null) {
                Verdict verdict = sendOrReconcile(claim.fence(), requireNonNull(claim.permits()), refund);
                refund = writeResult(claim.fence(), verdict).orElse(refund);
            }

            // Let any pending "accept" update return its result before the run completes.
            Workflow.await(Workflow::isEveryHandlerFinished);
            if (refund.state().isClosed() && !woken) {
                return finish(key, refund, claim.deskUrl());
            }
            sleepUntilDueOrWoken(key, refund, claim.deskUrl());
            continueAsNewIfHistoryIsLong(StoredRefundInput.of(key, refund.amount(), refund.paymentId()));
        }
    }

    /** Stores the request. If its payment must be read from a provider that is unavailable, waits for as long as that lasts. */
    private RefundKey storeRequest(Input input) {
        long firstTry = Workflow.currentTimeMillis();
        while (true) {
            woken = false;
            switch (requests.acceptInput(input)) {
                case Stored stored -> {
                    isStored = true;
                    if (stored.mayHaveEarlierRun()) {
                        cancellation.applyCancelOfTerminatedRun(stored.key());
                    }
                    return stored.key();
                }
                case ProviderUnavailable outage ->
                    waitForProvider(outage, Duration.ofMillis(Workflow.currentTimeMillis() - firstTry));
            }
        }
    }

    private void waitForProvider(ProviderUnavailable outage, Duration waited) {
        RefundKey key = outage.request().key();
        // If the workflow was cancelled, this call usually ends the run and does not return.
        cancellation.cancelRequestIfRequested(key);
        boolean isCancelPending = cancellation.isRequested();
        Duration wait = Duration.ofSeconds(
                Math.clamp(waited.toSeconds() / 4, MIN_REQUEST_RETRY.toSeconds(), MAX_REQUEST_RETRY.toSeconds()));
        if (!woken) {
            Timers.sleepUnless(() -> woken, wait, display.showWaitForProvider(outage, isCancelPending));
        }
        if (!isCancelPending) {
            // A cancellation may have ended the sleep.
            cancellation.cancelRequestIfRequested(key);
        }
        continueAsNewIfHistoryIsLong(outage.input());
    }

    /** Calls the provider once, and returns the step that should record the result. */
    private Verdict sendOrReconcile(Fence fence, Permits permits, RefundStatus refund) {
        boolean isSend = refund.nextAction() == NextAction.SEND;
        if (isSend && cancellation.isRequested()) {
            // Release the claim without sending. The next iteration of the loop cancels the refund.
            wake();
            return Verdict.RESCHEDULE;
        }
        Duration remainingLease = requireNonNull(refund.dueIn());
        RefundActivities provider = ActivityStubs.providerCall(display.showCall(refund), remainingLease);
        try {
            CallReport report = isSend ? provider.send(fence, permits) : provider.reconcile(fence, permits);
            display.rememberOutcome(report);
            return report.verdict();
        } catch (ActivityFailure outcomeUnknown) {
            // The activity failed or timed out, but the provider may still have paid. The database knows whether the
            // call started, and schedules a lookup if it did.
            return Verdict.RESCHEDULE;
        }
    }

    /** Writes the result and releases the claim. Returns the refund's new status, or empty if a newer claim has replaced ours. */
    private Optional<RefundStatus> writeResult(Fence fence, Verdict verdict) {
        WriteResult written = switch (verdict) {
            case COMPLETE -> database.complete(fence);
            case RESCHEDULE -> database.reschedule(fence);
            case FAIL -> database.fail(fence);
            case PAID_ANOTHER_WAY -> database.closeAsPaidAnotherWay(fence);
            case MANUAL_REVIEW -> database.manualReview(fence);
            case SUPERSEDED -> WriteResult.SUPERSEDED;
        };
        if (written.newVerdict() != null) {
            // Nothing was written, because new information such as a webhook arrived after the call. Run the step that
            // applies now.
            return writeResult(fence, written.newVerdict());
        }
        if (written.result() == WriteResult.Status.SUPERSEDED) {
            // Claim again immediately, to read the refund's current state.
            wake();
        }
        return Optional.ofNullable(written.refund());
    }

    private RefundResult finish(RefundKey key, RefundStatus refund, @Nullable String deskUrl) {
        cancellation.replaceRunIfCancelCameTooLate(key, refund.state());
        display.showClosed(key, refund);
        return ClientResults.toResult(key, refund, requests.rejection(), deskUrl);
    }

    private void sleepUntilDueOrWoken(RefundKey key, RefundStatus refund, @Nullable String deskUrl) {
        Duration wait = cancellation.limitWait(Objects.requireNonNullElse(refund.dueIn(), RECHECK_INTERVAL));
        if (!woken && !wait.isZero()) {
            String summary = display.showWait(key, refund, deskUrl, cancellation.isRequested());
            Timers.sleepUnless(() -> woken, wait, summary);
        }
    }

    private void continueAsNewIfHistoryIsLong(Object nextInput) {
        if (Workflow.getInfo().isContinueAsNewSuggested()) {
            Workflow.await(Workflow::isEveryHandlerFinished);
            // A new run would lose the pending cancellation request.
            if (!cancellation.isRequested()) {
                Workflow.continueAsNew(nextInput);
            }
        }
    }

    @Override
    public AcceptResult accept(Input input) {
        AcceptResult result = requests.acceptUpdate(input);
        // A request that waits for the provider gains nothing from asking again right after the update has.
        if (isStored || !RejectionCode.PROVIDER_UNAVAILABLE.word().equals(result.code())) {
            wake();
        }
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

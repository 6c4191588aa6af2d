package dev.refundfence.workflow;

import dev.refundfence.core.RefundKey;
import dev.refundfence.refund.RefundState;
import dev.refundfence.workflow.contract.RefundActivities.CancelResult;
import io.temporal.failure.CanceledFailure;
import io.temporal.workflow.CancellationScope;
import io.temporal.workflow.CompletablePromise;
import io.temporal.workflow.Promise;
import io.temporal.workflow.Workflow;
import java.time.Duration;
import java.util.function.Supplier;

/** Cancels the refund when its workflow is cancelled, for example with "Request Cancellation" in Temporal's UI. */
final class CancellationHandler {
    // Retry slowly, because each retry adds events to the history, and a cancelled run cannot continue-as-new.
    private static final Duration RETRY_INTERVAL = Duration.ofMinutes(5);

    private final Promise<String> request = CancellationScope.current().getCancellationRequest();

    /** Creates a handler that runs {@code onRequest} when cancellation is requested. */
    CancellationHandler(Runnable onRequest) {
        var unused = request.thenApply(reason -> {
            onRequest.run();
            return reason;
        });
    }

    /**
     * Runs {@code steps} in a scope that cancellation does not interrupt. A send in progress may pay the customer, so its result must still
     * be written.
     */
    <T> T runUninterrupted(Supplier<T> steps) {
        CompletablePromise<T> result = Workflow.newPromise();
        Workflow.newDetachedCancellationScope(() -> result.complete(steps.get()))
                .run();
        return result.get();
    }

    boolean isRequested() {
        return request.isCompleted();
    }

    /**
     * Cancels the refund if the workflow was cancelled. If it is too late to cancel, this method replaces the run and does not return. If
     * the refund cannot be cancelled yet, for example in recovery mode, the next call tries again.
     */
    void cancelRefundIfRequested(RefundKey key) {
        if (isRequested() && ActivityStubs.databaseSteps().cancel(key) == CancelResult.TOO_LATE) {
            replaceRun(key);
        }
    }

    /**
     * Like {@link #cancelRefundIfRequested}, for a request that is not stored yet. It leaves a tombstone, so that no retry of the request is
     * paid, and only then ends the run as Canceled. Returns only if nothing was cancelled.
     */
    void cancelRequestIfRequested(RefundKey key) {
        if (!isRequested()) {
            return;
        }
        switch (ActivityStubs.databaseSteps().cancelRequest(key)) {
            case CANCELLED -> {
                Workflow.await(Workflow::isEveryHandlerFinished);
                throw new CanceledFailure("The request was cancelled, and nothing was paid");
            }
            case TOO_LATE -> replaceRun(key);
            case TRY_LATER -> {}
        }
    }

    /** Cancels the refund if an earlier run was cancelled, and then terminated before it could cancel the refund. */
    void applyCancelOfTerminatedRun(RefundKey key) {
        if (Changes.APPLY_DISCARDED_CANCEL.appliesToThisRun()) {
            ActivityStubs.databaseSteps().applyDiscardedCancel(key);
        }
    }

    /**
     * Caps a sleep while a cancellation is pending. The workflow must poll, because no signal arrives when cancelling becomes possible
     * again, for example after recovery mode.
     */
    Duration limitWait(Duration wait) {
        return isRequested() && wait.compareTo(RETRY_INTERVAL) > 0 ? RETRY_INTERVAL : wait;
    }

    /**
     * Call this method before the run completes. If the workflow was cancelled but the refund reached a different final state, this method
     * replaces the run and does not return.
     */
    void replaceRunIfCancelCameTooLate(RefundKey key, RefundState finalState) {
        if (isRequested() && finalState != RefundState.CANCELLED) {
            replaceRun(key);
        }
    }

    /**
     * Terminates this run and starts a new one. After a cancellation request, the Java SDK closes a run as Canceled regardless of its
     * result (checked up to 1.42). Without a new run, the caller would see a paid refund as cancelled.
     */
    private static void replaceRun(RefundKey key) {
        Workflow.await(Workflow::isEveryHandlerFinished);
        ActivityStubs.replaceRunStep().replaceRun(key);
    }
}

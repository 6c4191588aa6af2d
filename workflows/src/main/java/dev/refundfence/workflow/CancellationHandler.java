package dev.refundfence.workflow;

import dev.refundfence.core.RefundKey;
import dev.refundfence.refund.RefundState;
import dev.refundfence.workflow.contract.RefundActivities.CancelResult;
import io.temporal.workflow.CancellationScope;
import io.temporal.workflow.CompletablePromise;
import io.temporal.workflow.Promise;
import io.temporal.workflow.Workflow;
import java.time.Duration;
import java.util.function.Supplier;

/** Turns a cancellation of the workflow, such as the UI's "Request Cancellation", into a cancellation of its refund. */
final class CancellationHandler {
    // Not shorter, because each try adds to the history, and a cancelled run cannot continue as new.
    private static final Duration RETRY_INTERVAL = Duration.ofMinutes(5);

    private final Promise<String> request = CancellationScope.current().getCancellationRequest();

    /** {@code onRequest} runs when the cancellation is requested. */
    CancellationHandler(Runnable onRequest) {
        var unused = request.thenApply(reason -> {
            onRequest.run();
            return reason;
        });
    }

    /**
     * Runs {@code steps} so that a cancellation does not interrupt them. A send that is under way may pay the customer, so its result must
     * still be written.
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

    /** Does not return if it is too late to cancel. If that cannot be decided yet, the next call tries again. */
    void cancelRefundIfRequested(RefundKey key) {
        if (isRequested() && ActivityStubs.databaseSteps().cancel(key) == CancelResult.TOO_LATE) {
            replaceRun(key);
        }
    }

    /** Shortens a wait while a cancellation is undecided. No signal comes when it can be decided, such as after recovery mode. */
    Duration limitWait(Duration wait) {
        return isRequested() && wait.compareTo(RETRY_INTERVAL) > 0 ? RETRY_INTERVAL : wait;
    }

    /** Call this before the run ends. Does not return if a cancellation was requested, but the refund has ended in another way. */
    void replaceRunIfCancelCameTooLate(RefundKey key, RefundState finalState) {
        if (isRequested() && finalState != RefundState.CANCELLED) {
            replaceRun(key);
        }
    }

    /**
     * Terminates this run and starts a new one. Once a cancellation is requested, the Java SDK closes a run as Canceled whatever it
     * returns, so the caller would take a paid refund for a cancelled one.
     */
    private static void replaceRun(RefundKey key) {
        Workflow.await(Workflow::isEveryHandlerFinished);
        ActivityStubs.replaceRunStep().replaceRun(key);
    }
}

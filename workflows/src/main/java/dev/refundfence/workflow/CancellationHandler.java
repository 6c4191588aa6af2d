package dev.refundfence.workflow;

import dev.refundfence.core.RefundKey;
import io.temporal.workflow.CancellationScope;
import io.temporal.workflow.CompletablePromise;
import io.temporal.workflow.Promise;
import io.temporal.workflow.Workflow;
import java.util.function.Supplier;

/** Turns a cancellation of the workflow, such as the UI's "Request Cancellation", into a cancellation of its refund. */
final class CancellationHandler {
    private final Promise<String> request = CancellationScope.current().getCancellationRequest();
    private boolean refundCancelled;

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

    /** Does not return if it is too late to cancel. */
    void cancelRefundIfRequested(RefundKey key) {
        if (!isPending()) {
            return;
        }
        switch (ActivityStubs.databaseSteps().cancel(key)) {
            case CANCELLED -> refundCancelled = true;
            case TRY_LATER -> {}
            case TOO_LATE -> {
                // Once a cancellation is requested, the Java SDK closes the run as Canceled, whatever it returns. The
                // caller would take a paid refund for a cancelled one, so a new run takes over.
                Workflow.await(Workflow::isEveryHandlerFinished);
                ActivityStubs.replaceRunStep().replaceRun(key);
            }
        }
    }

    boolean isRequested() {
        return request.isCompleted();
    }

    /** Whether a cancellation was requested, and the refund is not cancelled yet. */
    boolean isPending() {
        return isRequested() && !refundCancelled;
    }
}

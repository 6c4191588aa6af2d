package dev.refundfence.workflow.parent;

import dev.refundfence.client.NewRefund;
import dev.refundfence.client.RefundClient;
import dev.refundfence.workflow.parent.RefundStepActivities.Requested;
import io.temporal.activity.ActivityOptions;
import io.temporal.common.RetryOptions;
import io.temporal.failure.ActivityFailure;
import io.temporal.failure.CanceledFailure;
import io.temporal.workflow.CompletablePromise;
import io.temporal.workflow.Workflow;
import java.time.Duration;
import java.util.function.Supplier;

/**
 * Refunds a customer from your own workflow, in any namespace (docs/how-to/start-a-workflow.md).
 *
 * <pre>{@code
 * // Where you set up the workflow's worker:
 * worker.registerActivitiesImplementations(RefundStep.activities(refundClient));
 *
 * // In the workflow:
 * RefundStepOutcome outcome = RefundStep.run(new NewRefund("RMA-5", "order-1001", amount), OnCancel.CANCEL_REFUND);
 * }</pre>
 *
 * <p>One activity requests the refund, and another one waits for the outcome. Both wait by being retried, which adds no events to the
 * workflow's history and occupies no worker. Temporal's UI shows the reason for a wait as the pending activity's last failure.
 */
public final class RefundStep {

    /** What happens when the workflow, or the cancellation scope around {@link #run}, is cancelled. */
    public enum OnCancel {
        /** Cancels the refund. If it is too late for that, the step waits for the refund and returns its real outcome. */
        CANCEL_REFUND,
        /** Ignores the cancellation. The step waits for the refund, and returns its outcome. */
        FINISH_REFUND,
        /** Lets the refund continue without the workflow. Once the refund is stored, the step throws {@link CanceledFailure}. */
        STOP_WAITING
    }

    // Longer than the default timeout of each RefundClient. An attempt that times out is retried.
    private static final Duration ATTEMPT_TIMEOUT = Duration.ofMinutes(2);

    private static final Duration MAX_POLL_INTERVAL = Duration.ofMinutes(5);

    // After an outage, a cancel races with the send.
    private static final Duration MAX_CANCEL_INTERVAL = Duration.ofSeconds(5);

    private RefundStep() {}

    /** Returns the step's activities. Register them on each worker that runs a workflow with this step. */
    public static RefundStepActivities activities(RefundClient client) {
        return new RefundStepActivitiesImpl(client);
    }

    /**
     * Requests the refund and waits for its outcome, which can take weeks. Call this method from workflow code.
     *
     * <p>The step waits through every outage, and while the request is {@linkplain dev.refundfence.client.Acceptance.Deferred deferred}.
     * Once the acceptance is in the workflow's history, the step never sends the request again, because a database restore may have lost a
     * cancellation.
     *
     * <p>After a cancellation, the calling scope stays cancelled. Run the steps that report the outcome in a
     * {@linkplain Workflow#newDetachedCancellationScope detached scope}.
     *
     * @throws CanceledFailure only with {@link OnCancel#STOP_WAITING}
     */
    public static RefundStepOutcome run(NewRefund refund, OnCancel onCancel) {
        RefundStepOutcome notStored = request(refund, onCancel).notStored();
        return notStored != null ? notStored : awaitOutcome(refund.key(), onCancel);
    }

    private static Requested request(NewRefund refund, OnCancel onCancel) {
        Supplier<Requested> request =
                () -> stub("Request " + refund, MAX_POLL_INTERVAL).request(refund);
        if (onCancel != OnCancel.CANCEL_REFUND) {
            return uninterrupted(request);
        }
        return unlessCancelled(
                request, () -> stub("Withdraw " + refund, MAX_CANCEL_INTERVAL).withdraw(refund));
    }

    private static RefundStepOutcome awaitOutcome(String key, OnCancel onCancel) {
        Supplier<RefundStepOutcome> await =
                () -> stub("Wait for refund " + key, MAX_POLL_INTERVAL).awaitOutcome(key);
        return switch (onCancel) {
            case FINISH_REFUND -> uninterrupted(await);
            case STOP_WAITING ->
                unlessCancelled(await, () -> {
                    throw new CanceledFailure("stopped waiting for refund " + key + ", which may still be paid");
                });
            case CANCEL_REFUND ->
                unlessCancelled(await, () -> {
                    stub("Cancel refund " + key, MAX_CANCEL_INTERVAL).cancel(key);
                    return await.get();
                });
        };
    }

    /** Returns the result of {@code activity}. If the calling scope is or gets cancelled, returns the result of {@code instead}. */
    private static <T> T unlessCancelled(Supplier<T> activity, Supplier<T> instead) {
        try {
            return activity.get();
        } catch (CanceledFailure | ActivityFailure failure) {
            if (failure instanceof CanceledFailure || failure.getCause() instanceof CanceledFailure) {
                return uninterrupted(instead);
            }
            throw failure;
        }
    }

    private static <T> T uninterrupted(Supplier<T> steps) {
        CompletablePromise<T> result = Workflow.newPromise();
        Workflow.newDetachedCancellationScope(() -> result.complete(steps.get()))
                .run();
        return result.get();
    }

    private static RefundStepActivities stub(String summary, Duration maxInterval) {
        return Workflow.newActivityStub(
                RefundStepActivities.class,
                ActivityOptions.newBuilder()
                        .setSummary(summary)
                        .setStartToCloseTimeout(ATTEMPT_TIMEOUT)
                        // Each pause is about a quarter of the time waited so far.
                        .setRetryOptions(RetryOptions.newBuilder()
                                .setInitialInterval(Duration.ofSeconds(1))
                                .setBackoffCoefficient(1.25)
                                .setMaximumInterval(maxInterval)
                                .build())
                        .build());
    }
}

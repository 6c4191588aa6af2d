package dev.refundfence.workflow;

import dev.refundfence.refund.OperatorText;
import dev.refundfence.workflow.contract.RefundActivities;
import io.temporal.activity.ActivityOptions;
import io.temporal.activity.LocalActivityOptions;
import io.temporal.common.RetryOptions;
import io.temporal.workflow.Workflow;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

/** The timeouts and retry policies of the workflow's activities. */
final class ActivityStubs {
    // Longer than a wait for a row lock plus a reconnect.
    private static final Duration DATABASE_TIMEOUT = Duration.ofSeconds(10);

    // Accepting a request may read its payment at the provider, in several calls that each have their own timeout.
    // With a shorter limit, the step would be repeated for as long as the provider is slow.
    private static final Duration ACCEPT_TIMEOUT = Duration.ofMinutes(5);

    private static final Duration MIN_CALL_TIMEOUT = Duration.ofSeconds(1);

    // A longer wait between retries becomes a durable timer, which does not occupy a worker.
    private static final Duration LOCAL_RETRY_THRESHOLD = Duration.ofMillis(500);

    private static final RetryOptions RETRY_FOREVER = RetryOptions.newBuilder()
            .setInitialInterval(Duration.ofMillis(200))
            .setMaximumInterval(Duration.ofSeconds(30))
            // Without a maximum of attempts or an overall time limit, the SDK does not retry a local activity at all.
            .setMaximumAttempts(Integer.MAX_VALUE)
            .build();

    private ActivityStubs() {}

    /**
     * For {@code send} and {@code reconcile}: regular activities without retries. They time out with the claim's {@code lease}, which is
     * longer than any provider call.
     */
    static RefundActivities providerCall(String summary, Duration lease) {
        return Workflow.newActivityStub(
                RefundActivities.class,
                ActivityOptions.newBuilder()
                        .setScheduleToCloseTimeout(Collections.max(List.of(lease, MIN_CALL_TIMEOUT)))
                        .setRetryOptions(
                                RetryOptions.newBuilder().setMaximumAttempts(1).build())
                        .setSummary(OperatorText.oneLine(summary))
                        .build());
    }

    /** For steps that are one short transaction: local activities, retried until the database responds. */
    static RefundActivities databaseSteps() {
        return Workflow.newLocalActivityStub(
                RefundActivities.class, localOptions(DATABASE_TIMEOUT).build());
    }

    /** Like {@link #databaseSteps}, with time to read the payment at the provider. */
    static RefundActivities acceptStep() {
        return Workflow.newLocalActivityStub(
                RefundActivities.class,
                localOptions(ACCEPT_TIMEOUT)
                        // The history has the request already, as the input of the run or of its update.
                        .setDoNotIncludeArgumentsIntoMarker(true)
                        .build());
    }

    /** A regular activity, so that the steps before it are in the history when it terminates the run. */
    static RefundActivities replaceRunStep() {
        return Workflow.newActivityStub(
                RefundActivities.class,
                ActivityOptions.newBuilder()
                        .setStartToCloseTimeout(DATABASE_TIMEOUT)
                        .setSummary("Too late to cancel")
                        .build());
    }

    private static LocalActivityOptions.Builder localOptions(Duration timeout) {
        return LocalActivityOptions.newBuilder()
                .setStartToCloseTimeout(timeout)
                .setRetryOptions(RETRY_FOREVER)
                .setLocalRetryThreshold(LOCAL_RETRY_THRESHOLD);
    }
}

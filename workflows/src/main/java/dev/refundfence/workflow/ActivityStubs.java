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
    // Long enough to wait for a row lock and reconnect to the database.
    private static final Duration DATABASE_TIMEOUT = Duration.ofSeconds(10);

    // Accepting a request may read the payment from the provider, which takes several calls with their own timeouts.
    // With a shorter limit, the activity would keep timing out for as long as the provider is slow.
    private static final Duration ACCEPT_TIMEOUT = Duration.ofMinutes(5);

    private static final Duration MIN_CALL_TIMEOUT = Duration.ofSeconds(1);

    // A worker that is silent for this long counts as dead. If it is not, its response is still stored.
    private static final Duration HEARTBEAT_TIMEOUT = Duration.ofSeconds(15);
    // A longer delay between retries uses a durable timer, which does not occupy a worker.
    private static final Duration LOCAL_RETRY_THRESHOLD = Duration.ofMillis(500);

    private static final RetryOptions RETRY_FOREVER = RetryOptions.newBuilder()
            .setInitialInterval(Duration.ofMillis(200))
            .setMaximumInterval(Duration.ofSeconds(30))
            // The SDK retries a local activity only if it has a maximum number of attempts or an overall timeout.
            .setMaximumAttempts(Integer.MAX_VALUE)
            .build();

    private ActivityStubs() {}

    /**
     * Returns the stub for {@code send} and {@code reconcile}, which are regular activities without retries. They time out when the claim's
     * {@code lease} expires, or sooner if their worker's heartbeats stop. The lease is longer than any provider call.
     */
    static RefundActivities providerCall(String summary, Duration lease) {
        return Workflow.newActivityStub(
                RefundActivities.class,
                ActivityOptions.newBuilder()
                        .setScheduleToCloseTimeout(Collections.max(List.of(lease, MIN_CALL_TIMEOUT)))
                        .setHeartbeatTimeout(HEARTBEAT_TIMEOUT)
                        .setRetryOptions(
                                RetryOptions.newBuilder().setMaximumAttempts(1).build())
                        .setSummary(OperatorText.oneLine(summary))
                        .build());
    }

    /** Returns the stub for steps that run one short transaction. These are local activities, retried until the database responds. */
    static RefundActivities databaseSteps() {
        return Workflow.newLocalActivityStub(
                RefundActivities.class, localOptions(DATABASE_TIMEOUT).build());
    }

    /** Returns the stub for steps that take a request. They have a longer timeout, for reading the payment from the provider. */
    static RefundActivities acceptStep() {
        return Workflow.newLocalActivityStub(
                RefundActivities.class,
                localOptions(ACCEPT_TIMEOUT)
                        // The history already contains the request, as the input of the workflow or the update.
                        .setDoNotIncludeArgumentsIntoMarker(true)
                        .build());
    }

    /**
     * Returns the stub for {@code replaceRun}. It is a regular activity, so that the earlier steps are saved in the history before it
     * terminates the run.
     */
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

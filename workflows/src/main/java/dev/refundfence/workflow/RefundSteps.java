package dev.refundfence.workflow;

import dev.refundfence.refund.CallReport;
import dev.refundfence.refund.OperatorText;
import dev.refundfence.workflow.contract.RefundActivities;
import dev.refundfence.workflow.contract.RefundActivities.CallLimits;
import io.temporal.activity.ActivityOptions;
import io.temporal.activity.LocalActivityOptions;
import io.temporal.common.RetryOptions;
import io.temporal.failure.ActivityFailure;
import io.temporal.workflow.Workflow;
import java.time.Duration;
import java.util.function.Function;

/** Creates the activity stubs of the workflows, with their time-outs. {@code summary} is the label in Temporal's UI. */
final class RefundSteps {
    // A database step's time-out: longer than a wait for a row lock plus a reconnect.
    private static final Duration DATABASE_STEP_TIMEOUT = Duration.ofSeconds(10);

    /**
     * The time-out of a step that may read a payment at its provider, in several requests that each have their own
     * time-out. With a shorter one, the step would be repeated for as long as the provider is slow, and could store a
     * refund after its caller was told that there is none.
     */
    static final Duration PAYMENT_READ_TIMEOUT = Duration.ofMinutes(5);
    // A longer wait between retries becomes a durable timer, which does not occupy a worker.
    private static final Duration LOCAL_RETRY_THRESHOLD = Duration.ofMillis(500);
    private static final RetryOptions RETRY_FOREVER = RetryOptions.newBuilder()
            .setInitialInterval(Duration.ofMillis(200))
            .setMaximumInterval(Duration.ofSeconds(30))
            // Without a maximum of attempts or an overall time limit, the SDK does not retry a local activity at all.
            .setMaximumAttempts(Integer.MAX_VALUE)
            .build();
    private static final RetryOptions NO_RETRY =
            RetryOptions.newBuilder().setMaximumAttempts(1).build();

    private RefundSteps() {}

    /** A local activity for a database step, retried without limit. */
    static RefundActivities localStep(String summary) {
        return Workflow.newLocalActivityStub(RefundActivities.class, localStepOptions(summary));
    }

    /** Like {@link #localStep}, with {@link #PAYMENT_READ_TIMEOUT}. A dead worker is noticed sooner, by the workflow task's time-out. */
    static RefundActivities acceptStep(String summary) {
        return Workflow.newLocalActivityStub(
                RefundActivities.class,
                localOptions(summary, PAYMENT_READ_TIMEOUT, RETRY_FOREVER).toBuilder()
                        // The request may hold the caller's reason and metadata in plain text.
                        .setDoNotIncludeArgumentsIntoMarker(true)
                        .build());
    }

    static LocalActivityOptions localStepOptions(String summary) {
        return localOptions(summary, DATABASE_STEP_TIMEOUT, RETRY_FOREVER);
    }

    /** Like {@link #localStep}, but a regular activity, so that the current workflow task ends before it runs. */
    static RefundActivities nonLocalStep(String summary) {
        return Workflow.newActivityStub(
                RefundActivities.class, nonLocalStepOptions(summary).build());
    }

    /**
     * Runs a provider call (a send or a look-up) once, without retry. If the activity fails, the next step finds out from the database how
     * far it got. {@code lease}: how long the worker's claim on the refund lasts.
     */
    static CallReport callProviderOnce(String summary, Duration lease, Function<RefundActivities, CallReport> call) {
        try {
            return call.apply(Workflow.newLocalActivityStub(
                    RefundActivities.class, localOptions(summary, CallLimits.startToClose(lease), NO_RETRY)));
        } catch (ActivityFailure failed) {
            return new CallReport(CallReport.Verdict.RESCHEDULE, "unknown: the call broke off");
        }
    }

    static ActivityOptions.Builder nonLocalStepOptions(String summary) {
        return ActivityOptions.newBuilder()
                .setStartToCloseTimeout(DATABASE_STEP_TIMEOUT)
                .setRetryOptions(RETRY_FOREVER)
                .setSummary(OperatorText.oneLine(summary));
    }

    private static LocalActivityOptions localOptions(String summary, Duration limit, RetryOptions retries) {
        return LocalActivityOptions.newBuilder()
                .setStartToCloseTimeout(limit)
                .setRetryOptions(retries)
                .setLocalRetryThreshold(LOCAL_RETRY_THRESHOLD)
                .setSummary(OperatorText.oneLine(summary))
                .build();
    }
}

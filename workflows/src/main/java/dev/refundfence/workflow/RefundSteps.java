package dev.refundfence.workflow;

import dev.refundfence.refund.CallReport;
import dev.refundfence.refund.OperatorText;
import dev.refundfence.refund.RefundStatus;
import dev.refundfence.refund.Scope;
import dev.refundfence.workflow.contract.CallLimits;
import dev.refundfence.workflow.contract.GateActivity;
import dev.refundfence.workflow.contract.RefundActivities;
import dev.refundfence.workflow.contract.TaskQueues;
import io.temporal.activity.ActivityOptions;
import io.temporal.activity.LocalActivityOptions;
import io.temporal.common.RetryOptions;
import io.temporal.failure.ActivityFailure;
import io.temporal.workflow.CancellationScope;
import io.temporal.workflow.CompletablePromise;
import io.temporal.workflow.TimerOptions;
import io.temporal.workflow.Workflow;
import java.time.Duration;
import java.util.function.Function;
import java.util.function.Supplier;

/** How the workflow runs its steps. {@code summary} is what Temporal's UI shows beside one. */
final class RefundSteps {
    // Longer than a lock wait and a reconnect.
    private static final Duration STEP = Duration.ofSeconds(10);
    // A longer wait between two tries is a durable timer, which holds no worker.
    private static final Duration LONGEST_LOCAL_WAIT = Duration.ofMillis(500);
    private static final RetryOptions UNTIL_THE_DATABASE_IS_BACK = RetryOptions.newBuilder()
            .setInitialInterval(Duration.ofMillis(200))
            .setMaximumInterval(Duration.ofSeconds(30))
            // With neither this nor an overall time limit, the SDK does not retry a local activity at all.
            .setMaximumAttempts(Integer.MAX_VALUE)
            .build();
    private static final RetryOptions ONCE =
            RetryOptions.newBuilder().setMaximumAttempts(1).build();

    private RefundSteps() {}

    /** For the database's steps, which are retried without a limit. */
    static RefundActivities step(String summary) {
        return local(summary, STEP, UNTIL_THE_DATABASE_IS_BACK);
    }

    /** As {@link #step}, but handed out by the server, so that the workflow task ends first. */
    static RefundActivities ordinary(String summary) {
        return Workflow.newActivityStub(RefundActivities.class, options(summary).build());
    }

    /** The claim's one call, never retried. If it breaks off, the write finds in the database how far it came. */
    static CallReport call(String summary, Function<RefundActivities, CallReport> call) {
        try {
            return call.apply(local(summary, CallLimits.START_TO_CLOSE, ONCE));
        } catch (ActivityFailure brokeOff) {
            return new CallReport(CallReport.Verdict.RESCHEDULE, "unknown: the call broke off");
        }
    }

    /** Waiting there costs nothing. */
    static GateActivity gate(RefundStatus refund, Scope scope) {
        ActivityOptions gate = options("claim at " + refund.provider() + "'s gate")
                .setTaskQueue(TaskQueues.gate(refund.provider()))
                // Eager dispatch would go around the queue's rate.
                .setDisableEagerExecution(true)
                .setPriority(GatePriority.of(refund, scope.value()))
                .build();
        return Workflow.newActivityStub(GateActivity.class, gate);
    }

    /** For an ordinary activity. */
    static ActivityOptions.Builder options(String summary) {
        return ActivityOptions.newBuilder()
                .setStartToCloseTimeout(STEP)
                .setRetryOptions(UNTIL_THE_DATABASE_IS_BACK)
                .setSummary(OperatorText.line(summary));
    }

    private static RefundActivities local(String summary, Duration limit, RetryOptions retries) {
        return Workflow.newLocalActivityStub(
                RefundActivities.class,
                LocalActivityOptions.newBuilder()
                        .setStartToCloseTimeout(limit)
                        .setRetryOptions(retries)
                        .setLocalRetryThreshold(LONGEST_LOCAL_WAIT)
                        .setSummary(OperatorText.line(summary))
                        .build());
    }

    /** {@code Workflow.await} with a timer that says in the UI what it is for. */
    static void await(Duration atMost, String summary, Supplier<Boolean> condition) {
        CompletablePromise<Boolean> over = Workflow.newPromise();
        CancellationScope timer = Workflow.newCancellationScope(() -> {
            TimerOptions options = TimerOptions.newBuilder()
                    .setSummary(OperatorText.line(summary))
                    .build();
            over.completeFrom(Workflow.newTimer(atMost, options).handle((nothing, cancelled) -> true));
        });
        timer.run();
        Workflow.await(() -> condition.get() || over.isCompleted());
        timer.cancel();
    }
}

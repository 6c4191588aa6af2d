package dev.refundfence.workflow;

import dev.refundfence.core.Scope;
import dev.refundfence.refund.CallReport;
import dev.refundfence.refund.OperatorText;
import dev.refundfence.refund.RefundState;
import dev.refundfence.refund.RefundStatus;
import dev.refundfence.workflow.contract.RefundActivities;
import dev.refundfence.workflow.contract.RefundActivities.CallLimits;
import dev.refundfence.workflow.contract.RefundActivities.GateActivity;
import dev.refundfence.workflow.contract.TaskQueues;
import io.temporal.activity.ActivityOptions;
import io.temporal.activity.LocalActivityOptions;
import io.temporal.common.Priority;
import io.temporal.common.RetryOptions;
import io.temporal.failure.ActivityFailure;
import io.temporal.workflow.CancellationScope;
import io.temporal.workflow.CompletablePromise;
import io.temporal.workflow.TimerOptions;
import io.temporal.workflow.Workflow;
import java.time.Duration;
import java.util.function.Function;
import java.util.function.Supplier;

/** The activity options and timers of the workflow. {@code summary} is the label in Temporal's UI. */
final class RefundSteps {
    // Longer than a lock wait and a reconnect.
    private static final Duration STEP_TIMEOUT = Duration.ofSeconds(10);
    // A longer wait between retries becomes a durable timer, which does not occupy a worker.
    private static final Duration LONGEST_LOCAL_WAIT = Duration.ofMillis(500);
    private static final RetryOptions RETRY_FOREVER = RetryOptions.newBuilder()
            .setInitialInterval(Duration.ofMillis(200))
            .setMaximumInterval(Duration.ofSeconds(30))
            // With neither this nor an overall time limit, the SDK does not retry a local activity at all.
            .setMaximumAttempts(Integer.MAX_VALUE)
            .build();
    private static final RetryOptions ONCE =
            RetryOptions.newBuilder().setMaximumAttempts(1).build();

    private RefundSteps() {}

    /** A local activity for a database step, retried without limit. */
    static RefundActivities step(String summary) {
        return Workflow.newLocalActivityStub(RefundActivities.class, stepOptions(summary));
    }

    static LocalActivityOptions stepOptions(String summary) {
        return local(summary, STEP_TIMEOUT, RETRY_FOREVER);
    }

    /** Like {@link #step}, but dispatched by the server, so that the workflow task ends first. */
    static RefundActivities ordinary(String summary) {
        return Workflow.newActivityStub(RefundActivities.class, options(summary).build());
    }

    /** The claim's one call, never retried. If the activity fails, the write reads from the database how far it got. */
    static CallReport call(String summary, Duration lease, Function<RefundActivities, CallReport> call) {
        try {
            return call.apply(Workflow.newLocalActivityStub(
                    RefundActivities.class, local(summary, CallLimits.startToClose(lease), ONCE)));
        } catch (ActivityFailure failed) {
            return new CallReport(CallReport.Verdict.RESCHEDULE, "unknown: the call broke off");
        }
    }

    /** The claim activity on the provider's gate. Waiting there does not occupy a worker. */
    static GateActivity gate(RefundStatus refund, Scope scope) {
        ActivityOptions gate = options("claim at " + refund.provider() + "'s gate")
                .setTaskQueue(TaskQueues.gate(refund.provider()))
                // Eager dispatch would bypass the queue's rate limit.
                .setDisableEagerExecution(true)
                .setPriority(GatePriority.of(refund, scope.value()))
                .build();
        return Workflow.newActivityStub(GateActivity.class, gate);
    }

    /** For an ordinary activity. */
    static ActivityOptions.Builder options(String summary) {
        return ActivityOptions.newBuilder()
                .setStartToCloseTimeout(STEP_TIMEOUT)
                .setRetryOptions(RETRY_FOREVER)
                .setSummary(OperatorText.line(summary));
    }

    private static LocalActivityOptions local(String summary, Duration limit, RetryOptions retries) {
        return LocalActivityOptions.newBuilder()
                .setStartToCloseTimeout(limit)
                .setRetryOptions(retries)
                .setLocalRetryThreshold(LONGEST_LOCAL_WAIT)
                .setSummary(OperatorText.line(summary))
                .build();
    }

    /** {@code Workflow.await} with a timer that has a label in the UI. */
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

    /** The order in which refunds pass a provider's gate. It affects only waiting time. */
    static final class GatePriority {

        /** A holder was lost and may have made a call, so its look-up goes first. */
        private static final int LOST_HOLDER = 1;

        /** Claimed before, so older than a new refund. */
        private static final int BEGUN = 2;

        /**
         * New refunds, and those pending at the provider. Pending refunds are polled for days: with a higher priority, a few thousand
         * of them would use the whole rate limit and block all sends.
         */
        private static final int NEW_OR_PENDING = 3;

        private GatePriority() {}

        /** The scope is the fairness key, so that one caller's backlog does not starve another. */
        static Priority of(RefundStatus status, String scope) {
            return Priority.newBuilder()
                    .setPriorityKey(key(status))
                    .setFairnessKey(scope)
                    .build();
        }

        private static int key(RefundStatus status) {
            if (status.attempt().number() == 0) {
                return NEW_OR_PENDING;
            }
            if (status.state() == RefundState.RUNNING) {
                return LOST_HOLDER;
            }
            return status.providerRefundId() == null ? BEGUN : NEW_OR_PENDING;
        }
    }
}

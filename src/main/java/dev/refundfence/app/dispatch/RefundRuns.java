package dev.refundfence.app.dispatch;

import dev.refundfence.activity.DiscardedCancels;
import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.dispatch.Admissions;
import dev.refundfence.engine.dispatch.Admissions.AdmittedRefund;
import dev.refundfence.refund.ValidRefundRequest;
import dev.refundfence.workflow.contract.RefundStarts;
import dev.refundfence.workflow.contract.TaskQueues;
import dev.refundfence.workflow.contract.WorkflowIds;
import io.temporal.api.enums.v1.PendingWorkflowTaskState;
import io.temporal.api.enums.v1.WorkflowExecutionStatus;
import io.temporal.api.workflow.v1.PendingActivityInfo;
import io.temporal.api.workflow.v1.PendingWorkflowTaskInfo;
import io.temporal.api.workflowservice.v1.ResetStickyTaskQueueRequest;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowExecutionDescription;
import io.temporal.client.WorkflowNotFoundException;
import io.temporal.client.WorkflowTargetOptions;
import java.time.Duration;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gets a workflow run to claim an admitted refund: wakes the run, starts a missing one, and replaces one that is stuck. A replacement is
 * the last resort, because whoever waits for the old run gets a failure instead of the result. Thread-safe.
 */
record RefundRuns(WorkflowClient client, Admissions admissions, DiscardedCancels discardedCancels) {

    private static final Logger LOG = LoggerFactory.getLogger(RefundRuns.class);

    // How long a busy worker may need to claim a refund once it has the workflow task.
    private static final Duration TIME_TO_CLAIM = Duration.ofSeconds(4);

    // A task gets its second attempt after any outage of Temporal or crash of a worker.
    private static final int ATTEMPT_OF_FAILING_TASK = 3;

    /** Blocks for a few seconds if the run may be stuck. */
    void handOver(AdmittedRefund refund) {
        WorkflowExecutionDescription run =
                refund.previousAdmissionExpired() ? findOpenRun(refund.request().key()) : null;
        if (run == null) {
            startOrWake(refund.request(), refund.attempt() == 0);
        } else if (isOwnRun(refund.request().key(), run)) {
            wakeAgainOrReplace(refund, run);
        } else {
            replaceIfUnclaimed(refund, run);
        }
    }

    /** @param isProbablyNew whether to try an eager start first, which is faster unless the refund already has a run */
    void startOrWake(ValidRefundRequest refund, boolean isProbablyNew) {
        boolean isDone = (isProbablyNew && RefundStarts.startFirstRunEagerly(client, refund))
                || RefundStarts.wakeOrStartFirstRun(client, refund);
        if (!isDone) {
            startNextRun(refund);
        }
    }

    private void startNextRun(ValidRefundRequest refund) {
        discardedCancels.applyAndThen(refund.key(), () -> RefundStarts.wakeOrStart(client, refund));
    }

    // An expired admission proves nothing, because its signal may never have arrived. So does a single look at the run:
    // after an outage, Temporal needs a moment to notice which tasks have timed out.
    private void wakeAgainOrReplace(AdmittedRefund refund, WorkflowExecutionDescription run) {
        releaseFromItsWorker(run);
        startOrWake(refund.request(), false);
        if (!isBlocked(run, run)) {
            return;
        }
        try {
            Thread.sleep(TIME_TO_CLAIM);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return;
        }
        WorkflowExecutionDescription later = findOpenRun(refund.request().key());
        if (later != null && later.getExecution().equals(run.getExecution()) && isBlocked(run, later)) {
            replaceIfUnclaimed(refund, later);
        }
    }

    // Temporal keeps giving a run's tasks to the same worker, even one that cannot reach the database or is not
    // configured for the refund's merchant account.
    private void releaseFromItsWorker(WorkflowExecutionDescription run) {
        var unused = client.getWorkflowServiceStubs()
                .blockingStub()
                .resetStickyTaskQueue(ResetStickyTaskQueueRequest.newBuilder()
                        .setNamespace(client.getOptions().getNamespace())
                        .setExecution(run.getExecution())
                        .build());
    }

    /**
     * Whether the run's workflow task keeps failing, a worker has held it all the time, or an activity has outlived the refund's claim, as
     * a paused one does. A run that sleeps, or waits for a worker in a backlog, is not blocked.
     */
    private static boolean isBlocked(WorkflowExecutionDescription first, WorkflowExecutionDescription second) {
        PendingWorkflowTaskInfo before = first.getRawDescription().getPendingWorkflowTask();
        PendingWorkflowTaskInfo after = second.getRawDescription().getPendingWorkflowTask();
        // A worker with a hanging local activity renews its task every 8 seconds. The original time stays the same.
        boolean isTaskHeld = isStarted(before)
                && isStarted(after)
                && before.getAttempt() == after.getAttempt()
                && before.getOriginalScheduledTime().equals(after.getOriginalScheduledTime());
        return isTaskHeld
                || after.getAttempt() >= ATTEMPT_OF_FAILING_TASK
                || pendingActivities(first).stream().anyMatch(pendingActivities(second)::contains);
    }

    private static boolean isStarted(PendingWorkflowTaskInfo task) {
        return task.getState() == PendingWorkflowTaskState.PENDING_WORKFLOW_TASK_STATE_STARTED;
    }

    private static Set<String> pendingActivities(WorkflowExecutionDescription run) {
        return run.getRawDescription().getPendingActivitiesList().stream()
                .map(PendingActivityInfo::getActivityId)
                .collect(Collectors.toSet());
    }

    private @Nullable WorkflowExecutionDescription findOpenRun(RefundKey key) {
        try {
            WorkflowExecutionDescription run =
                    client.newUntypedWorkflowStub(WorkflowIds.forRefund(key)).describe();
            return run.getStatus() == WorkflowExecutionStatus.WORKFLOW_EXECUTION_STATUS_RUNNING ? run : null;
        } catch (WorkflowNotFoundException none) {
            LOG.debug("refund {} has no workflow run", key, none);
            return null;
        }
    }

    // No worker polls another task queue. Temporal on MySQL may ignore case in workflow IDs, and return the run of Ab1
    // when asked for aB1. That result is a stale copy, which appears to wait for a worker forever.
    private static boolean isOwnRun(RefundKey key, WorkflowExecutionDescription run) {
        return run.getTaskQueue().equals(TaskQueues.REFUNDS)
                && run.getExecution().getWorkflowId().equals(WorkflowIds.forRefund(key));
    }

    private void replaceIfUnclaimed(AdmittedRefund refund, WorkflowExecutionDescription stuck) {
        // Check the database last: during an outage of Temporal, describe() blocks, and the run may claim its refund
        // meanwhile.
        if (!admissions.isUnclaimed(refund)) {
            return;
        }
        RefundKey key = refund.request().key();
        try {
            client.newUntypedWorkflowStub(WorkflowTargetOptions.newBuilder()
                            .setWorkflowExecution(stuck.getExecution())
                            .build())
                    .terminate(
                            "The refund continues in a new run with the same id, because this run did not claim it in time.");
            LOG.warn("the workflow run of refund {} did not claim the refund in time, and is being replaced", key);
            startNextRun(refund.request());
        } catch (WorkflowNotFoundException ended) {
            LOG.debug("the workflow run of refund {} has already closed", key, ended);
        }
    }
}

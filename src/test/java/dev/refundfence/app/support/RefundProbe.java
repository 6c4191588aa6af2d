package dev.refundfence.app.support;

import dev.refundfence.services.Waits;
import io.temporal.api.common.v1.WorkflowExecution;
import io.temporal.api.history.v1.HistoryEvent;
import io.temporal.api.history.v1.MarkerRecordedEventAttributes;
import io.temporal.api.workflow.v1.PendingActivityInfo;
import io.temporal.api.workflowservice.v1.PauseActivityRequest;
import io.temporal.api.workflowservice.v1.ResetWorkflowExecutionRequest;
import io.temporal.api.workflowservice.v1.UnpauseActivityRequest;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowNotFoundException;
import io.temporal.client.WorkflowStub;
import io.temporal.serviceclient.WorkflowServiceStubs;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.simple.JdbcClient;

/** Observes one caller's refunds across database outages, and removes their holders, runs and connections on request. */
public final class RefundProbe {

    private static final Duration UNTIL_REST = Duration.ofMinutes(3);
    /** How often to retry after a lock timeout of half a minute. */
    private static final int LOCK_RETRIES = 4;

    private final String caller;
    private final JdbcClient owner;
    private final JdbcClient application;
    private final WorkflowServiceStubs stubs;
    private final WorkflowClient workflows;

    /** Uses the shop's connection to Temporal, so it works until the shop is closed. */
    public RefundProbe(Shop shop) {
        caller = shop.caller;
        owner = TestSql.owner(shop.stack);
        application = shop.updates;
        workflows = shop.temporal;
        stubs = workflows.getWorkflowServiceStubs();
    }

    /**
     * A refund's state and history.
     *
     * @param takeovers how often it was taken over
     * @param late how many responses were stored after their claim had ended
     */
    public record Status(String state, int takeovers, int late) {

        boolean isAtRest() {
            return !state.equals("ready") && !state.equals("running");
        }
    }

    /** Empty if the refund is not stored or the database is down. */
    public Optional<Status> status(String operationKey) {
        try {
            return owner.sql("SELECT j.state, (SELECT COUNT(*) FROM refund_transitions t WHERE t.job_id = j.id"
                            + " AND t.cause = 'taken_over'), (SELECT COUNT(*) FROM refund_attempts a"
                            + " JOIN provider_observations o ON o.job_id = a.job_id AND o.attempt = a.attempt"
                            + " AND o.received_at > a.ended_at WHERE a.job_id = j.id)"
                            + " FROM refund_jobs j WHERE j.caller = ? AND j.operation_key = ?")
                    .params(caller, operationKey)
                    .query((row, n) -> new Status(row.getString(1), row.getInt(2), row.getInt(3)))
                    .optional();
        } catch (DataAccessException unavailable) {
            return Optional.empty();
        }
    }

    /** Waits until the refund is closed or in review and returns its status at that moment; a webhook may change it at once. */
    public Status awaitRest(String operationKey) {
        return Waits.await()
                .alias(operationKey + " comes to rest")
                .atMost(UNTIL_REST)
                .until(
                        () -> status(operationKey),
                        status -> status.map(Status::isAtRest).orElse(false))
                .orElseThrow();
    }

    /** Terminates the workflow and ends the lease, as after a long outage of its worker. Ignores a refund that is not stored. */
    public void loseHolder(String operationKey) {
        if (status(operationKey).isPresent()) {
            terminate(operationKey);
            endLease(operationKey, LOCK_RETRIES);
        }
    }

    /** A suspended process may hold the row's lock until the server drops its connection. */
    private void endLease(String operationKey, int tries) {
        try {
            owner.sql("UPDATE refund_jobs SET lease_until = UTC_TIMESTAMP(6), wake_at = NULL"
                            + " WHERE caller = ? AND operation_key = ?" + " AND state = 'running'")
                    .params(caller, operationKey)
                    .update();
        } catch (DataAccessException locked) {
            if (tries == 0) {
                throw locked;
            }
            endLease(operationKey, tries - 1);
        }
    }

    /** The refund's newest workflow run. */
    public WorkflowStub run(String operationKey) {
        return workflows.newUntypedWorkflowStub(workflowId(operationKey));
    }

    private String workflowId(String operationKey) {
        return "refund/" + caller + "/" + operationKey;
    }

    private void terminate(String operationKey) {
        try {
            run(operationKey).terminate("the test wants another holder");
        } catch (WorkflowNotFoundException ended) {
            // The run has already ended.
        }
    }

    /**
     * Like {@code temporal workflow reset}: ends the run and starts another from the workflow task that ran or scheduled {@code step}. Returns
     * false and does nothing if that task has not completed yet.
     */
    public boolean reset(String operationKey, String step) {
        String run = workflowId(operationKey);
        OptionalLong task = taskThatRan(step, run);
        task.ifPresent(id -> stubs.blockingStub()
                .resetWorkflowExecution(ResetWorkflowExecutionRequest.newBuilder()
                        .setNamespace(workflows.getOptions().getNamespace())
                        .setWorkflowExecution(WorkflowExecution.newBuilder().setWorkflowId(run))
                        .setWorkflowTaskFinishEventId(id)
                        .setReason("the test says so")
                        .setRequestId(UUID.randomUUID().toString())
                        .build()));
        return task.isPresent();
    }

    private OptionalLong taskThatRan(String step, String run) {
        for (HistoryEvent event : workflows.fetchHistory(run).getEvents()) {
            var scheduled = event.getActivityTaskScheduledEventAttributes();
            if (scheduled.getActivityType().getName().equals(step)) {
                return OptionalLong.of(scheduled.getWorkflowTaskCompletedEventId());
            }
            var marker = event.getMarkerRecordedEventAttributes();
            if (isLocalActivity(marker, step)) {
                return OptionalLong.of(marker.getWorkflowTaskCompletedEventId());
            }
        }
        return OptionalLong.empty();
    }

    private static boolean isLocalActivity(MarkerRecordedEventAttributes marker, String step) {
        return marker.containsDetails("type")
                && marker.getDetailsOrThrow("type")
                        .getPayloads(0)
                        .getData()
                        .toStringUtf8()
                        .equals('"' + step + '"');
    }

    /** The activity that the refund's run waits for. Throws if there is none. */
    public PendingActivityInfo pendingActivity(String operationKey) {
        return run(operationKey).describe().getRawDescription().getPendingActivities(0);
    }

    /** Like {@code temporal activity pause}, for the {@linkplain #pendingActivity pending activity}. */
    public void pauseActivity(String operationKey) {
        stubs.blockingStub()
                .pauseActivity(PauseActivityRequest.newBuilder()
                        .setNamespace(workflows.getOptions().getNamespace())
                        .setExecution(WorkflowExecution.newBuilder().setWorkflowId(workflowId(operationKey)))
                        .setId(pendingActivity(operationKey).getActivityId())
                        .build());
    }

    /** Like {@code temporal activity unpause}. */
    public void unpauseActivity(String operationKey) {
        stubs.blockingStub()
                .unpauseActivity(UnpauseActivityRequest.newBuilder()
                        .setNamespace(workflows.getOptions().getNamespace())
                        .setExecution(WorkflowExecution.newBuilder().setWorkflowId(workflowId(operationKey)))
                        .setId(pendingActivity(operationKey).getActivityId())
                        .build());
    }

    /** Calls {@link #loseHolder} for every running refund, except those whose row is locked. */
    public void loseHolders() {
        owner.sql("SELECT operation_key FROM refund_jobs WHERE caller = ? AND state = 'running' FOR UPDATE SKIP LOCKED")
                .param(caller)
                .query(String.class)
                .list()
                .forEach(this::loseHolder);
    }

    /** Kills all of the application's database connections, as a network failure would. */
    public void cutConnections() {
        application
                .sql("SELECT id FROM information_schema.processlist WHERE id <> CONNECTION_ID()")
                .query(Long.class)
                .list()
                .forEach(this::cut);
    }

    private void cut(long connection) {
        try {
            application.sql("KILL " + connection).update();
        } catch (DataAccessException goneAlready) {
            // The connection was closed between the two statements.
        }
    }
}

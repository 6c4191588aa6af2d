package dev.refundfence.app.run;

import dev.refundfence.services.SchemaAccess;
import dev.refundfence.services.Stack;
import io.temporal.api.common.v1.WorkflowExecution;
import io.temporal.api.history.v1.HistoryEvent;
import io.temporal.api.history.v1.MarkerRecordedEventAttributes;
import io.temporal.api.workflowservice.v1.ResetWorkflowExecutionRequest;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowClientOptions;
import io.temporal.client.WorkflowNotFoundException;
import io.temporal.serviceclient.WorkflowServiceStubs;
import io.temporal.serviceclient.WorkflowServiceStubsOptions;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** Looks at the refunds of one scope from outside while the database comes and goes, and takes away who works at them. */
final class Watch implements AutoCloseable {

    private static final Duration UNTIL_REST = Duration.ofMinutes(3);
    /** Waits for a lock, of half a minute each. */
    private static final int LOCKED_AT_MOST = 4;

    private static final long BETWEEN_LOOKS = Duration.ofMillis(50).toNanos();

    private final String scope;
    private final JdbcClient owner;
    private final JdbcClient application;
    private final WorkflowServiceStubs stubs;
    private final WorkflowClient workflows;

    Watch(Stack stack) {
        SchemaAccess schema = stack.applicationSchema();
        scope = stack.client().scope();
        // A connection for each question: none of them outlives a killed server.
        owner = JdbcClient.create(Invariants.asOwner(schema));
        application = JdbcClient.create(new DriverManagerDataSource(schema.url(), schema.user(), schema.password()));
        stubs = WorkflowServiceStubs.newServiceStubs(WorkflowServiceStubsOptions.newBuilder()
                .setTarget(stack.temporal().address())
                .build());
        workflows = WorkflowClient.newInstance(
                stubs,
                WorkflowClientOptions.newBuilder()
                        .setNamespace(stack.temporal().namespace())
                        .build());
    }

    /**
     * What became of a refund.
     *
     * @param takeovers how often another took it over
     * @param late how many claims told something after they had ended
     */
    record Fate(String state, int takeovers, int late) {

        boolean isAtRest() {
            return !state.equals("ready") && !state.equals("running");
        }
    }

    /** Empty while it is not stored, or nobody can tell. */
    Optional<Fate> fate(String operationKey) {
        try {
            return owner.sql("SELECT j.state, (SELECT COUNT(*) FROM refund_transitions t WHERE t.job_id = j.id"
                            + " AND t.cause = 'taken_over'), (SELECT COUNT(*) FROM refund_attempts a"
                            + " JOIN provider_observations o ON o.job_id = a.job_id AND o.attempt = a.attempt"
                            + " AND o.heard_at > a.ended_at WHERE a.job_id = j.id)"
                            + " FROM refund_jobs j WHERE j.scope = ? AND j.operation_key = ?")
                    .params(scope, operationKey)
                    .query((row, n) -> new Fate(row.getString(1), row.getInt(2), row.getInt(3)))
                    .optional();
        } catch (DataAccessException away) {
            return Optional.empty();
        }
    }

    /** Waits until the refund is closed or in review, and tells what stood there then: an event may move it on at once. */
    Fate awaitRest(String operationKey) {
        long limit = System.nanoTime() + UNTIL_REST.toNanos();
        while (true) {
            Optional<Fate> fate = fate(operationKey);
            if (fate.map(Fate::isAtRest).orElse(false)) {
                return fate.get();
            }
            if (System.nanoTime() > limit) {
                throw new IllegalStateException(operationKey + " did not come to rest: " + fate);
            }
            LockSupport.parkNanos(BETWEEN_LOOKS);
        }
    }

    /** The workflow is gone and the lease is over, as if its machine had been away for long. Nothing happens to a refund that is not stored. */
    void loseHolder(String operationKey) {
        if (fate(operationKey).isPresent()) {
            terminate(operationKey);
            endLease(operationKey, LOCKED_AT_MOST);
        }
    }

    /** A process that stands still may hold the row, until the server gives its connection up. */
    private void endLease(String operationKey, int tries) {
        try {
            owner.sql("UPDATE refund_jobs SET lease_until = UTC_TIMESTAMP(6) WHERE scope = ? AND operation_key = ?"
                            + " AND state = 'running'")
                    .params(scope, operationKey)
                    .update();
        } catch (DataAccessException locked) {
            if (tries == 0) {
                throw locked;
            }
            endLease(operationKey, tries - 1);
        }
    }

    private void terminate(String operationKey) {
        try {
            workflows
                    .newUntypedWorkflowStub("refund/" + scope + "/" + operationKey)
                    .terminate("the test wants another holder");
        } catch (WorkflowNotFoundException ended) {
            // It was faster.
        }
    }

    /**
     * As {@code temporal workflow reset}: the run ends, and another goes on from the workflow task that ran {@code step}. Returns false, and
     * does nothing, if it has not ended yet.
     */
    boolean reset(String operationKey, String step) {
        String run = "refund/" + scope + "/" + operationKey;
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
        return workflows.fetchHistory(run).getEvents().stream()
                .map(HistoryEvent::getMarkerRecordedEventAttributes)
                .filter(marker -> marker.containsDetails("type")
                        && marker.getDetailsOrThrow("type")
                                .getPayloads(0)
                                .getData()
                                .toStringUtf8()
                                .equals('"' + step + '"'))
                .mapToLong(MarkerRecordedEventAttributes::getWorkflowTaskCompletedEventId)
                .findFirst();
    }

    /** The same for all refunds that somebody works at, but for those whose rows a process holds that stands still. */
    void loseHolders() {
        owner.sql("SELECT operation_key FROM refund_jobs WHERE scope = ? AND state = 'running' FOR UPDATE SKIP LOCKED")
                .param(scope)
                .query(String.class)
                .list()
                .forEach(this::loseHolder);
    }

    /** All connections of the application, as by a network that drops them. */
    void cutConnections() {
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
            // Its owner gave it back between the two statements.
        }
    }

    @Override
    public void close() {
        stubs.shutdown();
    }
}

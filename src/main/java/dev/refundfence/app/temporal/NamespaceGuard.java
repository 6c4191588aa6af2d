package dev.refundfence.app.temporal;

import com.google.protobuf.ByteString;
import dev.refundfence.app.settings.StartupException;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.temporal.api.common.v1.Memo;
import io.temporal.api.common.v1.Payload;
import io.temporal.api.common.v1.SearchAttributes;
import io.temporal.api.common.v1.WorkflowExecution;
import io.temporal.api.common.v1.WorkflowType;
import io.temporal.api.enums.v1.WorkflowExecutionStatus;
import io.temporal.api.taskqueue.v1.TaskQueue;
import io.temporal.api.workflow.v1.WorkflowExecutionInfo;
import io.temporal.api.workflowservice.v1.DescribeWorkflowExecutionRequest;
import io.temporal.api.workflowservice.v1.StartWorkflowExecutionRequest;
import io.temporal.api.workflowservice.v1.WorkflowServiceGrpc.WorkflowServiceBlockingStub;
import io.temporal.common.converter.DataConverter;
import io.temporal.common.converter.DefaultDataConverter;
import io.temporal.serviceclient.WorkflowServiceStubs;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.scheduling.annotation.Scheduled;

/**
 * Binds the Temporal namespace to one database, because the workers of two databases would take each other's workflow tasks.
 *
 * <p>The record is the memo of a workflow that no worker runs. Retention never removes an open workflow, so the record is written once,
 * and again only if Temporal has lost it. Thread-safe.
 */
public class NamespaceGuard {
    static final String WORKFLOW_ID = "refund-fence-database";

    private static final Logger LOG = LoggerFactory.getLogger(NamespaceGuard.class);
    private static final String MEMO_KEY = "database";
    private static final long TIMEOUT_SECONDS = 5;
    private static final DataConverter JSON = DefaultDataConverter.STANDARD_INSTANCE;

    // Temporal leaves workflows with this attribute out of its lists, counts and batch operations.
    private static final SearchAttributes HIDDEN_FROM_LISTS = SearchAttributes.newBuilder()
            .putIndexedFields(
                    "TemporalNamespaceDivision",
                    JSON.toPayload("RefundFenceDatabase").orElseThrow().toBuilder()
                            .putMetadata("type", ByteString.copyFromUtf8("Keyword"))
                            .build())
            .build();

    private final WorkflowServiceStubs stubs;
    private final String namespace;
    private final Payload ourDatabase;
    private volatile boolean isTemporalReachable = true;

    /** {@code database} identifies our database, and appears in error messages. */
    NamespaceGuard(WorkflowServiceStubs stubs, String namespace, String database) {
        this.stubs = stubs;
        this.namespace = namespace;
        this.ourDatabase = JSON.toPayload(database).orElseThrow();
    }

    /** Whether Temporal responded to the last check. Reads only memory. */
    public boolean isTemporalReachable() {
        return isTemporalReachable;
    }

    // At a fixed rate, because all fixed-delay tasks share one thread, which must not wait for Temporal.
    @Scheduled(fixedRateString = "${refunds.db.check-every:5s}")
    void haltIfNamespaceIsTaken() {
        try {
            bindNamespace();
            isTemporalReachable = true;
        } catch (StatusRuntimeException e) {
            if (isTemporalReachable) {
                LOG.warn("Temporal is unavailable, so refunds are delayed until it is back: {}", e.getMessage());
            }
            isTemporalReachable = false;
        } catch (StartupException taken) {
            LOG.error("namespace_taken: this instance stops. {}", taken.getMessage());
            // A graceful shutdown would keep taking workflow tasks of the other database. A crash loses nothing.
            Runtime.getRuntime().halt(StartupException.EXIT_SERVICE_UNUSABLE);
        }
    }

    /**
     * Records our database as the namespace's owner, unless the namespace already has an owner.
     *
     * @throws StartupException if another database is the owner
     * @throws StatusRuntimeException if a request to Temporal fails
     */
    void bindNamespace() {
        Payload owner = findOwner().orElseGet(this::writeRecordAndReadOwner);
        if (!owner.getData().equals(ourDatabase.getData())) {
            throw namespaceTaken(owner);
        }
    }

    private Optional<Payload> findOwner() {
        try {
            WorkflowExecutionInfo record = describeRecord();
            boolean isOpen = record.getStatus() == WorkflowExecutionStatus.WORKFLOW_EXECUTION_STATUS_RUNNING;
            return isOpen ? Optional.of(ownerIn(record)) : Optional.empty();
        } catch (StatusRuntimeException e) {
            if (e.getStatus().getCode() == Status.Code.NOT_FOUND) {
                return Optional.empty();
            }
            throw e;
        }
    }

    private Payload writeRecordAndReadOwner() {
        try {
            startRecordWorkflow();
            LOG.info("namespace {} now belongs to the database {}", namespace, text(ourDatabase));
            return ourDatabase;
        } catch (StatusRuntimeException e) {
            if (e.getStatus().getCode() != Status.Code.ALREADY_EXISTS) {
                throw e;
            }
            // Another instance was faster.
            return ownerIn(describeRecord());
        }
    }

    private void startRecordWorkflow() {
        var request = StartWorkflowExecutionRequest.newBuilder()
                .setNamespace(namespace)
                .setWorkflowId(WORKFLOW_ID)
                .setWorkflowType(WorkflowType.newBuilder().setName("DatabaseRecordDoNotDelete"))
                .setTaskQueue(TaskQueue.newBuilder().setName(WORKFLOW_ID))
                .setMemo(Memo.newBuilder().putFields(MEMO_KEY, ourDatabase))
                .setRequestId(UUID.randomUUID().toString());
        try {
            var unused = service()
                    .startWorkflowExecution(
                            request.setSearchAttributes(HIDDEN_FROM_LISTS).build());
        } catch (StatusRuntimeException e) {
            if (e.getStatus().getCode() != Status.Code.INVALID_ARGUMENT) {
                throw e;
            }
            // Temporal does not promise that clients may set that attribute.
            var unused = service()
                    .startWorkflowExecution(request.clearSearchAttributes().build());
        }
    }

    private WorkflowExecutionInfo describeRecord() {
        return service()
                .describeWorkflowExecution(DescribeWorkflowExecutionRequest.newBuilder()
                        .setNamespace(namespace)
                        .setExecution(WorkflowExecution.newBuilder().setWorkflowId(WORKFLOW_ID))
                        .build())
                .getWorkflowExecutionInfo();
    }

    private WorkflowServiceBlockingStub service() {
        return stubs.blockingStub().withDeadlineAfter(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    }

    private static Payload ownerIn(WorkflowExecutionInfo record) {
        return record.getMemo().getFieldsOrDefault(MEMO_KEY, Payload.getDefaultInstance());
    }

    private static String text(Payload database) {
        return database.getData().toStringUtf8();
    }

    private StartupException namespaceTaken(Payload owner) {
        if (owner.getData().isEmpty()) {
            // Deleting the record would not help. An old run's result can contradict a converted refund, which looks
            // like data loss.
            return StartupException.serviceUnusable(
                    "Temporal's namespace '" + namespace
                            + "' was used by version 0.1 or 0.2, whose workflows this version cannot run."
                            + " Create a new namespace, and set it in TEMPORAL_NAMESPACE (docs/how-to/upgrade.md).",
                    null);
        }
        return StartupException.serviceUnusable(
                """
                Temporal's namespace '%1$s' belongs to another database.
                    owner:         %2$s
                    this database: %3$s
                Correct REFUNDS_DB_URL, or give this database its own namespace in TEMPORAL_NAMESPACE.
                If this database replaces the other permanently, stop all instances that use the other database, and run
                    temporal workflow delete --namespace %1$s --workflow-id %4$s
                If the namespace has completed refunds that are missing from this database, the application starts in recovery mode \
                (docs/how-to/restore.md).""".formatted(namespace, text(owner), text(ourDatabase), WORKFLOW_ID), null);
    }
}

package dev.refundfence.app.temporal;

import com.google.protobuf.ByteString;
import dev.refundfence.engine.failover.NamespaceBinding;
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
import io.temporal.api.workflowservice.v1.TerminateWorkflowExecutionRequest;
import io.temporal.api.workflowservice.v1.WorkflowServiceGrpc.WorkflowServiceBlockingStub;
import io.temporal.common.converter.DataConverter;
import io.temporal.common.converter.DataConverterException;
import io.temporal.common.converter.DefaultDataConverter;
import io.temporal.serviceclient.WorkflowServiceStubs;
import java.time.Duration;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the record of which database uses a namespace ({@link NamespaceBinding}) in the memo of a workflow that no worker ever runs.
 * Starting, describing and terminating a workflow need no task queue and no administrator's rights, and retention never removes an open
 * run. Thread-safe.
 *
 * <p>A write is two calls: terminate the run that was read, then start a run with the new record. Of concurrent writers only one succeeds,
 * and a terminated run can still be read. But writer A may stall after terminating, and start its run just after a much later writer B has
 * terminated another. A's stale record must not undo an "adoption": an operator's acceptance of a restored or failed-over database, which
 * raises the record's epoch. Nor may it undo a move. So each of those is also kept in a second workflow, which the periodic writes never touch.
 */
final class TemporalBindingStore implements NamespaceBinding.BindingStore {

    static final String WORKFLOW_ID = "refund-fence-database";

    private static final String MEMO_KEY = "owner";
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
    private final String id;
    private final String adoptionWorkflowId;
    private final Duration timeout;

    private record BindingRun(WorkflowExecution execution, boolean isOpen, NamespaceBinding owner) {}

    /** {@code id} is the id of the workflow that holds the record. {@code timeout} applies to each request to Temporal. */
    TemporalBindingStore(WorkflowServiceStubs stubs, String namespace, String id, Duration timeout) {
        this.stubs = stubs;
        this.namespace = namespace;
        this.id = id;
        this.adoptionWorkflowId = id + "-adoption";
        this.timeout = timeout;
    }

    @Override
    public NamespaceBinding.VersionedBinding read() {
        BindingRun run = findRun(id);
        if (run == null) {
            return new NamespaceBinding.VersionedBinding(null, null);
        }
        BindingRun adoption = findRun(adoptionWorkflowId);
        if (adoption != null
                && adoption.owner.tables().equals(run.owner.tables())
                && adoption.owner.isLaterThan(run.owner.epoch(), run.owner.moves())) {
            return new NamespaceBinding.VersionedBinding(adoption.owner, run);
        }
        return new NamespaceBinding.VersionedBinding(run.owner, run);
    }

    @Override
    public boolean replace(NamespaceBinding.VersionedBinding read, NamespaceBinding owner) {
        NamespaceBinding before = read.owner();
        boolean isAdoption =
                before == null ? owner.isLaterThan(0, 0) : owner.isLaterThan(before.epoch(), before.moves());
        return tryReplaceBindingRun(id, (BindingRun) read.version(), owner)
                && (!isAdoption || tryReplaceBindingRun(adoptionWorkflowId, findRun(adoptionWorkflowId), owner))
                && owner.equals(read().owner());
    }

    // Each token has a workflow of its own, which is never replaced. Temporal starts only one run for an id.
    @Override
    public NamespaceBinding useSeal(String token, NamespaceBinding opener) {
        String workflowId = id + "-seal-" + token;
        if (findRun(workflowId) == null && tryReplaceBindingRun(workflowId, null, opener)) {
            return opener;
        }
        return Objects.requireNonNull(findRun(workflowId)).owner;
    }

    private boolean tryReplaceBindingRun(String workflowId, @Nullable BindingRun old, NamespaceBinding owner) {
        try {
            if (old != null && old.isOpen) {
                var unused = stubWithTimeout()
                        .terminateWorkflowExecution(TerminateWorkflowExecutionRequest.newBuilder()
                                .setNamespace(namespace)
                                .setWorkflowExecution(old.execution)
                                .setReason("replaced by a newer record")
                                .build());
            }
            start(workflowId, owner);
            return true;
        } catch (StatusRuntimeException e) {
            // Another writer has terminated that run, or has started the next.
            if (e.getStatus().getCode() == Status.Code.ALREADY_EXISTS
                    || (old != null && e.getStatus().getCode() == Status.Code.NOT_FOUND)) {
                return false;
            }
            throw unavailable(workflowId, e);
        }
    }

    private void start(String workflowId, NamespaceBinding owner) {
        var request = StartWorkflowExecutionRequest.newBuilder()
                .setNamespace(namespace)
                .setWorkflowId(workflowId)
                .setWorkflowType(WorkflowType.newBuilder().setName("DatabaseRecordDoNotDelete"))
                .setTaskQueue(TaskQueue.newBuilder().setName(WORKFLOW_ID))
                .setMemo(toMemo(owner))
                .setRequestId(UUID.randomUUID().toString());
        try {
            var unused = stubWithTimeout()
                    .startWorkflowExecution(
                            request.setSearchAttributes(HIDDEN_FROM_LISTS).build());
        } catch (StatusRuntimeException e) {
            if (e.getStatus().getCode() != Status.Code.INVALID_ARGUMENT) {
                throw e;
            }
            // Start without the attribute that hides the workflow: Temporal does not promise that clients may set it,
            // and no refund is sent without this record.
            var unused = stubWithTimeout()
                    .startWorkflowExecution(request.clearSearchAttributes().build());
        }
    }

    private @Nullable BindingRun findRun(String workflowId) {
        try {
            WorkflowExecutionInfo run = stubWithTimeout()
                    .describeWorkflowExecution(DescribeWorkflowExecutionRequest.newBuilder()
                            .setNamespace(namespace)
                            .setExecution(WorkflowExecution.newBuilder().setWorkflowId(workflowId))
                            .build())
                    .getWorkflowExecutionInfo();
            return new BindingRun(
                    run.getExecution(),
                    run.getStatus() == WorkflowExecutionStatus.WORKFLOW_EXECUTION_STATUS_RUNNING,
                    fromMemo(run.getMemo()));
        } catch (StatusRuntimeException e) {
            if (e.getStatus().getCode() == Status.Code.NOT_FOUND) {
                return null;
            }
            throw unavailable(workflowId, e);
        } catch (DataConverterException e) {
            throw new NamespaceBinding.UnavailableException(
                    "workflow " + workflowId + " was not started by this application: delete it", e);
        }
    }

    private static Memo toMemo(NamespaceBinding owner) {
        return Memo.newBuilder()
                .putFields(MEMO_KEY, JSON.toPayload(owner).orElseThrow())
                .build();
    }

    private static NamespaceBinding fromMemo(Memo memo) {
        Payload stored = memo.getFieldsOrDefault(MEMO_KEY, Payload.getDefaultInstance());
        return JSON.fromPayload(stored, NamespaceBinding.class, NamespaceBinding.class);
    }

    private WorkflowServiceBlockingStub stubWithTimeout() {
        return stubs.blockingStub().withDeadlineAfter(timeout.toMillis(), TimeUnit.MILLISECONDS);
    }

    private static NamespaceBinding.UnavailableException unavailable(String workflowId, StatusRuntimeException e) {
        return new NamespaceBinding.UnavailableException("workflow " + workflowId + ": " + e.getMessage(), e);
    }
}

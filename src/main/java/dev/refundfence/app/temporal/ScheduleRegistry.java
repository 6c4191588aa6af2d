package dev.refundfence.app.temporal;

import com.google.protobuf.ByteString;
import dev.refundfence.store.operations.Owner;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.temporal.api.common.v1.WorkflowType;
import io.temporal.api.schedule.v1.Schedule;
import io.temporal.api.schedule.v1.ScheduleAction;
import io.temporal.api.schedule.v1.ScheduleSpec;
import io.temporal.api.schedule.v1.ScheduleState;
import io.temporal.api.taskqueue.v1.TaskQueue;
import io.temporal.api.workflow.v1.NewWorkflowExecutionInfo;
import io.temporal.api.workflowservice.v1.CreateScheduleRequest;
import io.temporal.api.workflowservice.v1.DescribeScheduleRequest;
import io.temporal.api.workflowservice.v1.DescribeScheduleResponse;
import io.temporal.api.workflowservice.v1.UpdateScheduleRequest;
import io.temporal.serviceclient.WorkflowServiceStubs;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;

/**
 * Keeps a namespace's {@link Owner} in a paused schedule. Creating one is atomic and needs no administrator rights; it outlasts retention
 * and does not appear in the workflow list. The SDK's schedule client is not used, because it sends no conflict token. Thread-safe.
 */
final class ScheduleRegistry implements Owner.Registry {

    static final String ID = "refund-fence-database";

    private static final int TRIES = 10;
    private static final Duration BETWEEN_TRIES = Duration.ofMillis(200);

    private final WorkflowServiceStubs stubs;
    private final String namespace;

    // The embedded test server has no schedules, and serves only one stack.
    private final Owner.Registry withoutSchedules = new Owner.InMemory();

    ScheduleRegistry(WorkflowServiceStubs stubs, String namespace) {
        this.stubs = stubs;
        this.namespace = namespace;
    }

    @Override
    public Owner.Entry read() {
        return read(TRIES);
    }

    private Owner.Entry read(int tries) {
        try {
            DescribeScheduleResponse found = stubs.blockingStub()
                    .describeSchedule(DescribeScheduleRequest.newBuilder()
                            .setNamespace(namespace)
                            .setScheduleId(ID)
                            .build());
            // From the workflow id, because pausing the schedule in the UI overwrites the note.
            String text = found.getSchedule().getAction().getStartWorkflow().getWorkflowId();
            return new Owner.Entry(Owner.parse(text), found.getConflictToken());
        } catch (StatusRuntimeException e) {
            return switch (e.getStatus().getCode()) {
                case NOT_FOUND -> new Owner.Entry(null, ByteString.EMPTY);
                case UNIMPLEMENTED -> withoutSchedules.read();
                // While the schedule takes an update, the server lets only one reader wait for it.
                case RESOURCE_EXHAUSTED -> {
                    if (tries == 1) {
                        throw unavailable(e);
                    }
                    LockSupport.parkNanos(BETWEEN_TRIES.toNanos());
                    yield read(tries - 1);
                }
                default -> throw unavailable(e);
            };
        }
    }

    @Override
    public void replace(Owner.Entry read, Owner owner) {
        try {
            if (!(read.version() instanceof ByteString token)) {
                withoutSchedules.replace(read, owner);
            } else if (read.owner() == null) {
                create(owner);
            } else {
                update(owner, token);
            }
        } catch (StatusRuntimeException e) {
            // Some servers drop an outdated update in silence, and others refuse it.
            if (e.getStatus().getCode() != Status.Code.FAILED_PRECONDITION) {
                throw unavailable(e);
            }
        }
    }

    private void create(Owner owner) {
        var unused = stubs.blockingStub()
                .createSchedule(CreateScheduleRequest.newBuilder()
                        .setNamespace(namespace)
                        .setScheduleId(ID)
                        .setSchedule(schedule(owner))
                        .setRequestId(UUID.randomUUID().toString())
                        .build());
    }

    private void update(Owner owner, ByteString token) {
        var unused = stubs.blockingStub()
                .updateSchedule(UpdateScheduleRequest.newBuilder()
                        .setNamespace(namespace)
                        .setScheduleId(ID)
                        .setSchedule(schedule(owner))
                        .setConflictToken(token)
                        .setRequestId(UUID.randomUUID().toString())
                        .build());
    }

    private static Owner.UnavailableException unavailable(StatusRuntimeException e) {
        return new Owner.UnavailableException(
                "schedule " + ID + ": " + e.getStatus().getCode() + " "
                        + e.getStatus().getDescription(),
                e);
    }

    private static Schedule schedule(Owner owner) {
        return Schedule.newBuilder()
                .setAction(ScheduleAction.newBuilder()
                        .setStartWorkflow(NewWorkflowExecutionInfo.newBuilder()
                                .setWorkflowId(owner.toString())
                                .setWorkflowType(WorkflowType.newBuilder().setName("NeverStarted"))
                                .setTaskQueue(TaskQueue.newBuilder().setName(ID))))
                .setSpec(ScheduleSpec.getDefaultInstance())
                .setState(ScheduleState.newBuilder()
                        .setPaused(true)
                        .setNotes("Do not delete: the refunds of this namespace are in " + owner.database()))
                .build();
    }
}

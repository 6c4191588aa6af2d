package dev.refundfence.app.sweep;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.refundfence.app.metrics.RefundScene;
import dev.refundfence.core.Money;
import dev.refundfence.core.NextAction;
import dev.refundfence.core.RefundKey;
import dev.refundfence.refund.Attempt;
import dev.refundfence.refund.ClaimAnswer;
import dev.refundfence.refund.RefundState;
import dev.refundfence.refund.RefundStatus;
import dev.refundfence.services.TemporalServer;
import dev.refundfence.store.operations.OverdueRefunds;
import dev.refundfence.workflow.RefundWorkflowImpl;
import dev.refundfence.workflow.contract.RefundActivities.GateActivity;
import dev.refundfence.workflow.contract.RefundDataConverter;
import dev.refundfence.workflow.contract.RefundOrder;
import dev.refundfence.workflow.contract.TaskQueues;
import dev.refundfence.workflow.contract.WorkflowIds;
import io.temporal.api.enums.v1.WorkflowExecutionStatus;
import io.temporal.api.taskqueue.v1.TaskQueue;
import io.temporal.api.workflowservice.v1.PollActivityTaskQueueRequest;
import io.temporal.api.workflowservice.v1.PollWorkflowTaskQueueRequest;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowClientOptions;
import io.temporal.client.WorkflowOptions;
import io.temporal.client.WorkflowStub;
import io.temporal.serviceclient.WorkflowServiceStubs;
import io.temporal.serviceclient.WorkflowServiceStubsOptions;
import io.temporal.worker.Worker;
import io.temporal.worker.WorkerFactory;
import java.time.Duration;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Which runs the sweep replaces when a lease has expired and no takeover follows. */
@Tag("service")
class StuckRunTest {
    private static final Duration LEASE = Duration.ofHours(1);

    @AutoClose("shutdownNow")
    private static WorkflowServiceStubs stubs;

    private static WorkflowClient client;

    private final RefundScene scene = new RefundScene();
    private final long job = scene.sending().jobId();
    private final RefundKey key = scene.key(job);
    private final String queue = UUID.randomUUID().toString();
    private final Sweep sweep = new Sweep(
            new OverdueRefunds(scene.transactions, provider -> "default"), client, Duration.ofMinutes(5), LEASE);

    @BeforeAll
    static void connect() {
        TemporalServer server = TemporalServer.shared();
        assumeFalse(server.isEmbedded(), "needs a real Temporal server");
        stubs = WorkflowServiceStubs.newServiceStubs(WorkflowServiceStubsOptions.newBuilder()
                .setTarget(server.address())
                .build());
        client = WorkflowClient.newInstance(
                stubs,
                WorkflowClientOptions.newBuilder()
                        .setNamespace(server.namespace())
                        .setDataConverter(RefundDataConverter.create())
                        .build());
    }

    @AfterEach
    void leaveNoRun() {
        newestRun().terminate("the test is over");
    }

    @Test
    void run_whose_workflow_task_stays_open_is_woken_first_and_then_replaced() {
        String stuck = startAndKeepTaskOpen();
        scene.change(job, "lease_until = UTC_TIMESTAMP(6) - INTERVAL 2 HOUR");

        sweep.pass();
        assertThat(openRunId()).isEqualTo(stuck);

        scene.change(job, "swept_at = swept_at - INTERVAL 6 MINUTE");

        sweep.pass();
        assertThat(openRunId()).isNotEqualTo(stuck);
    }

    @Test
    void run_that_does_not_claim_its_ready_refund_is_replaced() {
        String stuck = startAndKeepTaskOpen();
        scene.change(
                job,
                "state = 'ready', claim_id = NULL, lease_until = NULL, swept_at = UTC_TIMESTAMP(6) - INTERVAL 6 MINUTE,"
                        + " next_run_at = next_run_at - INTERVAL 2 HOUR");
        sweep.pass();
        assertThat(openRunId()).isNotEqualTo(stuck);
    }

    @Test
    void run_has_one_more_lease_to_answer() {
        String slow = startAndKeepTaskOpen();
        wokenWithLeaseOverFor("10 MINUTE");

        sweep.pass();

        assertThat(openRunId()).isEqualTo(slow);
    }

    @Test
    void run_that_waits_at_its_gate_keeps_its_place_and_gets_no_signal() {
        String waiting = start();
        carryToGate();
        wokenWithLeaseOverFor("2 HOUR");

        sweep.pass();

        assertThat(openRunId()).isEqualTo(waiting);
        assertThat(client.fetchHistory(WorkflowIds.of(key)).getEvents())
                .noneMatch(event -> event.hasWorkflowExecutionSignaledEventAttributes());
    }

    @Test
    void run_that_waits_for_a_free_worker_keeps_its_place() {
        String waiting = start();
        wokenWithLeaseOverFor("2 HOUR");

        sweep.pass();

        assertThat(openRunId()).isEqualTo(waiting);
    }

    @Test
    void refund_without_a_run_to_terminate_gets_one() {
        wokenWithLeaseOverFor("2 HOUR");

        sweep.pass();

        assertThat(openRunId()).isNotEmpty();
    }

    private void wokenWithLeaseOverFor(String time) {
        scene.change(
                job,
                "swept_at = UTC_TIMESTAMP(6) - INTERVAL 6 MINUTE, lease_until = UTC_TIMESTAMP(6) - INTERVAL " + time);
    }

    private String start() {
        WorkflowOptions options = WorkflowOptions.newBuilder()
                .setWorkflowId(WorkflowIds.of(key))
                .setTaskQueue(queue)
                .setWorkflowTaskTimeout(Duration.ofMinutes(2))
                .build();
        return client.newUntypedWorkflowStub("RefundWorkflow", options)
                .start(RefundOrder.stored(
                        key.scope().value(), key.operationKey().value()))
                .getRunId();
    }

    private String startAndKeepTaskOpen() {
        String run = start();
        var task = stubs.blockingStub()
                .pollWorkflowTaskQueue(PollWorkflowTaskQueueRequest.newBuilder()
                        .setNamespace(client.getOptions().getNamespace())
                        .setTaskQueue(TaskQueue.newBuilder().setName(queue))
                        .build());
        assertThat(task.getWorkflowExecution().getRunId()).isEqualTo(run);
        return run;
    }

    /**
     * Starts the real workflow with the rate limit exhausted. Returns once it is queued at a gate that has no worker.
     */
    private void carryToGate() {
        RefundStatus refund = new RefundStatus(
                job,
                "unserved",
                "pay-1",
                new Money(1500, "TWD"),
                RefundState.RUNNING,
                NextAction.SEND,
                new Attempt(1),
                Duration.ZERO,
                null,
                null);
        GateActivity noRoom = (refundKey, claimId) -> new ClaimAnswer(ClaimAnswer.Result.NEEDS_GATE, refund, null);
        WorkerFactory factory = WorkerFactory.newInstance(client);
        Worker worker = factory.newWorker(queue);
        worker.registerWorkflowImplementationTypes(RefundWorkflowImpl.class);
        worker.registerActivitiesImplementations(noRoom);
        factory.start();
        try {
            assertThat(stubs.blockingStub()
                            .pollActivityTaskQueue(PollActivityTaskQueueRequest.newBuilder()
                                    .setNamespace(client.getOptions().getNamespace())
                                    .setTaskQueue(TaskQueue.newBuilder().setName(TaskQueues.gate(refund.provider())))
                                    .build())
                            .getActivityType()
                            .getName())
                    .isEqualTo("claim");
        } finally {
            factory.shutdownNow();
        }
    }

    private WorkflowStub newestRun() {
        return client.newUntypedWorkflowStub(WorkflowIds.of(key));
    }

    private String openRunId() {
        var run = newestRun().describe();
        assertThat(run.getStatus()).isEqualTo(WorkflowExecutionStatus.WORKFLOW_EXECUTION_STATUS_RUNNING);
        return run.getExecution().getRunId();
    }
}

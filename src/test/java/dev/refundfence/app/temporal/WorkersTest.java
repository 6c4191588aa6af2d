package dev.refundfence.app.temporal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.refundfence.activity.OrderSteps;
import dev.refundfence.activity.OrderVerifier;
import dev.refundfence.activity.ProviderCall;
import dev.refundfence.activity.Providers;
import dev.refundfence.activity.RefundActivitiesImpl;
import dev.refundfence.app.metrics.RefundScene;
import dev.refundfence.provider.ledger.LedgerContract;
import dev.refundfence.refund.RefundRequest;
import dev.refundfence.services.TemporalServer;
import dev.refundfence.store.database.Transactions;
import dev.refundfence.store.inbox.EvidenceInbox;
import dev.refundfence.store.intake.Cancellations;
import dev.refundfence.store.intake.RefundIntake;
import dev.refundfence.store.job.Claims;
import dev.refundfence.store.job.FencedCalls;
import dev.refundfence.store.job.FencedWrites;
import dev.refundfence.store.job.RateLimitedClaims;
import dev.refundfence.store.operations.ProviderControls;
import dev.refundfence.store.query.RefundQueries;
import dev.refundfence.workflow.RefundWorkflowImpl;
import dev.refundfence.workflow.contract.RefundActivities.CallLimits;
import dev.refundfence.workflow.contract.RefundActivities.GateActivity;
import dev.refundfence.workflow.contract.RefundDataConverter;
import dev.refundfence.workflow.contract.RefundOrder;
import dev.refundfence.workflow.contract.RefundStarts;
import dev.refundfence.workflow.contract.TaskQueues;
import io.temporal.api.taskqueue.v1.TaskQueue;
import io.temporal.api.workflowservice.v1.PollWorkflowTaskQueueRequest;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowClientOptions;
import io.temporal.client.WorkflowOptions;
import io.temporal.client.WorkflowStub;
import io.temporal.serviceclient.WorkflowServiceStubs;
import io.temporal.serviceclient.WorkflowServiceStubsOptions;
import io.temporal.worker.Worker;
import io.temporal.worker.WorkerFactory;
import io.temporal.worker.WorkerOptions;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The graceful stop of an instance, with the real workflow and store. */
@Tag("service")
class WorkersTest {

    @AutoClose("shutdownNow")
    private static WorkflowServiceStubs stubs;

    private static WorkflowClient client;

    private final RefundScene scene = new RefundScene();
    private final Transactions transactions = scene.transactions;
    private final String queue = UUID.randomUUID().toString();
    private final Claims claims =
            new Claims(transactions, new Claims.Holder("last", Duration.ofMinutes(5)), provider -> "default");
    private final RateLimitedClaims lanes = new RateLimitedClaims(transactions, claims, Map.of("ledger", 1e6));
    // It needs no provider, because a claim whose task was lost is too old to begin its call.
    private final ProviderCall calls = new ProviderCall(
            new FencedCalls(
                    transactions, provider -> LedgerContract.USUAL, provider -> "default", CallLimits.BEGIN_WITHIN),
            new Providers(Map.of()),
            new ProviderControls(transactions),
            new EvidenceInbox(transactions),
            System::nanoTime);

    @AutoClose("shutdownNow")
    private final WorkerFactory previous = refundWorkers();

    @AutoClose("shutdownNow")
    private final WorkerFactory gates = WorkerFactory.newInstance(client);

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

    @Test
    void last_instance_ends_a_claim_whose_workflow_task_the_previous_instance_lost() throws Exception {
        WorkflowStub run = claimAtGateWhilePreviousInstanceStops();
        Workers last = new Workers(refundWorkers(), new TemporalConfiguration.GateWorkers(gates, lanes), claims, calls);
        try {
            loseNextWorkflowTask();
            assertThat(claims.held()).isOne();

            last.start();
            last.stop();

            assertThat(claims.held()).isZero();
        } finally {
            run.terminate("the test is over");
        }
    }

    private WorkflowStub claimAtGateWhilePreviousInstanceStops() throws Exception {
        CompletableFuture<Void> stopped = new CompletableFuture<>();
        GateActivity gate = (key, claimId) -> {
            previous.shutdown();
            previous.awaitTermination(1, TimeUnit.MINUTES);
            stopped.complete(null);
            return lanes.claimAtGate("ledger", key, claimId);
        };
        gates.newWorker(TaskQueues.gate("ledger")).registerActivitiesImplementations(gate);
        gates.start();
        lanes.closeFastLane();
        previous.start();

        RefundRequest refund = new RefundQueries(transactions).request(scene.accepted());
        WorkflowStub run = client.newUntypedWorkflowStub(
                "RefundWorkflow",
                WorkflowOptions.newBuilder(RefundStarts.options(refund))
                        .setTaskQueue(queue)
                        .build());
        run.start(RefundOrder.stored(
                refund.key().scope().value(), refund.key().operationKey().value()));
        stopped.get(1, TimeUnit.MINUTES);
        return run;
    }

    // To the server, this is the same as a poll that is cancelled while its response is on the way.
    private void loseNextWorkflowTask() {
        var task = stubs.blockingStub()
                .pollWorkflowTaskQueue(PollWorkflowTaskQueueRequest.newBuilder()
                        .setNamespace(client.getOptions().getNamespace())
                        .setTaskQueue(TaskQueue.newBuilder().setName(queue))
                        .build());
        assertThat(task.hasWorkflowExecution()).isTrue();
    }

    private WorkerFactory refundWorkers() {
        WorkerFactory factory = WorkerFactory.newInstance(client);
        // Without a sticky queue, so that the test can poll the next task.
        Worker worker = factory.newWorker(
                queue,
                WorkerOptions.newBuilder()
                        .setStickyQueueScheduleToStartTimeout(Duration.ZERO)
                        .setDefaultDeadlockDetectionTimeout(
                                Duration.ofSeconds(10).toMillis())
                        .build());
        worker.registerWorkflowImplementationTypes(RefundWorkflowImpl.class);
        worker.registerActivitiesImplementations(new RefundActivitiesImpl(
                new OrderSteps(
                        new OrderVerifier(Map.of(), false),
                        new RefundIntake(transactions, provider -> LedgerContract.USUAL),
                        new Cancellations(transactions)),
                lanes,
                calls,
                new FencedWrites(transactions, "last", provider -> LedgerContract.USUAL)));
        return factory;
    }
}

package dev.refundfence.app.temporal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.activity.RefundActivitiesImpl;
import dev.refundfence.activity.RequestVerifier;
import dev.refundfence.activity.SignedRequestHandler;
import dev.refundfence.app.metrics.RefundScene;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.batch.Withdrawals;
import dev.refundfence.engine.books.Payments;
import dev.refundfence.engine.calls.ProviderCall;
import dev.refundfence.engine.calls.Providers;
import dev.refundfence.engine.calls.WorkerSteps;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.dispatch.ProviderControls;
import dev.refundfence.engine.fence.Claims;
import dev.refundfence.engine.fence.FencedCalls;
import dev.refundfence.engine.fence.FencedWrites;
import dev.refundfence.engine.fence.Jobs;
import dev.refundfence.engine.inbox.EvidenceInbox;
import dev.refundfence.engine.intake.RefundRequests;
import dev.refundfence.engine.intake.Registrations;
import dev.refundfence.provider.ledger.LedgerContract;
import dev.refundfence.refund.ValidRefundRequest;
import dev.refundfence.workflow.RefundWorkflowImpl;
import dev.refundfence.workflow.contract.RefundRequestValidator;
import dev.refundfence.workflow.contract.RefundStarts;
import dev.refundfence.workflow.contract.RefundWorkflow.AcceptResult;
import io.temporal.client.UpdateOptions;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowOptions;
import io.temporal.client.WorkflowStub;
import io.temporal.worker.Worker;
import io.temporal.worker.WorkerFactory;
import io.temporal.worker.WorkerOptions;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The graceful stop of an instance, with the real workflow and store. */
@Tag("service")
@Tag("slow")
class WorkersTest {

    @AutoClose
    private static RealTemporal temporal;

    private static WorkflowClient client;

    private final RefundScene scene = new RefundScene();
    private final Transactions transactions = scene.transactions;
    private final String queue = UUID.randomUUID().toString();
    private final Claims claims =
            new Claims(transactions, new Claims.Holder("last", any -> Duration.ofMinutes(5)), provider -> "default");
    // It needs no provider, because a claim whose task was lost is too old to begin its call.
    private final ProviderCall calls = new ProviderCall(
            new FencedCalls(
                    transactions,
                    provider -> LedgerContract.DEFAULT,
                    provider -> "default",
                    FencedCalls.MAX_DELAY_AFTER_CLAIM),
            new Providers(Map.of()),
            new ProviderControls(transactions),
            new EvidenceInbox(transactions),
            System::nanoTime);

    @AutoClose("shutdownNow")
    private final WorkerFactory previous = workflowWorkers();

    @AutoClose("shutdownNow")
    private final WorkerFactory claiming = WorkerFactory.newInstance(client);

    @BeforeAll
    static void connect() {
        temporal = RealTemporal.connect();
        client = temporal.client();
    }

    @Test
    void last_instance_ends_a_claim_whose_workflow_task_the_previous_instance_lost() throws Exception {
        WorkflowStub run = runWhoseClaimOutlivesThePreviousInstance();
        Workers last = new Workers(workflowWorkers(), scene.dispatcher(client), claims, calls);
        try {
            loseNextWorkflowTask();
            assertThat(claims.countOpenClaims()).isOne();

            last.start();
            last.stop();

            assertThat(claims.countOpenClaims()).isZero();
        } finally {
            run.terminate("the test is over");
        }
    }

    // After a caller's update the claim is an ordinary activity, which another instance may run.
    private WorkflowStub runWhoseClaimOutlivesThePreviousInstance() {
        var key = scene.key(scene.accepted());
        ValidRefundRequest refund = transactions.read(sql -> Jobs.request(Jobs.find(sql, key)));
        assertThat(scene.admissions.admitDueWork()).hasSize(1);
        previous.start();
        WorkflowStub run = client.newUntypedWorkflowStub(
                "RefundWorkflow",
                WorkflowOptions.newBuilder(RefundStarts.options(refund))
                        .setTaskQueue(queue)
                        .build());
        Object[] request = {RefundRequestValidator.toWireForm(refund)};
        run.executeUpdateWithStart(
                UpdateOptions.newBuilder(AcceptResult.class)
                        .setUpdateName("accept")
                        .build(),
                request,
                request);
        previous.shutdown();
        previous.awaitTermination(1, TimeUnit.MINUTES);

        claiming.newWorker(queue).registerActivitiesImplementations(activities());
        claiming.start();
        return run;
    }

    // To the server, this is the same as a poll that is cancelled while its response is on the way.
    private void loseNextWorkflowTask() {
        var task = temporal.takeWorkflowTask(queue);
        assertThat(task.hasWorkflowExecution()).isTrue();
    }

    private WorkerFactory workflowWorkers() {
        WorkerFactory factory = WorkerFactory.newInstance(client);
        // Without a sticky queue, so that the test can poll the next task.
        Worker worker = factory.newWorker(
                queue,
                WorkerOptions.newBuilder()
                        .setLocalActivityWorkerOnly(true)
                        .setStickyQueueScheduleToStartTimeout(Duration.ZERO)
                        .setDefaultDeadlockDetectionTimeout(
                                Duration.ofSeconds(10).toMillis())
                        .build());
        worker.registerWorkflowImplementationTypes(RefundWorkflowImpl.class);
        worker.registerActivitiesImplementations(activities());
        return factory;
    }

    private RefundActivitiesImpl activities() {
        return new RefundActivitiesImpl(
                new SignedRequestHandler(
                        new RequestVerifier(Map.of(), false),
                        new RefundRequests(
                                StoreFixture.intake(transactions, provider -> LedgerContract.DEFAULT),
                                new Payments(transactions),
                                new Registrations(transactions, new Providers(Map.of()))),
                        new Withdrawals(transactions)),
                claims,
                scene.admissions,
                scene.balances,
                new WorkerSteps(calls, new FencedWrites(transactions, "last", provider -> LedgerContract.DEFAULT)),
                refund -> "/desk",
                () -> false);
    }
}

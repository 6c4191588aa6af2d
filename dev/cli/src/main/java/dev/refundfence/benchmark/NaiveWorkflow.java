package dev.refundfence.benchmark;

import dev.refundfence.benchmark.BaselineMain.Refund;
import io.temporal.activity.ActivityInterface;
import io.temporal.activity.ActivityOptions;
import io.temporal.activity.LocalActivityOptions;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowOptions;
import io.temporal.worker.Worker;
import io.temporal.worker.WorkerFactory;
import io.temporal.worker.WorkerOptions;
import io.temporal.workflow.Workflow;
import io.temporal.workflow.WorkflowInterface;
import io.temporal.workflow.WorkflowMethod;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;

/** The workflow that most people would write: three activities, default retries, no fence. */
public final class NaiveWorkflow {
    private static final String QUEUE = "refunds";
    private static final String LIMITED_QUEUE = "stripe";
    private static final Duration ACTIVITY_TIMEOUT = FakeLedger.TIMEOUT.plusSeconds(1);

    // Enough that no refund waits for a poller or a slot; the default of five pollers is not.
    private static final int POLLERS = 16;
    private static final int SLOTS = 500;

    /** The workflow of one refund. */
    @WorkflowInterface
    public interface RefundFlow {
        @WorkflowMethod
        void refund(Refund refund) throws Exception;
    }

    /** The workflow's three activities. */
    @ActivityInterface
    public interface Steps {
        void store(Refund refund) throws SQLException;

        String send(Refund refund) throws IOException, InterruptedException;

        void complete(Refund refund, String receipt) throws SQLException;
    }

    private record ThreeSteps(boolean local, boolean limited) implements RefundFlow {
        @Override
        public void refund(Refund refund) throws Exception {
            Steps steps = local || limited
                    ? Workflow.newLocalActivityStub(
                            Steps.class,
                            LocalActivityOptions.newBuilder()
                                    .setStartToCloseTimeout(ACTIVITY_TIMEOUT)
                                    .build())
                    : activitiesOn(QUEUE);
            steps.store(refund);
            String receipt = (limited ? activitiesOn(LIMITED_QUEUE) : steps).send(refund);
            steps.complete(refund, receipt);
        }

        private static Steps activitiesOn(String queue) {
            return Workflow.newActivityStub(
                    Steps.class,
                    ActivityOptions.newBuilder()
                            .setTaskQueue(queue)
                            .setStartToCloseTimeout(ACTIVITY_TIMEOUT)
                            .build());
        }
    }

    private NaiveWorkflow() {}

    /**
     * With {@code local} the activities are local ones, and workflows start eagerly. At Stripe the send waits on a rate-limited task
     * queue, and the other two activities are local, because two cores could not reach the limit otherwise.
     */
    static BaselineMain.Intake startWorker(Steps steps, boolean local) {
        boolean limited = BaselineMain.usesStripe();
        WorkflowClient client = ContenderTemporal.connect(BaselineMain.environmentVariable("TEMPORAL_ADDRESS"));
        WorkerFactory factory = WorkerFactory.newInstance(client);
        Worker worker = factory.newWorker(
                QUEUE,
                WorkerOptions.newBuilder()
                        .setMaxConcurrentWorkflowTaskPollers(POLLERS)
                        .setMaxConcurrentActivityTaskPollers(POLLERS)
                        .setMaxConcurrentWorkflowTaskExecutionSize(SLOTS)
                        .setMaxConcurrentActivityExecutionSize(SLOTS)
                        .setMaxConcurrentLocalActivityExecutionSize(SLOTS)
                        // A cold JVM can stall for longer than the default of one second. Temporal would then fail the
                        // workflow task and run its local activities again, which pays twice.
                        .setDefaultDeadlockDetectionTimeout(ACTIVITY_TIMEOUT.toMillis())
                        .build());
        worker.registerWorkflowImplementationFactory(RefundFlow.class, () -> new ThreeSteps(local, limited));
        worker.registerActivitiesImplementations(steps);
        if (limited) {
            WorkerOptions limit = WorkerOptions.newBuilder()
                    .setMaxTaskQueueActivitiesPerSecond(
                            Integer.parseInt(BaselineMain.environmentVariable(CountingStripe.RATE_LIMIT_VARIABLE)))
                    .build();
            factory.newWorker(LIMITED_QUEUE, limit).registerActivitiesImplementations(steps);
        }
        factory.start();
        return refund -> {
            WorkflowOptions options = WorkflowOptions.newBuilder()
                    .setTaskQueue(QUEUE)
                    .setWorkflowId(ContenderTemporal.workflowId(refund.key()))
                    .setDisableEagerExecution(!local)
                    .build();
            client.newUntypedWorkflowStub(RefundFlow.class.getSimpleName(), options)
                    .start(refund);
        };
    }
}

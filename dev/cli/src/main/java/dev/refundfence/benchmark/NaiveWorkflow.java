package dev.refundfence.benchmark;

import dev.refundfence.benchmark.BaselineMain.Refund;
import dev.refundfence.workflow.contract.TaskQueues;
import io.temporal.activity.ActivityInterface;
import io.temporal.activity.ActivityOptions;
import io.temporal.activity.LocalActivityOptions;
import io.temporal.client.WorkflowClient;
import io.temporal.worker.Worker;
import io.temporal.worker.WorkerFactory;
import io.temporal.worker.WorkerOptions;
import io.temporal.workflow.Workflow;
import io.temporal.workflow.WorkflowInterface;
import io.temporal.workflow.WorkflowMethod;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;

/**
 * The benchmark's baseline, the Temporal workflow that most people would write: three activities with default retries, and nothing that
 * stops a retried or stalled activity from sending the refund again.
 */
public final class NaiveWorkflow {
    private static final Duration ACTIVITY_TIMEOUT = FakeLedger.READ_TIMEOUT.plusSeconds(1);

    // High enough that no task waits for a Temporal poller or execution slot, as it would with the default of five
    // pollers.
    private static final int POLLERS = 16;
    private static final int EXECUTION_SLOTS = 500;

    @WorkflowInterface
    public interface RefundFlow {
        @WorkflowMethod
        void refund(Refund refund) throws Exception;
    }

    @ActivityInterface
    public interface Steps {
        void store(Refund refund) throws SQLException;

        String send(Refund refund) throws IOException, InterruptedException;

        void complete(Refund refund, String receipt) throws SQLException;
    }

    private record RefundFlowImpl(boolean local) implements RefundFlow {
        @Override
        public void refund(Refund refund) throws Exception {
            Steps steps = local
                    ? Workflow.newLocalActivityStub(
                            Steps.class,
                            LocalActivityOptions.newBuilder()
                                    .setStartToCloseTimeout(ACTIVITY_TIMEOUT)
                                    .build())
                    : Workflow.newActivityStub(
                            Steps.class,
                            ActivityOptions.newBuilder()
                                    .setTaskQueue(TaskQueues.REFUNDS)
                                    .setStartToCloseTimeout(ACTIVITY_TIMEOUT)
                                    .build());
            steps.store(refund);
            String receipt = steps.send(refund);
            steps.complete(refund, receipt);
        }
    }

    private NaiveWorkflow() {}

    static void startWorker(Steps steps, boolean local) {
        WorkflowClient client = ContenderTemporal.connect(BaselineMain.environmentVariable("TEMPORAL_ADDRESS"));
        WorkerFactory factory = WorkerFactory.newInstance(client);
        Worker worker = factory.newWorker(
                TaskQueues.REFUNDS,
                WorkerOptions.newBuilder()
                        .setMaxConcurrentWorkflowTaskPollers(POLLERS)
                        .setMaxConcurrentActivityTaskPollers(POLLERS)
                        .setMaxConcurrentWorkflowTaskExecutionSize(EXECUTION_SLOTS)
                        .setMaxConcurrentActivityExecutionSize(EXECUTION_SLOTS)
                        .setMaxConcurrentLocalActivityExecutionSize(EXECUTION_SLOTS)
                        // A cold JVM can stall for longer than the default of one second. Temporal would then fail the
                        // workflow task and run its local activities again, which pays twice.
                        .setDefaultDeadlockDetectionTimeout(ACTIVITY_TIMEOUT.toMillis())
                        .build());
        worker.registerWorkflowImplementationFactory(RefundFlow.class, () -> new RefundFlowImpl(local));
        worker.registerActivitiesImplementations(steps);
        factory.start();
    }
}

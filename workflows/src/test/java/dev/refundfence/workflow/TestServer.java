package dev.refundfence.workflow;

import dev.refundfence.services.TemporalServer;
import dev.refundfence.workflow.contract.RefundSearchAttributes;
import dev.refundfence.workflow.contract.TaskQueues;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowClientOptions;
import io.temporal.serviceclient.WorkflowServiceStubs;
import io.temporal.serviceclient.WorkflowServiceStubsOptions;
import io.temporal.testing.TestEnvironmentOptions;
import io.temporal.testing.TestWorkflowEnvironment;
import io.temporal.worker.Worker;
import io.temporal.worker.WorkerFactory;

/** A Temporal server with a refund worker. It starts when it is first used, and is shared by all tests. */
final class TestServer {

    static final WorkflowClientOptions WORKER_OPTIONS = WorkflowClientOptions.newBuilder()
            // The default identity contains the host name, which must not get into the recorded histories.
            .setIdentity("test")
            .setDataConverter(RefundDataConverter.create())
            .build();

    private static WorkflowServiceStubs connection;

    private TestServer() {}

    static synchronized WorkflowServiceStubs connection() {
        if (connection == null) {
            connection = WorkflowServiceStubs.newServiceStubs(WorkflowServiceStubsOptions.newBuilder()
                    .setTarget(TemporalServer.shared().address())
                    .build());
            startWorker(connection, TaskQueues.REFUNDS);
        }
        return connection;
    }

    /** An in-memory server with the refund's search attributes, and without a worker. */
    static TestWorkflowEnvironment newEnvironment() {
        var options = TestEnvironmentOptions.newBuilder().setWorkflowClientOptions(WORKER_OPTIONS);
        RefundSearchAttributes.ALL.forEach(key -> options.registerSearchAttribute(key.getName(), key.getValueType()));
        return TestWorkflowEnvironment.newInstance(options.build());
    }

    static WorkerFactory startWorker(WorkflowServiceStubs connection, String taskQueue) {
        WorkerFactory factory = WorkerFactory.newInstance(WorkflowClient.newInstance(connection, WORKER_OPTIONS));
        register(factory.newWorker(taskQueue));
        factory.start();
        return factory;
    }

    static void register(Worker worker) {
        worker.registerWorkflowImplementationTypes(RefundWorkflowImpl.class);
        worker.registerActivitiesImplementations(FakeActivities.router());
    }
}

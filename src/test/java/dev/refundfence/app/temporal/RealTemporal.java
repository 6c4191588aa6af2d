package dev.refundfence.app.temporal;

import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.refundfence.services.TemporalServer;
import dev.refundfence.workflow.RefundDataConverter;
import io.temporal.api.taskqueue.v1.TaskQueue;
import io.temporal.api.workflowservice.v1.PollWorkflowTaskQueueRequest;
import io.temporal.api.workflowservice.v1.PollWorkflowTaskQueueResponse;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowClientOptions;
import io.temporal.serviceclient.WorkflowServiceStubs;
import io.temporal.serviceclient.WorkflowServiceStubsOptions;

/** A connection to the shared Temporal server, with the application's data converter. */
public record RealTemporal(WorkflowClient client) implements AutoCloseable {

    /** Skips the test if only the embedded test server is available. */
    public static RealTemporal connect() {
        TemporalServer server = TemporalServer.shared();
        assumeFalse(server.isEmbedded(), "needs a real Temporal server");
        return new RealTemporal(WorkflowClient.newInstance(
                WorkflowServiceStubs.newServiceStubs(WorkflowServiceStubsOptions.newBuilder()
                        .setTarget(server.address())
                        .build()),
                WorkflowClientOptions.newBuilder()
                        .setNamespace(server.namespace())
                        .setDataConverter(RefundDataConverter.create())
                        .build()));
    }

    /** Takes the queue's next workflow task and never completes it, like a worker that hangs. */
    public PollWorkflowTaskQueueResponse takeWorkflowTask(String queue) {
        return client.getWorkflowServiceStubs()
                .blockingStub()
                .pollWorkflowTaskQueue(PollWorkflowTaskQueueRequest.newBuilder()
                        .setNamespace(client.getOptions().getNamespace())
                        .setTaskQueue(TaskQueue.newBuilder().setName(queue))
                        .build());
    }

    @Override
    public void close() {
        client.getWorkflowServiceStubs().shutdownNow();
    }
}

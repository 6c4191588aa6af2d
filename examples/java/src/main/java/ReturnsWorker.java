import dev.refundfence.client.HttpRefundClient;
import dev.refundfence.client.RefundClient;
import dev.refundfence.core.Money;
import dev.refundfence.workflow.parent.RefundStep;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowOptions;
import io.temporal.serviceclient.WorkflowServiceStubs;
import io.temporal.serviceclient.WorkflowServiceStubsOptions;
import io.temporal.worker.Worker;
import io.temporal.worker.WorkerFactory;
import java.net.URI;

/** Starts an order service's worker, and runs one {@link ReturnWorkflow}. It reads the variables of caller.env. */
public class ReturnsWorker {

    public static void main(String[] arguments) {
        WorkflowClient temporal = WorkflowClient.newInstance(WorkflowServiceStubs.newServiceStubs(
                WorkflowServiceStubsOptions.newBuilder().setTarget(System.getenv("TEMPORAL_ADDRESS")).build()));
        URI address = URI.create(System.getenv("REFUND_FENCE_URL"));
        String secret = System.getenv("REFUND_FENCE_SECRET");
        Mailer mailer = (to, returnId, text) -> System.out.println("To " + to + ", about " + returnId + ": " + text);
        WorkerFactory workers = WorkerFactory.newInstance(temporal);

        RefundClient refunds = new HttpRefundClient(address, "shop", secret);
        Worker worker = workers.newWorker("returns");
        worker.registerWorkflowImplementationTypes(ReturnWorkflowImpl.class);
        worker.registerActivitiesImplementations(RefundStep.activities(refunds), mailer);

        workers.start();
        try {
            temporal.newWorkflowStub(ReturnWorkflow.class, WorkflowOptions.newBuilder().setTaskQueue("returns").build())
                    .returnReceived("RMA-104", "order-4711", new Money(1_000, "EUR"));
        } finally {
            workers.shutdownNow();
        }
    }
}

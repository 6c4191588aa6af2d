import dev.refundfence.workflow.contract.RefundRequest;
import dev.refundfence.workflow.contract.RefundResult;
import dev.refundfence.workflow.contract.RefundWorkflow;
import io.temporal.api.enums.v1.ParentClosePolicy;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowOptions;
import io.temporal.failure.ApplicationFailure;
import io.temporal.serviceclient.WorkflowServiceStubs;
import io.temporal.serviceclient.WorkflowServiceStubsOptions;
import io.temporal.worker.WorkerFactory;
import io.temporal.workflow.ChildWorkflowCancellationType;
import io.temporal.workflow.ChildWorkflowOptions;
import io.temporal.workflow.Workflow;
import io.temporal.workflow.WorkflowInterface;
import io.temporal.workflow.WorkflowMethod;
import java.time.Duration;

/** Runs an order service's workflow, which starts a refund as its child. It connects to {@code TEMPORAL_ADDRESS}. */
public class StartAsChild {

    @WorkflowInterface
    public interface ReturnWorkflow {
        @WorkflowMethod
        String takeBack(String key);
    }

    public static class ReturnWorkflowImpl implements ReturnWorkflow {
        @Override
        public String takeBack(String key) {
            RefundWorkflow refund = Workflow.newChildWorkflowStub(RefundWorkflow.class, ChildWorkflowOptions.newBuilder()
                    .setTaskQueue("refunds")
                    .setWorkflowId("refund/shop/" + key)
                    .setParentClosePolicy(ParentClosePolicy.PARENT_CLOSE_POLICY_ABANDON)
                    .setCancellationType(ChildWorkflowCancellationType.ABANDON)
                    .build());
            RefundResult result = refund.run(RefundRequest.of("shop", key, "order-4711", 1000, "EUR"));
            if (!result.operationKey().equals(key)) {
                throw ApplicationFailure.newFailure("This result belongs to another key.", "wrong_key");
            }
            return result.state() + ": " + result.message();
        }
    }

    public static void main(String[] arguments) {
        WorkflowClient temporal = WorkflowClient.newInstance(WorkflowServiceStubs.newServiceStubs(
                WorkflowServiceStubsOptions.newBuilder().setTarget(System.getenv("TEMPORAL_ADDRESS")).build()));
        WorkerFactory workers = WorkerFactory.newInstance(temporal);
        workers.newWorker("returns").registerWorkflowImplementationTypes(ReturnWorkflowImpl.class);
        workers.start();
        try {
            ReturnWorkflow parent = temporal.newWorkflowStub(ReturnWorkflow.class, WorkflowOptions.newBuilder()
                    .setTaskQueue("returns")
                    .setWorkflowRunTimeout(Duration.ofDays(30))
                    .build());
            System.out.println(parent.takeBack("RMA-104"));
        } finally {
            workers.shutdownNow();
        }
    }
}

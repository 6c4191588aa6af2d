import dev.refundfence.workflow.contract.RefundRequest;
import dev.refundfence.workflow.contract.RefundResult;
import dev.refundfence.workflow.contract.RefundWorkflow;
import io.temporal.api.enums.v1.WorkflowIdConflictPolicy;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowOptions;
import io.temporal.serviceclient.WorkflowServiceStubs;
import io.temporal.serviceclient.WorkflowServiceStubsOptions;

/** Starts a refund with a typed stub, and prints its outcome. It connects to {@code TEMPORAL_ADDRESS}. */
public class StartRefund {

    public static void main(String[] arguments) {
        WorkflowClient temporal = WorkflowClient.newInstance(WorkflowServiceStubs.newServiceStubs(
                WorkflowServiceStubsOptions.newBuilder().setTarget(System.getenv("TEMPORAL_ADDRESS")).build()));

        String key = "RMA-103";
        RefundWorkflow refund = temporal.newWorkflowStub(RefundWorkflow.class, WorkflowOptions.newBuilder()
                .setTaskQueue("refunds")
                .setWorkflowId("refund/shop/" + key)
                .setWorkflowIdConflictPolicy(WorkflowIdConflictPolicy.WORKFLOW_ID_CONFLICT_POLICY_USE_EXISTING)
                .build());
        RefundResult result = refund.run(RefundRequest.of("shop", key, "order-4711", 1000, "EUR"));
        if (!result.operationKey().equals(key)) {
            throw new IllegalStateException("This result belongs to another key. Start the workflow again.");
        }
        System.out.println(result.state() + ": " + result.message());
    }
}

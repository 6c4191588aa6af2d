import dev.refundfence.client.Acceptance;
import dev.refundfence.client.NewRefund;
import dev.refundfence.client.Refund;
import dev.refundfence.client.RefundClient;
import dev.refundfence.core.Money;
import dev.refundfence.workflow.contract.TemporalRefundClient;
import io.temporal.client.WorkflowClient;
import io.temporal.serviceclient.WorkflowServiceStubs;
import io.temporal.serviceclient.WorkflowServiceStubsOptions;
import java.net.URI;
import java.time.Duration;

/** Starts a refund's workflow from ordinary code, and prints its outcome. It reads the variables of caller.env. */
public class StartRefund {

    public static void main(String[] arguments) throws Exception {
        WorkflowClient temporal = WorkflowClient.newInstance(WorkflowServiceStubs.newServiceStubs(
                WorkflowServiceStubsOptions.newBuilder().setTarget(System.getenv("TEMPORAL_ADDRESS")).build()));
        URI address = URI.create(System.getenv("REFUND_FENCE_URL"));
        String secret = System.getenv("REFUND_FENCE_SECRET");

        RefundClient refunds = new TemporalRefundClient(temporal, address, "shop", secret);
        Acceptance answer = refunds.request(new NewRefund("RMA-103", "order-4711", new Money(1_000, "EUR")));
        if (!answer.isAccepted()) {
            throw new IllegalStateException(answer.toString());
        }
        Refund refund = refunds.await("RMA-103", Duration.ofMinutes(5));
        System.out.println(refund.state() + ": " + refund.paidAmount());
    }
}

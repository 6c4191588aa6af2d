import dev.refundfence.client.Acceptance;
import dev.refundfence.client.NewRefund;
import dev.refundfence.client.Refund;
import dev.refundfence.client.RefundClient;
import dev.refundfence.core.Money;
import dev.refundfence.workflow.contract.TemporalRefundClient;
import io.temporal.client.WorkflowClient;
import io.temporal.serviceclient.WorkflowServiceStubs;
import io.temporal.serviceclient.WorkflowServiceStubsOptions;
import java.time.Duration;

/** Starts a refund's workflow, and prints its outcome. It may be run again with the same key, and pays once. */
public class StartRefund {

    public static void main(String[] arguments) throws Exception {
        String address = System.getenv("TEMPORAL_ADDRESS");
        if (arguments.length != 3 || !arguments[2].matches("\\d+") || address == null) {
            System.err.println("usage: StartRefund KEY PAYMENT_ID CENTS");
            System.err.println("It reads TEMPORAL_ADDRESS, REFUND_FENCE_CALLER and REFUND_FENCE_SECRET.");
            System.exit(2);
        }
        String caller = System.getenv("REFUND_FENCE_CALLER");
        String secret = System.getenv("REFUND_FENCE_SECRET");
        String key = arguments[0];
        String paymentId = arguments[1];
        long cents = Long.parseLong(arguments[2]);
        WorkflowClient temporal = WorkflowClient.newInstance(WorkflowServiceStubs.newServiceStubs(
                WorkflowServiceStubsOptions.newBuilder().setTarget(address).build()));

        RefundClient refunds = new TemporalRefundClient(temporal, caller, secret);
        Acceptance answer = refunds.request(new NewRefund(key, paymentId, new Money(cents, "EUR")));
        if (answer instanceof Acceptance.Accepted || answer instanceof Acceptance.AlreadyAccepted) {
            Refund refund = refunds.await(key, Duration.ofHours(1));
            System.out.println(key + " " + refund.state());
        } else {
            System.err.println(answer);
            System.exit(1);
        }
    }
}

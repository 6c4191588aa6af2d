import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.refundfence.client.NewPayment;
import dev.refundfence.client.NewRefund;
import dev.refundfence.client.testkit.FakeRefundClient;
import dev.refundfence.core.Money;
import io.temporal.testing.TestWorkflowEnvironment;
import io.temporal.workflow.CompletablePromise;
import io.temporal.workflow.SignalMethod;
import io.temporal.workflow.Workflow;
import io.temporal.workflow.WorkflowInterface;
import io.temporal.workflow.WorkflowMethod;
import org.junit.jupiter.api.Test;

public class BankReturnsTest {

    @WorkflowInterface
    public interface OrderWorkflow {
        @WorkflowMethod
        String run(String orderId);

        @SignalMethod
        void refundReturned(String key);
    }

    public static class OrderWorkflowImpl implements OrderWorkflow {
        private final CompletablePromise<String> returnedKey = Workflow.newPromise();

        @Override
        public String run(String orderId) {
            return returnedKey.get();
        }

        @Override
        public void refundReturned(String key) {
            returnedKey.complete(key);
        }
    }

    @Test
    void returned_refund_signals_its_order() {
        try (var temporal = TestWorkflowEnvironment.newInstance()) {
            temporal.newWorker("returns").registerWorkflowImplementationTypes(OrderWorkflowImpl.class);
            temporal.start();
            var refunds = new FakeRefundClient();
            var bankReturns = new BankReturns(refunds, temporal.getWorkflowClient());
            var amount = new Money(1_000, "EUR");
            refunds.request(new NewRefund("RMA-1", new NewPayment("order-1", "stripe", "pi_1", amount), amount));
            String cursor = bankReturns.signalReturnsSince(null);

            refunds.returnRefund("RMA-1");
            bankReturns.signalReturnsSince(cursor);

            assertEquals("RMA-1", temporal.getWorkflowClient().newUntypedWorkflowStub("order-1").getResult(String.class));
        }
    }
}

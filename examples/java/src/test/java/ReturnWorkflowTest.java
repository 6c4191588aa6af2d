import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.refundfence.client.NewPayment;
import dev.refundfence.client.testkit.FakeRefundClient;
import dev.refundfence.core.Money;
import dev.refundfence.workflow.parent.RefundStep;
import io.temporal.client.WorkflowOptions;
import io.temporal.testing.TestWorkflowEnvironment;
import io.temporal.worker.Worker;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class ReturnWorkflowTest {
    @AutoClose
    final TestWorkflowEnvironment temporal = TestWorkflowEnvironment.newInstance();
    final FakeRefundClient refunds = new FakeRefundClient();
    final List<String> emails = new CopyOnWriteArrayList<>();

    @Test
    void customer_is_emailed_after_a_review() {
        Mailer mailer = (to, _, text) -> emails.add(to + ": " + text);
        Worker worker = temporal.newWorker("returns");
        worker.registerWorkflowImplementationTypes(ReturnWorkflowImpl.class);
        worker.registerActivitiesImplementations(RefundStep.activities(refunds), mailer);
        temporal.start();
        refunds.register(new NewPayment("order-1", "stripe", "pi_1", new Money(8_400, "EUR")));
        refunds.sendToReview("RMA-1");
        temporal.registerDelayedCallback(Duration.ofHours(1), () -> refunds.payAnotherWay("RMA-1"));

        temporal.getWorkflowClient()
                .newWorkflowStub(ReturnWorkflow.class, WorkflowOptions.newBuilder().setTaskQueue("returns").build())
                .returnReceived("RMA-1", "order-1", new Money(1_000, "EUR"));

        assertEquals(List.of("customer: You have already received your money"), emails);
        assertEquals(List.of(), refunds.paidRefunds());
    }
}

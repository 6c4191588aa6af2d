import dev.refundfence.core.Money;
import io.temporal.workflow.WorkflowInterface;
import io.temporal.workflow.WorkflowMethod;

/** An order service's workflow: a return is received, the customer is refunded, and somebody is told the outcome. */
@WorkflowInterface
public interface ReturnWorkflow {

    @WorkflowMethod
    void returnReceived(String returnId, String paymentId, Money amount);
}

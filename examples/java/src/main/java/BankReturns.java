import dev.refundfence.client.OutcomePage;
import dev.refundfence.client.Refund;
import dev.refundfence.client.RefundClient;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowOptions;

/** Turns a refund that the bank has returned into a signal to the order's workflow. */
public record BankReturns(RefundClient refunds, WorkflowClient temporal) {

    /** Signals the returns of one page. Pass null at first, and store the cursor that this method returns. */
    public String signalReturnsSince(String cursor) {
        OutcomePage page = refunds.outcomes(cursor);
        for (Refund refund : page.refunds()) {
            if (refund.state() == Refund.State.RETURNED) {
                String order = refund.request().paymentId();
                var options = WorkflowOptions.newBuilder().setTaskQueue("returns").setWorkflowId(order).build();
                temporal.newUntypedWorkflowStub("OrderWorkflow", options)
                        .signalWithStart("refundReturned", new Object[] {refund.key()}, new Object[] {order});
            }
        }
        return page.nextCursor();
    }
}

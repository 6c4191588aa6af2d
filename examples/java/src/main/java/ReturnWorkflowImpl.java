import dev.refundfence.client.NewRefund;
import dev.refundfence.core.Money;
import dev.refundfence.workflow.parent.RefundStep;
import dev.refundfence.workflow.parent.RefundStep.OnCancel;
import dev.refundfence.workflow.parent.RefundStepOutcome;
import dev.refundfence.workflow.parent.RefundStepOutcome.Cancelled;
import dev.refundfence.workflow.parent.RefundStepOutcome.Failed;
import dev.refundfence.workflow.parent.RefundStepOutcome.KeyReused;
import dev.refundfence.workflow.parent.RefundStepOutcome.Lost;
import dev.refundfence.workflow.parent.RefundStepOutcome.PaidAnotherWay;
import dev.refundfence.workflow.parent.RefundStepOutcome.Rejected;
import dev.refundfence.workflow.parent.RefundStepOutcome.Returned;
import dev.refundfence.workflow.parent.RefundStepOutcome.Succeeded;
import dev.refundfence.workflow.parent.RefundStepOutcome.TakenOver;
import io.temporal.activity.ActivityOptions;
import io.temporal.workflow.Workflow;
import java.time.Duration;

public class ReturnWorkflowImpl implements ReturnWorkflow {

    private final Mailer mailer = Workflow.newActivityStub(
            Mailer.class, ActivityOptions.newBuilder().setStartToCloseTimeout(Duration.ofSeconds(30)).build());

    @Override
    public void returnReceived(String returnId, String paymentId, Money amount) {
        RefundStepOutcome outcome = RefundStep.run(new NewRefund(returnId, paymentId, amount), OnCancel.CANCEL_REFUND);
        // The detached scope sends the email even if this workflow was cancelled.
        Workflow.newDetachedCancellationScope(() -> {
            switch (outcome) {
                case Succeeded refund -> mailer.email("customer", returnId, "We have refunded " + refund.paid());
                case PaidAnotherWay _ -> mailer.email("customer", returnId, "You have already received your money");
                case Cancelled _ -> mailer.email("customer", returnId, "Your refund was cancelled");
                case Failed _, Returned _, Rejected _ -> mailer.email("support", returnId, "Not paid: " + outcome);
                case TakenOver _, KeyReused _, Lost _ -> mailer.email("support", returnId, "Check first: " + outcome);
            }
        }).run();
    }
}

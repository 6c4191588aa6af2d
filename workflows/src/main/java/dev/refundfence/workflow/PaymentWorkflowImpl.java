package dev.refundfence.workflow;

import dev.refundfence.refund.RefusalCode;
import dev.refundfence.workflow.contract.PaymentRequest;
import dev.refundfence.workflow.contract.PaymentWorkflow;
import dev.refundfence.workflow.contract.PaymentWorkflow.PaymentActivity;
import dev.refundfence.workflow.contract.PaymentWorkflow.RegisterResult;
import io.temporal.activity.ActivityOptions;
import io.temporal.workflow.Workflow;
import org.jspecify.annotations.Nullable;

/** Registers a payment in one activity, which is retried while the database is unavailable. */
public final class PaymentWorkflowImpl implements PaymentWorkflow {

    @Override
    public RegisterResult register(@Nullable PaymentRequest request) {
        if (request == null) {
            return RegisterResult.refused(
                    RefusalCode.BODY_INVALID,
                    "the request must be a JSON object with the fields and types of PaymentRequest");
        }
        ActivityOptions.Builder options = RefundSteps.nonLocalStepOptions("register " + request.paymentId());
        // If the request has no amount, or declares refunds that were already made, the activity asks the provider,
        // which may be slow. Other registrations keep the short time-out, because Temporal retries a dead worker's
        // activity only when it has timed out.
        if (request.capturedMinor() == null
                || (request.earlierRefunds() != null
                        && !request.earlierRefunds().isEmpty())) {
            options.setStartToCloseTimeout(RefundSteps.PAYMENT_READ_TIMEOUT);
        }
        return Workflow.newActivityStub(PaymentActivity.class, options.build()).register(request);
    }
}

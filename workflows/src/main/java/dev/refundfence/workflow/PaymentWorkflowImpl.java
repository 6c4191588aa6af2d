package dev.refundfence.workflow;

import dev.refundfence.refund.RefusalCode;
import dev.refundfence.workflow.contract.PaymentOrder;
import dev.refundfence.workflow.contract.PaymentWorkflow;
import dev.refundfence.workflow.contract.PaymentWorkflow.PaymentActivity;
import dev.refundfence.workflow.contract.PaymentWorkflow.RegisterResult;
import io.temporal.activity.ActivityOptions;
import io.temporal.workflow.Workflow;
import org.jspecify.annotations.Nullable;

/** Registers a payment in one activity, which is retried while the database is unavailable. */
public final class PaymentWorkflowImpl implements PaymentWorkflow {

    @Override
    public RegisterResult register(@Nullable PaymentOrder order) {
        if (order == null) {
            return RegisterResult.refused(
                    RefusalCode.BODY_INVALID,
                    "the order must be a JSON object with the fields and types of PaymentOrder");
        }
        ActivityOptions.Builder options = RefundSteps.options("register " + order.paymentId());
        // Without an amount or with earlier refunds, the provider is asked, which may be slow. Other registrations keep
        // the short time-out, because a dead worker's activity is retried only after it.
        if (order.capturedMinor() == null
                || (order.earlierRefunds() != null && !order.earlierRefunds().isEmpty())) {
            options.setStartToCloseTimeout(RefundSteps.INTAKE_TIMEOUT);
        }
        return Workflow.newActivityStub(PaymentActivity.class, options.build()).register(order);
    }
}

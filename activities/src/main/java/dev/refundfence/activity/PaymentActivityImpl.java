package dev.refundfence.activity;

import dev.refundfence.refund.AcceptAnswer;
import dev.refundfence.refund.PaymentRequest;
import dev.refundfence.refund.RefusalCode;
import dev.refundfence.store.intake.RegisterAnswer;
import dev.refundfence.workflow.contract.PaymentOrder;
import dev.refundfence.workflow.contract.PaymentOrders;
import dev.refundfence.workflow.contract.PaymentWorkflow.PaymentActivity;
import dev.refundfence.workflow.contract.PaymentWorkflow.RegisterResult;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Registers payments that come through Temporal. Thread-safe. */
public record PaymentActivityImpl(OrderVerifier verifier, Registrations registrations) implements PaymentActivity {

    private static final Logger LOG = LoggerFactory.getLogger(PaymentActivityImpl.class);

    @Override
    public RegisterResult register(PaymentOrder order) {
        return StepRunner.run("register", () -> store(order));
    }

    RegisterResult store(PaymentOrder order) {
        return switch (PaymentOrders.parse(order)) {
            case PaymentOrders.Parsed parsed -> register(order, parsed.request());
            case PaymentOrders.Refused refused -> RegisterResult.refused(refused.code(), refused.message());
        };
    }

    private RegisterResult register(PaymentOrder order, PaymentRequest request) {
        AcceptAnswer.Refused refusal =
                verifier.verify(request.scope(), order.signature(), signer -> signer.signPayment(order));
        if (refusal == null) {
            return toResult(registrations.register(request));
        }
        LOG.warn("{}: payment {}/{} is not registered", refusal.code().word(), request.scope(), request.paymentId());
        return RegisterResult.refused(RefusalCode.of(refusal.code().word()), refusal.message());
    }

    private static RegisterResult toResult(RegisterAnswer answer) {
        return switch (answer) {
            case RegisterAnswer.Registered r -> RegisterResult.of(RegisterResult.REGISTERED);
            case RegisterAnswer.AlreadyRegistered s -> RegisterResult.of(RegisterResult.SAME);
            case RegisterAnswer.Refused r -> RegisterResult.refused(r.code(), r.message());
        };
    }
}

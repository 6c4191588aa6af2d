package dev.refundfence.activity;

import dev.refundfence.engine.intake.RegisterAnswer;
import dev.refundfence.engine.intake.Registrations;
import dev.refundfence.refund.AcceptAnswer;
import dev.refundfence.refund.RefusalCode;
import dev.refundfence.refund.ValidPaymentRequest;
import dev.refundfence.workflow.contract.PaymentRequest;
import dev.refundfence.workflow.contract.PaymentRequestValidator;
import dev.refundfence.workflow.contract.PaymentWorkflow.PaymentActivity;
import dev.refundfence.workflow.contract.PaymentWorkflow.RegisterResult;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Registers payments that come through Temporal. Thread-safe. */
public record PaymentActivityImpl(RequestVerifier verifier, Registrations registrations) implements PaymentActivity {

    private static final Logger LOG = LoggerFactory.getLogger(PaymentActivityImpl.class);

    @Override
    public RegisterResult register(PaymentRequest request) {
        return StepRunner.run("register", () -> verifyAndRegister(request));
    }

    private RegisterResult verifyAndRegister(PaymentRequest request) {
        return switch (PaymentRequestValidator.parse(request)) {
            case PaymentRequestValidator.Parsed parsed -> register(request, parsed.request());
            case PaymentRequestValidator.Refused refused -> RegisterResult.refused(refused.code(), refused.message());
        };
    }

    private RegisterResult register(PaymentRequest paymentRequest, ValidPaymentRequest request) {
        AcceptAnswer.Refused refusal = verifier.verify(
                request.caller(), paymentRequest.signature(), signer -> signer.signPayment(paymentRequest));
        if (refusal == null) {
            return toResult(registrations.register(request));
        }
        LOG.warn("{}: payment {}/{} is not registered", refusal.code().word(), request.caller(), request.paymentId());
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

package dev.refundfence.engine.intake;

import dev.refundfence.engine.books.Payments;
import dev.refundfence.engine.books.Payments.StoredPayment;
import dev.refundfence.refund.AcceptAnswer;
import dev.refundfence.refund.RefusalCode;
import dev.refundfence.refund.ValidRefundRequest;
import org.jspecify.annotations.Nullable;

/**
 * Takes a refund request from HTTP, Temporal or the operators' web pages: registers the payment that it carries, and has
 * {@link RefundIntake} accept the refund. Idempotent. Thread-safe.
 */
public record RefundRequests(RefundIntake intake, Payments payments, Registrations registrations) {

    /** A copy that starts no workflow for an accepted refund, for use inside the refund's own workflow. */
    public RefundRequests withoutWorkflowStart() {
        return new RefundRequests(intake.withoutWorkflowStart(), payments, registrations);
    }

    /**
     * Like {@link RefundIntake#accept(ValidRefundRequest, String)}, but first registers the payment if the request carries one. That
     * payment stays registered even if the refund is refused. If the payment is already stored under another payment id, the refund refers
     * to that id: see {@link Registrations#findOrRegister}.
     */
    public AcceptAnswer accept(ValidRefundRequest request, @Nullable String operator) {
        if (request.payment() == null) {
            return acceptForRegisteredPayment(request, operator);
        }
        return switch (registrations.findOrRegister(
                request.payment(), request.key().operationKey())) {
            case RegisterAnswer.Registered(StoredPayment stored) ->
                acceptForRegisteredPayment(withStoredPaymentId(stored, request), operator);
            case RegisterAnswer.AlreadyRegistered(StoredPayment stored) ->
                acceptForRegisteredPayment(withStoredPaymentId(stored, request), operator);
            case RegisterAnswer.Refused(RefusalCode code, String message) ->
                intake.refuse(request, operator, new AcceptAnswer.Refused(code, "payment: " + message));
        };
    }

    private static ValidRefundRequest withStoredPaymentId(StoredPayment stored, ValidRefundRequest request) {
        return new ValidRefundRequest(
                request.key(), stored.payment().paymentId(), request.amount(), request.extras(), request.payment());
    }

    private AcceptAnswer acceptForRegisteredPayment(ValidRefundRequest request, @Nullable String operator) {
        AcceptAnswer.Accepted accepted = operator == null ? intake.tryToAccept(request, sql -> {}) : null;
        if (accepted != null) {
            return accepted;
        }
        // If the request exceeds what is refundable, the cause may be that more was captured after the payment was
        // registered. A refusal would be final for this operation key, so first ask the provider for the captured
        // amount.
        StoredPayment stored =
                payments.find(request.key().caller(), request.paymentId()).orElse(null);
        if (stored != null
                && request.amount().minor() > stored.refundableMinor()
                && registrations.mayHaveFurtherCapture(stored.payment())
                && !intake.exists(request.key())
                && registrations.refreshCapture(stored.payment()) instanceof RegisterAnswer.Refused refused
                && refused.code() == RefusalCode.PROVIDER_UNAVAILABLE) {
            return intake.refuse(request, operator, new AcceptAnswer.Refused(refused.code(), refused.message()));
        }
        return intake.accept(request, operator);
    }
}

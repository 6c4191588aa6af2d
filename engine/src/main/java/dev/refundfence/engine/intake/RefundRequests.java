package dev.refundfence.engine.intake;

import dev.refundfence.engine.books.Payments;
import dev.refundfence.engine.books.Payments.StoredPayment;
import dev.refundfence.engine.types.Requester;
import dev.refundfence.provider.ProviderGateway.FoundPayment;
import dev.refundfence.refund.IntakeResult;
import dev.refundfence.refund.RejectionCode;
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

    /** See {@link RefundIntake#withoutActingAlone}. */
    public RefundRequests withoutActingAlone() {
        return new RefundRequests(intake.withoutActingAlone(), payments, registrations);
    }

    /**
     * Like {@link RefundIntake#accept(ValidRefundRequest, Requester)}, but first registers the payment if the request carries one. That
     * payment stays registered even if the refund is rejected. If the payment is already stored under another payment id, the refund refers
     * to that id: see {@link Registrations#findOrRegister}.
     */
    public IntakeResult accept(ValidRefundRequest request, Requester requester) {
        if (request.payment() == null) {
            return acceptForRegisteredPayment(request, requester);
        }
        return switch (registrations.findOrRegister(
                request.payment(), request.key().operationKey())) {
            case RegistrationResult.Registered(StoredPayment stored) ->
                acceptForRegisteredPayment(
                        request.withPaymentId(stored.payment().paymentId()), requester);
            case RegistrationResult.AlreadyRegistered(StoredPayment stored) ->
                acceptForRegisteredPayment(
                        request.withPaymentId(stored.payment().paymentId()), requester);
            case RegistrationResult.Rejected(RejectionCode code, String message) ->
                intake.reject(request, new IntakeResult.Rejected(code, "payment: " + message));
        };
    }

    private IntakeResult acceptForRegisteredPayment(ValidRefundRequest asked, Requester requester) {
        IntakeResult.Accepted accepted =
                requester instanceof Requester.Shop ? intake.tryToAccept(asked, sql -> {}) : null;
        if (accepted != null) {
            return accepted;
        }
        StoredPayment stored =
                payments.find(asked.key().caller(), asked.paymentId()).orElse(null);
        // The request may name the payment by its second id.
        ValidRefundRequest request =
                stored == null ? asked : asked.withPaymentId(stored.payment().paymentId());
        // Another balance than the seen one is rejected for good even while the provider is down. Otherwise the
        // request would be repeated until the first refund is cancelled, and then be paid.
        IntakeResult.Rejected deferral = stored == null ? null : askProviderIfNeeded(request, stored);
        if (stored != null && deferral != null && !request.hasSeenOtherBalanceThan(stored.refundableMinor())) {
            return intake.reject(request, deferral);
        }
        return intake.accept(request, requester);
    }

    /**
     * Brings the payment up to date before a new key gets a final answer that depends on the balance. For example, 40.00 were registered,
     * and 100.00 are captured by now. Returns a rejection that leaves the key free if the balance is not known yet, and otherwise null.
     */
    private IntakeResult.@Nullable Rejected askProviderIfNeeded(ValidRefundRequest request, StoredPayment stored) {
        boolean needsBalance = request.all() || request.hasSeenOtherBalanceThan(stored.refundableMinor());
        boolean needsCapture = request.amount().minor() > stored.refundableMinor()
                && registrations.showsCapturesAndRefunds(stored.payment());
        if (!(needsBalance || needsCapture) || stored.payment().isMovedAway() || intake.exists(request.key())) {
            return null;
        }
        try {
            FoundPayment found = registrations.findFurtherCapture(stored.payment());
            // The refunds are read too, because one of them may be this request, sent before a restore.
            CaughtUp caughtUp = registrations.catchUp(stored.payment(), found, true);
            return request.all() && registrations.mayHaveUnlistedReturn(stored, caughtUp)
                    ? new IntakeResult.Rejected(
                            RejectionCode.BALANCE_RESERVED,
                            "all: what is left of the payment is not known yet, because another refund may have come back;"
                                    + " nothing was stored: ask again later with the same key")
                    : null;
        } catch (RegistrationResult.RejectedException rejected) {
            return rejected.isUnanswered()
                    ? new IntakeResult.Rejected(
                            RejectionCode.PROVIDER_UNAVAILABLE,
                            rejected.toAnswer().message())
                    : null;
        }
    }
}

package dev.refundfence.engine.intake;

import dev.refundfence.engine.books.Payments;
import dev.refundfence.engine.books.Payments.StoredPayment;
import dev.refundfence.engine.types.Requester;
import dev.refundfence.engine.types.UnpaidItem;
import dev.refundfence.provider.ProviderGateway.FoundPayment;
import dev.refundfence.refund.IntakeResult;
import dev.refundfence.refund.RejectionCode;
import dev.refundfence.refund.ValidRefundRequest;
import org.jspecify.annotations.Nullable;

/**
 * The entry point for refund requests from HTTP, Temporal and the desk. Registers the payment if the request includes one, and then passes
 * the request to {@link RefundIntake}. Idempotent.
 */
public record RefundRequests(RefundIntake intake, Payments payments, Registrations registrations) {

    /** A copy that starts no workflow for an accepted refund, for use inside the refund's own workflow. */
    public RefundRequests withoutWorkflowStart() {
        return new RefundRequests(intake.withoutWorkflowStart(), payments, registrations);
    }

    /** See {@link RefundIntake#alwaysRequiringApproval}. */
    public RefundRequests alwaysRequiringApproval() {
        return new RefundRequests(intake.alwaysRequiringApproval(), payments, registrations);
    }

    /** See {@link RefundIntake#madeFrom}. */
    public RefundRequests madeFrom(UnpaidItem item) {
        return new RefundRequests(intake.madeFrom(item), payments, registrations);
    }

    /**
     * Like {@link RefundIntake#accept(ValidRefundRequest, Requester)}, but first registers the payment if the request includes one. That
     * payment stays registered even if the refund is rejected. If the payment is already stored under another payment ID, the refund refers
     * to that ID: see {@link Registrations#findOrRegister}.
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

    private IntakeResult acceptForRegisteredPayment(ValidRefundRequest original, Requester requester) {
        IntakeResult.Accepted accepted =
                requester instanceof Requester.Shop ? intake.tryToAccept(original, tx -> {}) : null;
        if (accepted != null) {
            return accepted;
        }
        StoredPayment stored =
                payments.find(original.key().caller(), original.paymentId()).orElse(null);
        // The request may identify the payment by its second ID.
        ValidRefundRequest request = stored == null
                ? original
                : original.withPaymentId(stored.payment().paymentId());
        // If the balance differs from the one that the caller saw, reject the request permanently, even while the
        // provider is down. Otherwise the caller would retry until the first refund is cancelled, and the request would
        // then be paid.
        IntakeResult.Rejected deferral = stored == null ? null : refreshPaymentIfNeeded(request, stored);
        if (stored != null && deferral != null && !request.seenBalanceDiffersFrom(stored.refundableMinor())) {
            return intake.reject(request, deferral);
        }
        return intake.accept(request, requester);
    }

    /**
     * Refreshes the payment from its provider before a new key gets a final result that depends on the balance. For example, 40.00 was
     * registered, but 100.00 has been captured by now.
     *
     * @return a rejection that leaves the key unused if the balance is not known yet; otherwise null
     */
    private IntakeResult.@Nullable Rejected refreshPaymentIfNeeded(ValidRefundRequest request, StoredPayment stored) {
        boolean needsBalance = request.all() || request.seenBalanceDiffersFrom(stored.refundableMinor());
        boolean needsCapture = request.amount().minor() > stored.refundableMinor()
                && registrations.showsCapturesAndRefunds(stored.payment());
        if (!(needsBalance || needsCapture) || stored.payment().isMovedAway() || intake.exists(request.key())) {
            return null;
        }
        try {
            FoundPayment found = registrations.findFurtherCapture(stored.payment());
            // The refunds are read too, because one of them may be this request, sent before a restore.
            RefreshResult refreshed = registrations.refresh(stored.payment(), found, true);
            return request.all() && registrations.mayHaveUnlistedReturn(stored, refreshed)
                    ? new IntakeResult.Rejected(
                            RejectionCode.BALANCE_RESERVED,
                            "all: the refundable balance is not known yet, because another refund may have been returned."
                                    + " Nothing was stored. Retry later with the same key")
                    : null;
        } catch (RegistrationResult.RejectedException rejected) {
            return rejected.isUnanswered()
                    ? new IntakeResult.Rejected(
                            RejectionCode.PROVIDER_UNAVAILABLE,
                            rejected.toResult().message())
                    : null;
        }
    }
}

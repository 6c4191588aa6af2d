package dev.refundfence.engine;

import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.batch.Withdrawals;
import dev.refundfence.engine.books.Payments;
import dev.refundfence.engine.books.Payments.StoredPayment;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.intake.Cancellations;
import dev.refundfence.engine.intake.Canceller;
import dev.refundfence.engine.intake.PaymentRefreshes;
import dev.refundfence.engine.intake.RefundIntake;
import dev.refundfence.engine.intake.RegistrationResult;
import dev.refundfence.engine.intake.Registrations;
import dev.refundfence.engine.intake.RequestSource;
import dev.refundfence.engine.types.Requester;
import dev.refundfence.refund.CancellationResult;
import dev.refundfence.refund.IntakeResult;
import dev.refundfence.refund.RejectionCode;
import dev.refundfence.refund.ValidRefundRequest;

/**
 * Requests, previews and cancels single refunds, for the HTTP API, Temporal and the desk. Each method is idempotent. Call it outside a
 * transaction, because a request may call the provider. Thread-safe.
 */
public final class Refunds {

    private final Payments payments;
    private final Registrations registrations;
    private final PaymentRefreshes refreshes;
    private final RefundIntake intake;
    private final Cancellations cancellations;
    private final Withdrawals withdrawals;

    Refunds(
            Payments payments,
            Registrations registrations,
            PaymentRefreshes refreshes,
            RefundIntake intake,
            Cancellations cancellations,
            Withdrawals withdrawals) {
        this.payments = payments;
        this.registrations = registrations;
        this.refreshes = refreshes;
        this.intake = intake;
        this.cancellations = cancellations;
        this.withdrawals = withdrawals;
    }

    /**
     * Stores the refund, or returns the result that is already stored under its key. {@link RefundIntake#accept} lists the possible
     * results.
     *
     * <p>If the request includes its payment, that is registered first, and stays registered even if the refund is rejected. If the payment
     * is already stored under another payment ID, the refund refers to that ID: see {@link Registrations#findOrRegister}.
     */
    public IntakeResult request(ValidRefundRequest request, RequestSource source) {
        if (source instanceof RequestSource.Http(RequestSource.SharedStep step) && step != null) {
            // A registration commits by itself, so the step cannot wait for the refund's transaction in that case.
            IntakeResult.Accepted accepted =
                    request.payment() == null ? intake.tryToAccept(request, source, step::runIn) : null;
            if (accepted != null) {
                step.markCommitted();
                return accepted;
            }
            step.runAlone();
        }

        if (request.payment() == null) {
            return accept(request, source);
        }
        return switch (registrations.findOrRegister(
                request.payment(), request.key().operationKey())) {
            case RegistrationResult.Registered(StoredPayment stored) ->
                accept(request.withPaymentId(stored.payment().paymentId()), source);
            case RegistrationResult.AlreadyRegistered(StoredPayment stored) ->
                accept(request.withPaymentId(stored.payment().paymentId()), source);
            case RegistrationResult.Rejected(RejectionCode code, String message) ->
                intake.reject(request, new IntakeResult.Rejected(code, "payment: " + message));
        };
    }

    private IntakeResult accept(ValidRefundRequest original, RequestSource source) {
        IntakeResult.Accepted accepted =
                source.requester() instanceof Requester.Shop ? intake.tryToAccept(original, source, tx -> {}) : null;
        if (accepted != null) {
            return accepted;
        }

        StoredPayment stored =
                payments.find(original.key().caller(), original.paymentId()).orElse(null);
        if (stored == null) {
            return intake.accept(original, source);
        }
        // The request may identify the payment by its second ID.
        ValidRefundRequest request = original.withPaymentId(stored.payment().paymentId());

        if (refreshes.isNeededFor(request, stored) && !intake.exists(request.key())) {
            IntakeResult.Rejected deferral = refreshes.refreshFor(request, stored);
            // If the balance differs from the one that the caller saw, reject the request permanently, even while the
            // provider is down. Otherwise the caller would retry until the first refund is cancelled, and the request
            // would then be paid.
            if (deferral != null && !request.seenBalanceDiffersFrom(stored.refundableMinor())) {
                return intake.reject(request, deferral);
            }
        }
        return intake.accept(request, source);
    }

    /** Returns what {@link #request} would return now, by our own records. Calls no provider, and stores, logs and counts nothing. */
    public IntakeResult preview(ValidRefundRequest request, RequestSource.Operator operator) {
        return intake.preview(request, operator);
    }

    /**
     * Cancels the refund with this key if it cannot have been paid, and withdraws the lines of batches that list the key.
     *
     * @throws RecoveryModeException in recovery mode
     */
    public CancellationResult cancel(RefundKey key, Canceller canceller) {
        CancellationResult result = cancellations.cancel(key, canceller);
        // Cancelling a workflow concerns only that workflow's refund, so it withdraws no line if it comes too late.
        if (canceller instanceof Canceller.Workflow && !(result instanceof CancellationResult.Cancelled)) {
            return result;
        }
        return withdrawals.afterCancel(key, canceller, result);
    }

    /**
     * Cancels the key of a request that the inbox lists as rejected: see {@link Cancellations#dismissRejected}.
     *
     * @return false, with nothing changed, if the request is not listed
     * @throws RecoveryModeException in recovery mode
     */
    public boolean dismissRejected(Scope scope, RefundKey key, String operator, String reason) {
        boolean isDismissed = cancellations.dismissRejected(scope, key, operator, reason);
        if (isDismissed) {
            withdrawals.afterCancel(key, Canceller.SHOP, new CancellationResult.CancelledBeforeRequest(true));
        }
        return isDismissed;
    }

    /**
     * Answers a request that is not authentic: with the stored result if it repeats a stored request, otherwise with {@code rejection}.
     * Stores nothing.
     */
    public IntakeResult rejectUnauthenticated(ValidRefundRequest request, IntakeResult.Rejected rejection) {
        return intake.rejectUnauthenticated(request, rejection);
    }

    /** Whether a refund has this key. A tombstone is not a refund. */
    public boolean isStored(RefundKey key) {
        return intake.exists(key);
    }
}

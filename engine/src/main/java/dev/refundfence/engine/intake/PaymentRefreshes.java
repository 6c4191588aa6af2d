package dev.refundfence.engine.intake;

import dev.refundfence.core.Money;
import dev.refundfence.engine.books.Payment;
import dev.refundfence.engine.books.Payments;
import dev.refundfence.engine.books.Payments.StoredPayment;
import dev.refundfence.engine.db.DatabaseClock;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.intake.RegistrationResult.RejectedException;
import dev.refundfence.engine.worker.PaymentReader;
import dev.refundfence.engine.worker.Providers;
import dev.refundfence.provider.PaymentRead;
import dev.refundfence.provider.ProviderGateway;
import dev.refundfence.provider.ProviderGateway.FoundPayment;
import dev.refundfence.provider.ReportedRefund;
import dev.refundfence.refund.IntakeResult;
import dev.refundfence.refund.RejectionCode;
import dev.refundfence.refund.ValidPaymentRequest;
import dev.refundfence.refund.ValidRefundRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Brings a registered payment up to date from its provider, before a request or a line of a batch is judged by the payment's balance. Call
 * every method outside a transaction.
 */
public record PaymentRefreshes(
        Transactions transactions,
        Providers providers,
        Payments payments,
        PaymentIntake intake,
        ThrottledReads reads,
        PaymentReader reader) {

    /**
     * Whether the payment must be refreshed before a new key gets a final result that depends on the balance. For example, 40.00 was
     * registered, but 100.00 has been captured by now.
     */
    public boolean isNeededFor(ValidRefundRequest request, StoredPayment stored) {
        boolean needsBalance = request.all() || request.seenBalanceDiffersFrom(stored.refundableMinor());
        boolean needsCapture =
                request.amount().minor() > stored.refundableMinor() && showsCapturesAndRefunds(stored.payment());
        return (needsBalance || needsCapture) && !stored.payment().isMovedAway();
    }

    /**
     * Refreshes the payment for a request that {@linkplain #isNeededFor needs it}.
     *
     * @return a rejection that leaves the key unused if the balance is not known yet; otherwise null
     */
    public IntakeResult.@Nullable Rejected refreshFor(ValidRefundRequest request, StoredPayment stored) {
        try {
            FoundPayment found = findFurtherCapture(stored.payment());
            // The refunds are read too, because one of them may be this request, sent before a restore.
            RefreshResult refreshed = refresh(stored.payment(), found, true);
            return request.all() && mayHaveUnlistedReturn(stored, refreshed)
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

    /**
     * Whether the provider shows this payment's captured amount and its individual refunds, so that {@link #refresh} can find a further
     * capture.
     */
    private boolean showsCapturesAndRefunds(Payment stored) {
        ProviderGateway gateway = providers.find(stored.providerRef().provider());
        return gateway != null
                && gateway.account().equals(stored.providerRef().account())
                && gateway.contract().capabilities().readsPayment();
    }

    /**
     * Fetches the payment for {@link #refresh}. Returns null if the provider cannot show further captures. Throws a
     * {@link RejectedException} if the fetch fails.
     */
    private @Nullable FoundPayment findFurtherCapture(Payment stored) {
        Payment.ProviderRef at = stored.providerRef();
        return showsCapturesAndRefunds(stored)
                ? reads.findWithinReadQuota(new ValidPaymentRequest.ProviderRef(
                        at.provider(), at.account(), at.providerPaymentId(), stored.seller()))
                : null;
    }

    /**
     * Refreshes a registered payment from its provider, as far as the provider's API allows.
     *
     * @param found the payment as the provider just returned it, from which a further capture is stored; null if the provider was not
     *     called
     * @param withRefunds whether to also fetch and store the payment's refunds and disputes
     * @throws RejectedException if the provider does not return the payment
     */
    RefreshResult refresh(Payment stored, @Nullable FoundPayment found, boolean withRefunds) {
        Payment current = found != null && showsCapturesAndRefunds(stored)
                ? PaymentResolver.withHigherCapture(stored, found.captured())
                : stored;
        boolean hasFurtherCapture = !current.equals(stored);
        if (hasFurtherCapture) {
            intake.registerFromProvider(current);
        }
        boolean isRead = withRefunds && reads.canLookUp(stored.providerRef().provider());
        Long foundTotalMinor = found == null ? null : found.refundedMinor();
        if (!isRead) {
            return new RefreshResult(hasFurtherCapture, foundTotalMinor);
        }
        PaymentReader.Fetched fetched = reads.fetchOrReject(current);
        reader.storeWithDiscrepancies(fetched);
        return new RefreshResult(true, newestTotal(fetched.result(), foundTotalMinor));
    }

    /**
     * Returns the provider's refunded total, or null if it gave none. A hint with an amount of zero is not a total; it only requests
     * another read.
     */
    private static @Nullable Long newestTotal(ProviderGateway.PaymentResult result, @Nullable Long earlierMinor) {
        if (result.refundedMinor() != null) {
            return result.refundedMinor();
        }
        if (earlierMinor != null) {
            return earlierMinor;
        }
        Money total = result.read() instanceof PaymentRead.Described shown && shown.hint() != null
                ? shown.hint().refunded()
                : null;
        return total == null || total.minor() == 0 ? null : total.minor();
    }

    /**
     * Whether a refund may have been returned without the provider's list showing it yet. For example, a refund of 25.00 has just
     * succeeded, but the provider's total says that nothing is refunded. False if no refund is {@linkplain #maxAgeOfRecentRefund recent}.
     */
    boolean mayHaveUnlistedReturn(StoredPayment stored, RefreshResult refreshed) {
        Long totalMinor = refreshed.totalMinor();
        Payment payment = stored.payment();
        return totalMinor != null
                && showsCapturesAndRefunds(payment)
                && payments.exceedsTotalAfterRecentRefund(
                        payment,
                        totalMinor,
                        maxAgeOfRecentRefund(payment.providerRef().provider()));
    }

    /** Whether one of these refunds is {@linkplain #maxAgeOfRecentRefund recent}, or of unknown age. */
    boolean includesRecentRefund(String provider, List<ReportedRefund> listed) {
        Instant start = transactions.read(DatabaseClock::read).minus(maxAgeOfRecentRefund(provider));
        return listed.stream().anyMatch(refund -> {
            Instant created = refund.createdNoLaterThan();
            return created == null || !created.isBefore(start);
        });
    }

    /**
     * How long a refund counts as recent. While a payment has a recent refund, a provider total below the sum of its refunds means that the
     * balance is not known yet. The limit (one day for the built-in providers) prevents a total that never matches from blocking requests
     * forever.
     */
    private Duration maxAgeOfRecentRefund(String provider) {
        return providers.get(provider).contract().timeLimits().unknownFor();
    }
}

package dev.refundfence.engine.books;

import dev.refundfence.core.Caller;
import dev.refundfence.core.Money;
import dev.refundfence.core.ProviderKey;
import dev.refundfence.provider.PaymentQuery;
import dev.refundfence.provider.SendRequest;
import org.jspecify.annotations.Nullable;

/**
 * A caller's captured payment, as it is registered now.
 *
 * @param caller the service that registered it, such as a web shop
 * @param paymentId the caller's own id of the payment; see {@link dev.refundfence.core.PaymentIds}
 * @param providerRef the payment's identity at its provider
 * @param captured the amount taken from the customer; more than zero, at most {@link Money#MAX_MINOR}
 * @param seller the seller's account at the provider that holds the payment; null for the merchant's own payment
 */
public record Payment(
        Caller caller,
        String paymentId,
        ProviderRef providerRef,
        Money captured,
        @Nullable String seller) {

    /** Why a refund of a payment that {@link #isMovedAway} is rejected. */
    public static final String MOVED_AWAY_MESSAGE =
            "payment_id: operators have moved this payment to another caller; only its owner can refund a payment";

    // No registration can give such an id, because a provider's id has no blanks.
    private static final String MOVED_AWAY = "moved by resolution ";

    /** The merchant's own payment. */
    public Payment(Caller caller, String paymentId, ProviderRef providerRef, Money captured) {
        this(caller, paymentId, providerRef, captured, null);
    }

    /**
     * Identifies a payment at its provider.
     *
     * @param provider the provider's name, as configured
     * @param account the merchant account, mode and region that it was taken with
     * @param providerPaymentId the provider's id of it
     */
    public record ProviderRef(String provider, String account, String providerPaymentId) {}

    public Payment withPaymentId(String otherId) {
        return new Payment(caller, otherId, providerRef, captured, seller);
    }

    /** Whether the payment has no other id than its provider's. */
    public boolean hasProvidersId() {
        return paymentId.equals(providerRef.providerPaymentId());
    }

    /** Whether operators have given the payment to another caller. This registration then names no payment at the provider. */
    public boolean isMovedAway() {
        return providerRef.providerPaymentId().startsWith(MOVED_AWAY);
    }

    /** What stays with this caller after that decision has moved the payment, so that its unsent refunds keep a payment. */
    Payment asMovedAwayBy(long resolutionId) {
        var nowhere = new ProviderRef(providerRef.provider(), providerRef.account(), MOVED_AWAY + resolutionId);
        return new Payment(caller, paymentId, nowhere, captured, seller);
    }

    /** The query for fetching this payment from its provider. {@link PaymentQuery} explains the parameters. */
    public PaymentQuery query(long amountMinor, @Nullable ProviderKey key, @Nullable Long knownRefundedMinor) {
        var amount = new Money(amountMinor, captured.currency());
        return new PaymentQuery(
                providerRef.provider(),
                providerRef.account(),
                providerRef.providerPaymentId(),
                amount,
                key,
                knownRefundedMinor,
                seller,
                SendRequest.CallerFields.NONE);
    }
}

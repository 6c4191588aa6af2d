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
 * @param paymentId the caller's own ID of the payment; see {@link dev.refundfence.core.PaymentIds}
 * @param providerRef the payment's identity at its provider
 * @param captured the amount that the customer paid; more than zero, at most {@link Money#MAX_MINOR}
 * @param seller the seller's account at the provider that holds the payment; null for the merchant's own payment
 */
public record Payment(
        Caller caller,
        String paymentId,
        ProviderRef providerRef,
        Money captured,
        @Nullable String seller) {

    /** The error message for a refund request whose payment was {@linkplain #isMovedAway moved to another caller}. */
    public static final String MOVED_AWAY_MESSAGE =
            "payment_id: operators have moved this payment to another caller. Only that caller can refund it";

    // Cannot collide with a real registration, because a provider's IDs never contain spaces.
    private static final String MOVED_AWAY = "moved by resolution ";

    /** Creates a payment on the merchant's own account, without a seller. */
    public Payment(Caller caller, String paymentId, ProviderRef providerRef, Money captured) {
        this(caller, paymentId, providerRef, captured, null);
    }

    /**
     * Identifies a payment at its provider.
     *
     * @param provider the provider's name, as configured
     * @param account the merchant account, mode and region in which the payment was made
     * @param providerPaymentId the provider's ID for the payment
     */
    public record ProviderRef(String provider, String account, String providerPaymentId) {}

    public Payment withPaymentId(String otherId) {
        return new Payment(caller, otherId, providerRef, captured, seller);
    }

    /** Whether the payment is stored under its provider's ID, and not under an ID that the caller chose. */
    public boolean hasProvidersId() {
        return paymentId.equals(providerRef.providerPaymentId());
    }

    /**
     * Whether operators have moved the payment to another caller. This registration then no longer refers to any payment at the provider.
     */
    public boolean isMovedAway() {
        return providerRef.providerPaymentId().startsWith(MOVED_AWAY);
    }

    /** Returns the placeholder that stays with this caller after the move, so that its unsent refunds still refer to a payment row. */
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

package dev.refundfence.provider;

import dev.refundfence.core.Money;
import dev.refundfence.core.ProviderKey;
import org.jspecify.annotations.Nullable;

/**
 * A request to fetch one payment from its provider. The result is a {@link PaymentRead}.
 *
 * @param provider the provider's configured name
 * @param account the merchant account that took the payment
 * @param amount the amount of the refund or manual payout that is about to be made; otherwise zero, in the payment's currency
 * @param key the idempotency key of the refund that is about to be sent; null if there is none, for example before a manual payout
 * @param knownRefundedMinor the total of the payment's confirmed refunds in our records, in minor units. If both this total and the
 *     provider's are zero, the adapter may skip listing the refunds. If null, the adapter must list them
 * @param seller the seller's account that holds the payment; null for the merchant's own payment
 * @param callerFields the caller's fields for the refund that is about to be sent; empty if there is no such refund
 */
public record PaymentQuery(
        String provider,
        String account,
        String providerPaymentId,
        Money amount,
        @Nullable ProviderKey key,
        @Nullable Long knownRefundedMinor,
        @Nullable String seller,
        SendRequest.CallerFields callerFields) {

    /** For the merchant's own payment, with empty caller fields. */
    public PaymentQuery(
            String provider,
            String account,
            String providerPaymentId,
            Money amount,
            @Nullable ProviderKey key,
            @Nullable Long knownRefundedMinor) {
        this(
                provider,
                account,
                providerPaymentId,
                amount,
                key,
                knownRefundedMinor,
                null,
                SendRequest.CallerFields.NONE);
    }

    /** A copy for the send of a refund with these fields. */
    public PaymentQuery withCallerFields(SendRequest.CallerFields fields) {
        return new PaymentQuery(provider, account, providerPaymentId, amount, key, knownRefundedMinor, seller, fields);
    }
}

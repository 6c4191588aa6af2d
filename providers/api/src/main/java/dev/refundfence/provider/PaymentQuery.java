package dev.refundfence.provider;

import dev.refundfence.core.Money;
import dev.refundfence.core.ProviderKey;
import org.jspecify.annotations.Nullable;

/**
 * What a provider is asked about one of its payments. The answer is a {@link PaymentRead}.
 *
 * @param provider the provider's configured name
 * @param account the merchant account that took the payment
 * @param amount the amount of the refund or bank transfer that is about to be paid; zero, in the payment's currency, if there is none
 * @param key our idempotency key of the refund that is about to be sent; null if there is none, as before a bank transfer
 * @param knownRefundedMinor the sum, in minor units, of the payment's refunds that our records have as confirmed. If this and the
 *     provider's total are both zero, the adapter need not list the refunds. With null it must list them
 * @param seller the seller's account that holds the payment; null for the merchant's own payment
 * @param callerFields those of the refund that is about to be sent; empty if there is none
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

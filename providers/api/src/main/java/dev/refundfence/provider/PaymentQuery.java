package dev.refundfence.provider;

import dev.refundfence.core.Money;
import dev.refundfence.core.ProviderKey;
import org.jspecify.annotations.Nullable;

/**
 * What a provider is asked about one of its payments. The answer is a {@link PaymentRead}.
 *
 * @param provider the provider's configured name
 * @param account the merchant account that took the payment
 * @param amount of the refund or transfer that is about to be paid; zero, in the payment's currency, if none is
 * @param key of the refund that is about to be sent; null if none is
 * @param knownRefundedMinor what the provider had proven as refunded before the read; if that and its total are zero, its refunds need not be listed.
 *     With null they are always listed
 * @param registered the payment's amount as its caller has registered it; null if unknown
 */
public record PaymentQuery(
        String provider,
        String account,
        String providerPaymentId,
        Money amount,
        @Nullable ProviderKey key,
        @Nullable Long knownRefundedMinor,
        @Nullable Money registered) {

    /** For a provider that finds a payment without being told its amount. */
    public PaymentQuery(
            String provider,
            String account,
            String providerPaymentId,
            Money amount,
            @Nullable ProviderKey key,
            @Nullable Long knownRefundedMinor) {
        this(provider, account, providerPaymentId, amount, key, knownRefundedMinor, null);
    }
}

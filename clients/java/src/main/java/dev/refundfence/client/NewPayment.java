package dev.refundfence.client;

import dev.refundfence.core.Money;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A captured payment, as a caller registers it.
 *
 * @param paymentId the caller's own id of the payment; it has the form of a refund's key
 * @param provider the provider's name in the service's settings, such as {@code stripe}
 * @param providerAccount the merchant account that took it; null for the one that is configured now
 * @param providerPaymentId the provider's id of the payment, such as {@code pi_…}
 * @param captured more than zero
 */
public record NewPayment(
        String paymentId, String provider, @Nullable String providerAccount, String providerPaymentId, Money captured) {

    /** Throws {@link IllegalArgumentException}, with the field and the fix, for a malformed id or amount. */
    public NewPayment {
        Fields.requireName("paymentId", paymentId);
        Objects.requireNonNull(provider, "provider");
        Objects.requireNonNull(providerPaymentId, "providerPaymentId");
        Fields.requireAmount("captured", captured);
    }

    /** Of the provider's configured account. */
    public NewPayment(String paymentId, String provider, String providerPaymentId, Money captured) {
        this(paymentId, provider, null, providerPaymentId, captured);
    }
}

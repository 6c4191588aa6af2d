package dev.refundfence.refund;

import dev.refundfence.core.Money;
import dev.refundfence.core.Scope;
import org.jspecify.annotations.Nullable;

/**
 * A well-formed request to register a payment.
 *
 * @param scope the caller
 * @param paymentId the caller's own id; same form as an operation key
 * @param at where the money was taken
 * @param captured how much; more than zero, at most {@link Money#MAX_MINOR}
 */
public record PaymentRequest(Scope scope, String paymentId, At at, Money captured) {

    /**
     * The payment at its provider.
     *
     * @param provider the provider's name, as configured
     * @param account the merchant account, mode and region that it was taken with; null for the configured one
     * @param providerPaymentId the provider's id of it
     */
    public record At(String provider, @Nullable String account, String providerPaymentId) {}
}

package dev.refundfence.provider;

import dev.refundfence.core.Money;
import dev.refundfence.core.ProviderKey;
import dev.refundfence.core.RefundKey;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The refund that a call is for. Its values come from the database row, never from the workflow.
 *
 * @param key the refund, for logs and for the provider's metadata
 * @param provider the provider's name
 * @param providerKey the idempotency key and reference at the provider
 * @param providerPaymentId the payment at the provider
 * @param amount what to refund
 * @param providerRefundId the provider's id; null while none is known
 * @param sentRequest the request as first rendered, which a resend repeats exactly; null until it is rendered
 * @param acceptedAt when it was accepted, by the database's clock; null if that is not known
 */
public record CallOrder(
        RefundKey key,
        String provider,
        ProviderKey providerKey,
        String providerPaymentId,
        Money amount,
        @Nullable String providerRefundId,
        @Nullable String sentRequest,
        @Nullable Instant acceptedAt) {}

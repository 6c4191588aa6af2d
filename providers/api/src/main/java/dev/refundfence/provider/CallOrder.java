package dev.refundfence.provider;

import dev.refundfence.core.Money;
import dev.refundfence.core.ProviderKey;
import dev.refundfence.core.RefundKey;
import java.time.Instant;
import java.util.Map;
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
 * @param shopFields what the caller said besides the amount; {@link RefundLabels} selects what the provider is told
 */
public record CallOrder(
        RefundKey key,
        String provider,
        ProviderKey providerKey,
        String providerPaymentId,
        Money amount,
        @Nullable String providerRefundId,
        @Nullable String sentRequest,
        @Nullable Instant acceptedAt,
        ShopFields shopFields) {

    /** Without any of the caller's fields. */
    public CallOrder(
            RefundKey key,
            String provider,
            ProviderKey providerKey,
            String providerPaymentId,
            Money amount,
            @Nullable String providerRefundId,
            @Nullable String sentRequest,
            @Nullable Instant acceptedAt) {
        this(
                key,
                provider,
                providerKey,
                providerPaymentId,
                amount,
                providerRefundId,
                sentRequest,
                acceptedAt,
                ShopFields.NONE);
    }

    /** Omits the request and the caller's fields, which may hold personal data. */
    @Override
    public String toString() {
        return "CallOrder[key=" + key + ", provider=" + provider + ", amount=" + amount + "]";
    }

    /**
     * Fields of the caller's request, which never change.
     *
     * @param paymentId the caller's own id of the payment
     * @param reason empty if there is none, and for an operator's refund, whose reason is written for its approver
     */
    public record ShopFields(String paymentId, String reason, Map<String, String> metadata) {

        /** All empty. */
        public static final ShopFields NONE = new ShopFields("", "", Map.of());

        /** Takes a copy. */
        public ShopFields {
            metadata = Map.copyOf(metadata);
        }
    }
}

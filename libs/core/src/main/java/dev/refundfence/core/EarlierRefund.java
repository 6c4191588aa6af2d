package dev.refundfence.core;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A refund that another system made before Refund Fence, which the caller declares when it registers the payment
 * (docs/how-to/change-over.md). The fields are validated at registration. Immutable.
 *
 * @param amountMinor the amount in minor units of the payment's currency; greater than zero
 * @param refundedAt when the refund was made, within three days of the provider's date; null if unknown
 * @param providerRefundId the provider's refund ID. May be null if the provider lists the payment's refunds, which Adyen does not. See
 *     {@link #ID_UNKNOWN}
 * @param operationKey the idempotency key that the other system used; null if unknown. A later request to Refund Fence with this key
 *     returns this refund and pays nothing
 * @param paidAnotherWay true if the customer was refunded outside the provider, for example by bank transfer or voucher. Such a refund has
 *     no {@code providerRefundId}. Null means false, and is omitted from the request and its signature
 */
public record EarlierRefund(
        long amountMinor,
        @Nullable Instant refundedAt,
        @Nullable String providerRefundId,
        @Nullable String operationKey,
        @Nullable Boolean paidAnotherWay) {

    /**
     * A {@code providerRefundId} that imports a refund without its ID on purpose. The refund is counted a second time if a webhook or a
     * settlement file reports it later.
     */
    public static final String ID_UNKNOWN = "unknown";

    /** Creates an earlier refund that was made through the provider. */
    public EarlierRefund(
            long amountMinor,
            @Nullable Instant refundedAt,
            @Nullable String providerRefundId,
            @Nullable String operationKey) {
        this(amountMinor, refundedAt, providerRefundId, operationKey, null);
    }

    /** Whether {@link #paidAnotherWay} is true. */
    public boolean wasPaidAnotherWay() {
        return Boolean.TRUE.equals(paidAnotherWay);
    }

    /** Returns {@link #providerRefundId}, or null in place of {@link #ID_UNKNOWN}. */
    public @Nullable String knownRefundId() {
        return ID_UNKNOWN.equals(providerRefundId) ? null : providerRefundId;
    }
}

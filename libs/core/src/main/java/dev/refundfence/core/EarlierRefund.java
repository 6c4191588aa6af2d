package dev.refundfence.core;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A refund that another system has made, and that a caller declares with its payment (docs/how-to/change-over.md). Only the amount must be
 * known. The service validates the fields when the payment is registered. Immutable.
 *
 * @param amountMinor in minor units of the payment's currency; more than zero
 * @param refundedAt when it was made, to within three days of the provider's date; null if unknown
 * @param providerRefundId the provider's id of it; null if unknown
 * @param operationKey the idempotency key under which the other system was asked for it. A later request to Refund Fence with this key
 *     returns this refund and pays nothing. Null if unknown
 * @param paidAnotherWay true if the customer got it without the provider, such as by bank transfer or as a voucher; it has no
 *     {@code providerRefundId} then. Null means false, and is left out of a request and its signature
 */
public record EarlierRefund(
        long amountMinor,
        @Nullable Instant refundedAt,
        @Nullable String providerRefundId,
        @Nullable String operationKey,
        @Nullable Boolean paidAnotherWay) {

    /** Creates a refund that the provider has made. */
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
}

package dev.refundfence.provider;

import dev.refundfence.core.Money;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A sign from the provider that a payment was refunded or charged back, without a refund ID. Examples are an "already refunded" decline and
 * the refunded total in a webhook. A hint makes Refund Fence fetch the payment from the provider to find the details.
 *
 * @param providerPaymentIds at most two ids of the payment; may be empty in the response to our own call
 * @param refunded the payment's refunded total. Null if the provider gives no amount, in which case the whole payment counts as refunded.
 *     Zero deducts nothing, and only triggers the fetch
 * @param disputeId the dispute ID if the hint is about a chargeback, at most 255 characters; otherwise null. Only that dispute can explain
 *     the hint, and a refund cannot. With {@link #ANY_DISPUTE}, any dispute that the merchant has not won can explain it
 */
public record PaymentHint(
        List<String> providerPaymentIds,
        @Nullable Money refunded,
        @Nullable String disputeId) {

    /**
     * The {@code disputeId} to use when the provider reports a chargeback without a dispute ID. It is not the empty string, because it is
     * stored at the end of a reference, and MySQL ignores trailing spaces.
     */
    public static final String ANY_DISPUTE = "*";

    /** Creates a hint about refunds, with no chargeback. */
    public PaymentHint(List<String> providerPaymentIds, @Nullable Money refunded) {
        this(providerPaymentIds, refunded, null);
    }

    public PaymentHint {
        providerPaymentIds = List.copyOf(providerPaymentIds);
    }
}

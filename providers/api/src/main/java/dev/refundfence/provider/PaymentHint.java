package dev.refundfence.provider;

import dev.refundfence.core.Money;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A provider's statement that money has left a payment, without the id of a refund. Examples are the rejection "already refunded" and the
 * refunded total in a webhook. It makes us fetch the payment from the provider, to learn what has left.
 *
 * @param providerPaymentIds at most two ids of the payment; may be empty in the response to our own call
 * @param refunded the total of the payment's refunds; null if no amount is named, which counts as the whole payment. Zero reports no money,
 *     and only makes us fetch the payment
 * @param disputeId null unless the money left as a chargeback. Then we expect to find the dispute with this id, or with
 *     {@link #ANY_DISPUTE} any dispute that the merchant has not won; a refund does not account for it. At most 255 characters
 */
public record PaymentHint(
        List<String> providerPaymentIds,
        @Nullable Money refunded,
        @Nullable String disputeId) {

    /** The {@code disputeId} of a chargeback for which the provider names no dispute. Not empty, because it ends an outflow's
     * reference, and MySQL ignores a trailing space. */
    public static final String ANY_DISPUTE = "*";

    /** For a statement about refunds only, without a chargeback. */
    public PaymentHint(List<String> providerPaymentIds, @Nullable Money refunded) {
        this(providerPaymentIds, refunded, null);
    }

    public PaymentHint {
        providerPaymentIds = List.copyOf(providerPaymentIds);
    }
}

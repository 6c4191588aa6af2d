package dev.refundfence.provider;

import dev.refundfence.core.Money;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A provider's word that money has left a payment, without the id of a refund or a dispute. Examples are the refusal "already
 * refunded" and the refunded total in an event. The payment is then read at the provider.
 *
 * @param providerPaymentIds at most two ids of the payment; may be empty in the reply to our own call
 * @param refunded the total of the payment's refunds; null if no amount is named, which counts as the whole payment
 * @param disputeId null unless a bank has taken the money, which no refund explains. Then only the dispute of this id does, or with
 *     {@link #ANY_DISPUTE} one that is not won. At most 255 characters
 */
public record PaymentHint(
        List<String> providerPaymentIds,
        @Nullable Money refunded,
        @Nullable String disputeId) {

    /** For money that a bank has taken, where the provider names no dispute. */
    public static final String ANY_DISPUTE = "";

    /** About refunds, or about money of any kind. */
    public PaymentHint(List<String> providerPaymentIds, @Nullable Money refunded) {
        this(providerPaymentIds, refunded, null);
    }

    /** Takes a copy. */
    public PaymentHint {
        providerPaymentIds = List.copyOf(providerPaymentIds);
    }
}

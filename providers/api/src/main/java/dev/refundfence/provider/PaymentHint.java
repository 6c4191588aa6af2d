package dev.refundfence.provider;

import dev.refundfence.core.Money;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A provider's statement that money has left a payment, without the id of a refund. Examples are the refusal "already
 * refunded" and the refunded total in a webhook. A hint makes us read the payment at the provider.
 *
 * @param providerPaymentIds at most two ids of the payment; may be empty in the reply to our own call
 * @param refunded the total of the payment's refunds; null if no amount is named, which counts as the whole payment.
 *     Zero counts as no money, and only asks for the read
 * @param disputeId null unless a bank has taken the money. Then no refund can explain the hint, but only the dispute
 *     with this id, or with {@link #ANY_DISPUTE} any dispute that is not won. At most 255 characters
 */
public record PaymentHint(
        List<String> providerPaymentIds,
        @Nullable Money refunded,
        @Nullable String disputeId) {

    /** The {@code disputeId} for money that a bank has taken, if the provider names no dispute. */
    public static final String ANY_DISPUTE = "";

    /** A hint that does not say that a bank has taken the money. */
    public PaymentHint(List<String> providerPaymentIds, @Nullable Money refunded) {
        this(providerPaymentIds, refunded, null);
    }

    public PaymentHint {
        providerPaymentIds = List.copyOf(providerPaymentIds);
    }
}

package dev.refundfence.engine.review.rules;

import dev.refundfence.core.Money;
import dev.refundfence.engine.books.rules.CompleteBooks;
import dev.refundfence.engine.books.rules.PaymentBooks;
import dev.refundfence.engine.types.OutflowKind;
import dev.refundfence.refund.RefundState;
import java.util.List;

/**
 * The totals of a payment's other refunds, apart from the one that awaits approval. The approver sees these totals, because the other
 * refunds may be for the same thing. Amounts are in minor units of the payment's currency.
 *
 * @param externalMinor the amount refunded outside Refund Fence, such as in the provider's dashboard
 * @param refundsMinor the sum of the requested amounts of the other refunds that are {@link #paidOrUnfinishedRefunds}
 */
public record OtherRefundTotals(long externalMinor, long refundsMinor) {

    public static final OtherRefundTotals NONE = new OtherRefundTotals(0, 0);

    static OtherRefundTotals of(CompleteBooks books, PaymentBooks.Refund own, long externalMinor) {
        List<PaymentBooks.Refund> others = paidOrUnfinishedRefunds(books).stream()
                .filter(other -> other.id() != own.id())
                .toList();
        return new OtherRefundTotals(
                externalMinor,
                others.stream().mapToLong(PaymentBooks.Refund::amountMinor).sum());
    }

    /** The succeeded and open refunds, and those that we ended as unpaid but that the provider seems to have paid after all. */
    public static List<PaymentBooks.Refund> paidOrUnfinishedRefunds(CompleteBooks books) {
        return books.refunds().stream()
                .filter(refund -> refund.state() == RefundState.SUCCEEDED
                        || !refund.state().isClosed()
                        || books.unreversedOutflowsOf(refund).stream()
                                .anyMatch(outflow -> outflow.kind() == OutflowKind.REFUND))
                .toList();
    }

    /**
     * The text that the approver must quote, such as {@code send 15.00 EUR}. It also mentions the payment's other refunds. After a
     * dashboard refund of 5.00, it is {@code send 15.00 EUR in addition to 5.00 EUR refunded elsewhere}.
     */
    String effectTextOfSend(Money amount) {
        String effect = "send " + amount;
        if (externalMinor > 0) {
            effect += " in addition to " + new Money(externalMinor, amount.currency()) + " refunded elsewhere";
        }
        if (refundsMinor > 0) {
            effect += (externalMinor > 0 ? " and " : " in addition to ")
                    + new Money(refundsMinor, amount.currency())
                    + " in other refunds";
        }
        return effect;
    }
}

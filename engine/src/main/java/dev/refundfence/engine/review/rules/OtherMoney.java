package dev.refundfence.engine.review.rules;

import dev.refundfence.core.Money;
import dev.refundfence.engine.books.rules.PaymentBooks;
import dev.refundfence.engine.types.OutflowKind;
import dev.refundfence.refund.RefundState;
import java.util.List;

/**
 * What has been or may still be given back from a payment, apart from one refund. That refund's approver is shown this money, which
 * may already pay the customer for the same thing. Amounts are minor units of the payment's currency.
 *
 * @param externalMinor what was given back elsewhere, such as in the provider's dashboard
 * @param refundsMinor the sum of the requested amounts of the other refunds that are {@link #paidOrUnfinishedRefunds}
 */
public record OtherMoney(long externalMinor, long refundsMinor) {

    public static final OtherMoney NONE = new OtherMoney(0, 0);

    static OtherMoney of(PaymentBooks books, PaymentBooks.Refund own, long externalMinor) {
        List<PaymentBooks.Refund> others = paidOrUnfinishedRefunds(books).stream()
                .filter(other -> other.id() != own.id())
                .toList();
        return new OtherMoney(
                externalMinor,
                others.stream().mapToLong(PaymentBooks.Refund::amountMinor).sum());
    }

    /** The succeeded and open refunds, and those that we ended as unpaid but that the provider seems to have paid after all. */
    public static List<PaymentBooks.Refund> paidOrUnfinishedRefunds(PaymentBooks books) {
        return books.refunds().stream()
                .filter(refund -> refund.state() == RefundState.SUCCEEDED
                        || !refund.state().isClosed()
                        || books.unreversedOutflowsOf(refund).stream()
                                .anyMatch(outflow -> outflow.kind() == OutflowKind.REFUND))
                .toList();
    }

    /**
     * The text that the approver must quote, such as {@code send 15.00 EUR}. It also names the payment's other refunds, which may pay for
     * the same thing: after a dashboard refund of 5.00, it is {@code send 15.00 EUR beside 5.00 EUR given back elsewhere}.
     */
    String effectTextOfSend(Money amount) {
        String effect = "send " + amount;
        if (externalMinor > 0) {
            effect += " beside " + new Money(externalMinor, amount.currency()) + " given back elsewhere";
        }
        if (refundsMinor > 0) {
            effect += (externalMinor > 0 ? " and " : " beside ")
                    + new Money(refundsMinor, amount.currency())
                    + " in other refunds";
        }
        return effect;
    }
}

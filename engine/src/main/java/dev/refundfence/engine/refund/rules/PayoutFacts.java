package dev.refundfence.engine.refund.rules;

import dev.refundfence.engine.books.rules.PaymentBooks;
import dev.refundfence.provider.PaymentRead;
import dev.refundfence.provider.StopReason;
import java.util.Set;

/**
 * What {@link SendRules} needs to know about a payment before a send or a manual payout. Immutable.
 *
 * @param books our records of the payment's refunds and outflows
 * @param refund the open refund in {@code books} that is about to be paid
 * @param mayOtherRefundBeInProgress whether the provider has reported a refund without identifying its payment, or may still pay another
 *     refund whose send got no response
 * @param read the payment as just read from the provider; {@link PaymentRead#NOT_READ} if it was not read, or has changed since
 * @param overruled the stop reasons that put the refund in review, and that operators overruled by deciding to send it
 */
public record PayoutFacts(
        PaymentBooks books,
        PaymentBooks.Refund refund,
        boolean disputed,
        boolean mayOtherRefundBeInProgress,
        PaymentRead read,
        Set<StopReason> overruled) {

    public PayoutFacts {
        overruled = Set.copyOf(overruled);
    }

    /** The facts according to our own records alone, without reading the payment from the provider. */
    public static PayoutFacts ofRecords(PaymentBooks books, long refundId, boolean disputed) {
        return new PayoutFacts(books, books.refund(refundId), disputed, false, PaymentRead.NOT_READ, Set.of());
    }
}

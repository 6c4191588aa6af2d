package dev.refundfence.engine.fence.rules;

import dev.refundfence.engine.books.rules.PaymentBooks;
import dev.refundfence.provider.PaymentRead;
import dev.refundfence.provider.StopReason;
import java.util.Set;

/**
 * What {@link SendRules} need to know about a payment before money leaves it, by a send or by a manual payout. Immutable.
 *
 * @param refund the open refund in {@code books} that is to be paid
 * @param mayOtherRefundBeUnderWay whether the provider has reported a refund without naming its payment, or may still pay another
 *     refund's unanswered send
 * @param read the payment as just fetched from the provider; {@link PaymentRead#NOT_READ} if it was not fetched, or has changed since
 * @param overruled the stop reasons that brought the refund to review, and despite which operators have ordered it to be sent
 */
public record PayoutFacts(
        PaymentBooks books,
        PaymentBooks.Refund refund,
        boolean disputed,
        boolean mayOtherRefundBeUnderWay,
        PaymentRead read,
        Set<StopReason> overruled) {

    public PayoutFacts {
        overruled = Set.copyOf(overruled);
    }

    /** The facts that our own records of the payment give, before the provider is asked. */
    public static PayoutFacts ofRecords(PaymentBooks books, long refundId, boolean disputed) {
        return new PayoutFacts(books, books.refund(refundId), disputed, false, PaymentRead.NOT_READ, Set.of());
    }
}

package dev.refundfence.engine.refund;

import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;

import dev.refundfence.engine.books.LockedPayment;
import dev.refundfence.engine.books.rules.CompleteBooks;
import dev.refundfence.engine.books.rules.Outflow;
import dev.refundfence.engine.books.rules.PaymentBooks;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.types.Requester;
import dev.refundfence.engine.types.WaitsFor;
import dev.refundfence.refund.RefundState;
import java.util.List;
import org.jooq.Condition;
import org.jooq.impl.DSL;

/**
 * Changes how much of its payment's external money a refund has "seen" ({@code DuplicateRule}). Lock the payment first. These updates need
 * no fence: they change no refund's state, and the send rules read the amount under the same lock.
 */
public final class SeenAmounts {

    private SeenAmounts() {}

    /** Does nothing if the refund has seen no more than this. */
    public static void lowerTo(Tx tx, long refundId, long minor) {
        Jobs.update(tx)
                .set(REFUND_JOBS.SEEN_MINOR, minor)
                .where(REFUND_JOBS.ID.eq(refundId), REFUND_JOBS.SEEN_MINOR.gt(minor))
                .execute();
    }

    /**
     * Lets the payment's paid refunds see a manual payout that an item in the inbox explains, so that they are not reported as paid twice.
     * For example, 30.00 is returned, and an operator refunds 10.00 to the card and pays 20.00 by bank transfer. With any further money,
     * nothing changes.
     */
    public static void addIfOwed(LockedPayment payment, Outflow payout) {
        Tx tx = payment.tx;
        PaymentBooks books = payment.allBooks();
        Condition ofPayment = REFUND_JOBS
                .CALLER
                .eq(payment.row().getCaller())
                .and(REFUND_JOBS.PAYMENT_ID.eq(payment.row().getPaymentId()));
        List<Long> items = tx.select(REFUND_JOBS.ID)
                .from(REFUND_JOBS.forceIndex("ix_refund_jobs_payment"))
                .where(ofPayment, REFUND_JOBS.WAITS_FOR.in(WaitsFor.followUps()), REFUND_JOBS.REJECTED.isFalse())
                .and(REFUND_JOBS.STATE.ne(RefundState.PAID_ANOTHER_WAY))
                .fetch(REFUND_JOBS.ID);
        if (items.stream().map(books::refund).anyMatch(item -> books.explainsAllLaterMoney(item, payout))) {
            Jobs.update(tx)
                    .set(REFUND_JOBS.SEEN_MINOR, REFUND_JOBS.SEEN_MINOR.plus(books.countedMinor(payout)))
                    .where(ofPayment, REFUND_JOBS.STATE.eq(RefundState.SUCCEEDED))
                    .execute();
            payment.markForRecount();
        }
    }

    /**
     * Lets the payment's paid and pending refunds see a new refund, which passes the duplicate rule itself. For example, after a dashboard refund of
     * 30.00, operators refund 10.00 twice. The second 10.00 must not make the first look paid twice.
     */
    public static void addNewRefund(LockedPayment payment, Requester requester, long minor) {
        // If the refunds can be summed, all that are paid or pending are the shop's own.
        if (payment.row().getExternalMinor() == 0
                || (requester instanceof Requester.Shop && payment.canLoadRefundsAsSum())) {
            return;
        }
        CompleteBooks books = payment.allBooks();
        List<Long> paid = books.refunds().stream()
                .filter(refund ->
                        refund.seenMinor() > 0 && refund.sent() && refund.state() != RefundState.PAID_ANOTHER_WAY)
                .filter(refund -> !books.unreversedOutflowsOf(refund).isEmpty())
                .filter(refund -> !requester.isSameAs(refund.requester()))
                .map(PaymentBooks.Refund::id)
                .toList();
        if (!paid.isEmpty()) {
            Jobs.update(payment.tx)
                    .set(REFUND_JOBS.SEEN_MINOR, REFUND_JOBS.SEEN_MINOR.plus(minor))
                    .where(REFUND_JOBS.ID.in(paid))
                    .execute();
        }
    }

    /** For the conversion of a release that did not store this amount. */
    public static void set(Tx tx, long refundId, long minor) {
        Jobs.update(tx)
                .set(REFUND_JOBS.SEEN_MINOR, minor)
                .where(REFUND_JOBS.ID.eq(refundId))
                .execute();
    }

    /**
     * Takes an earlier refund out of what a request has seen, because it turns out to have paid that same request. For example, the shop
     * declares 30.00 without an ID, requests 30.00, and then declares that both have the same key. Adyen's webhook adds the 30.00 again
     * under its ID, and operators dismiss the declared copy. The webhook's copy must then stop the send as a possible duplicate.
     */
    public static void subtract(Tx tx, long refundId, long minor) {
        Jobs.update(tx)
                .set(REFUND_JOBS.SEEN_MINOR, DSL.greatest(REFUND_JOBS.SEEN_MINOR.minus(minor), DSL.inline(0L)))
                .where(REFUND_JOBS.ID.eq(refundId), REFUND_JOBS.STATE.ne(RefundState.PAID_ANOTHER_WAY))
                .execute();
    }
}

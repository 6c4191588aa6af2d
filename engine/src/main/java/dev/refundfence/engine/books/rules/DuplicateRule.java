package dev.refundfence.engine.books.rules;

import dev.refundfence.engine.books.rules.PaymentBooks.Refund;
import dev.refundfence.engine.types.Requester;
import java.util.List;
import java.util.function.Predicate;

/**
 * A refund is a possible duplicate while the external money that its requester has not seen adds up to at least half of the refund
 * (docs/explanation/duplicates.md). For example, an unseen dashboard refund of 30.00 stops a refund of 34.90, but not one of 80.00.
 *
 * <p>External money is whatever has left the payment or is reserved to leave, except the requester's own refunds whose outcome matches what
 * we reported. Amounts are minor units.
 *
 * @param thresholdPercent the share of the refund that triggers the rule; 50 means half. With 0, any unseen money triggers it
 */
public record DuplicateRule(PaymentBooks books, int thresholdPercent) {

    /** Applies the rule to plain amounts. {@code unseenMinor} is the external money that the requester has not seen. */
    public static boolean isPossibleDuplicate(long unseenMinor, long refundMinor, int thresholdPercent) {
        return unseenMinor > 0 && unseenMinor >= Math.ceilDiv(refundMinor * thresholdPercent, 100);
    }

    /** Whether this open refund is a possible duplicate, and so must be neither sent nor paid by a manual payout. */
    public boolean isPossibleDuplicate(Refund refund) {
        return isPossibleDuplicate(unseenMinor(refund), refund.amountMinor(), thresholdPercent);
    }

    /**
     * Applies the rule to a refund that is already paid. Our other refunds and payouts do not count, because each passed this rule itself.
     */
    boolean mayBePaidTwice(Refund refund) {
        long notPaidByUsMinor = books.sumMinor(notPaidByUs(refund));
        return isPossibleDuplicate(
                Math.min(unseenMinor(refund), notPaidByUsMinor), refund.amountMinor(), thresholdPercent);
    }

    public long unseenMinor(Refund refund) {
        return externalTo(refund).minor() - refund.seenMinor();
    }

    /** Confirmed outflows, other requesters' open refunds, and the sum of both. */
    public record ExternalMoney(List<Outflow> outflows, List<Refund> openRefunds, long minor) {}

    public ExternalMoney externalTo(Refund refund) {
        return external(other -> other.id() == refund.id() || other.requester().isSameAs(refund.requester()));
    }

    /** The external money for a request that is not stored yet. */
    public ExternalMoney externalTo(Requester requester) {
        return external(other -> other.requester().isSameAs(requester));
    }

    private ExternalMoney external(Predicate<Refund> isOwn) {
        List<Outflow> outflows = books.outflows().stream()
                .filter(Outflow::hasLeft)
                .filter(outflow -> !(matchesReportedOutcome(outflow) && books.paysRefund(outflow, isOwn)))
                .toList();
        List<Refund> openRefunds = books.openRefunds().filter(isOwn.negate()).toList();
        long reservedMinor = openRefunds.stream()
                .mapToLong(refund -> books.remainingReservation(refund, Outflow::hasLeft))
                .sum();
        return new ExternalMoney(outflows, openRefunds, books.sumMinor(outflows) + reservedMinor);
    }

    /**
     * Returns the outflows that we did not cause. Excludes this refund's own outflows, our other sends and manual payouts, and earlier
     * refunds that the caller declared.
     */
    List<Outflow> notPaidByUs(Refund refund) {
        return externalTo(refund).outflows().stream()
                .filter(outflow -> !books.paysRefund(outflow, paid -> paid.id() == refund.id()))
                .filter(outflow ->
                        !matchesReportedOutcome(outflow) && !outflow.isManualPayoutOfRefund() && !outflow.isHistory())
                .toList();
    }

    /** False for money that was paid after we reported its refund as failed, cancelled or returned. */
    private boolean matchesReportedOutcome(Outflow outflow) {
        return books.paysRefund(
                outflow,
                refund -> refund.state().isClosed()
                        ? books.isPayoutReportedToCaller(outflow) && !refund.endedUnpaid()
                        : refund.matchesWhatWeSent(outflow, books.countedMinor(outflow)));
    }
}

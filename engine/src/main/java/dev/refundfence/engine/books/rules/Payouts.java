package dev.refundfence.engine.books.rules;

import dev.refundfence.engine.books.rules.PaymentBooks.Refund;
import dev.refundfence.engine.types.OutflowKind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;

/**
 * Finds the pairs of a payment's payouts that may have paid the customer twice for the same debt, such as one returned item. Any two are
 * such a pair, unless {@link #areOwedSeparately} has a reason against it, so an unforeseen situation reaches an operator. The reasons
 * are listed under "Paid twice" in docs/explanation/outflows.md. Pure.
 */
record Payouts(PaymentBooks books) {

    /**
     * A confirmed outflow (money that went back to the customer).
     *
     * @param refunds the refund that it pays, and those that operators have declared paid by it; the oldest first
     */
    record Payout(Outflow outflow, List<Refund> refunds) {}

    /** A payout that we did not send, and the other payouts (at least one) that may have paid the customer for the same thing. */
    record DoublePayment(Outflow outflow, List<Payout> others) {}

    /**
     * The possible double payments. Each pair of payouts appears once. Its {@link DoublePayment#outflow} is the one that we did not send,
     * or else the one that belongs to no refund, or else the newer one.
     */
    List<DoublePayment> findDoublePayments(List<Payout> payouts) {
        List<Payout> ordered = payouts.stream()
                .sorted(Comparator.comparing((Payout payout) -> !isExpectedPayoutOfOurSend(payout))
                        .thenComparing(payout -> payout.refunds().isEmpty())
                        .thenComparingLong(payout -> payout.outflow().id()))
                .toList();
        List<DoublePayment> doublePayments = new ArrayList<>();
        for (int i = 0; i < ordered.size(); i++) {
            Payout payout = ordered.get(i);
            // Two refunds that we sent are never a double payment: SendRules checked each for duplicates first.
            if (!isExpectedPayoutOfOurSend(payout)) {
                // Skip two payouts for the same refund, because CaseRules already reports those to operators.
                List<Payout> possibleDuplicates = ordered.subList(0, i).stream()
                        .filter(other -> Collections.disjoint(payout.refunds(), other.refunds()))
                        .filter(other -> !areOwedSeparately(payout, other))
                        .toList();
                if (!possibleDuplicates.isEmpty()) {
                    doublePayments.add(new DoublePayment(payout.outflow(), possibleDuplicates));
                }
            }
        }
        return doublePayments;
    }

    private boolean areOwedSeparately(Payout payout, Payout other) {
        if (operatorsSaidBothOwed(payout, other) || operatorsSaidBothOwed(other, payout)) {
            return true;
        }
        if (isExpectedPayoutOfOurSend(other)) {
            return !books.sameDebt(refundOf(other)).mayHaveBeenPaidTwiceBy(payout, other);
        }
        OutflowKind kind = payout.outflow().kind();
        return kind == other.outflow().kind()
                && (kind == OutflowKind.REFUND || kind == OutflowKind.DISPUTE)
                && payout.refunds().isEmpty()
                && other.refunds().isEmpty()
                && !books.hasUnpaidRequest();
    }

    /** Whether we sent the payout for a refund, with the requested amount, and that refund never ended unpaid. */
    private boolean isExpectedPayoutOfOurSend(Payout payout) {
        Outflow outflow = payout.outflow();
        return books.isPayoutReportedToCaller(outflow)
                && refundOf(payout).matchesSendAndNeverEndedUnpaid(outflow, books.countedMinor(outflow));
    }

    private Refund refundOf(Payout payout) {
        return books.refund(Objects.requireNonNull(payout.outflow().paysRefundId()));
    }

    /** Whether two operators, or a batch's confirmation, have said that this payout's refunds are owed in addition to the other payout. */
    private boolean operatorsSaidBothOwed(Payout payout, Payout other) {
        return paysOnlyRefundsMatching(
                payout,
                refund -> books.isAlsoOwed(refund, other.outflow())
                        || paysOnlyRefundsMatching(other, otherRefund -> books.isAlsoOwed(refund, otherRefund)));
    }

    /**
     * Whether all the payout's money is for refunds that pass the test. Money beyond their amounts may be for anything.
     */
    private boolean paysOnlyRefundsMatching(Payout payout, Predicate<Refund> test) {
        List<Refund> refunds = isExpectedPayoutOfOurSend(payout) ? List.of(refundOf(payout)) : payout.refunds();
        return !refunds.isEmpty()
                && books.countedMinor(payout.outflow())
                        <= refunds.stream().mapToLong(Refund::amountMinor).sum()
                && refunds.stream().allMatch(test);
    }
}

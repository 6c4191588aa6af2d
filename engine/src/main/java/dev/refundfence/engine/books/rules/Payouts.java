package dev.refundfence.engine.books.rules;

import dev.refundfence.engine.books.rules.PaymentBooks.Refund;
import dev.refundfence.engine.types.OutflowKind;
import dev.refundfence.provider.ReportedRefund;
import java.time.Instant;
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
            return predatesRefundRequest(payout, other)
                    || (wasMadeAfterSendSucceeded(payout, other) && looksDeliberate(payout, other));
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

    /** Whether two operators have said that this payout's refunds are owed in addition to the other payout. */
    private boolean operatorsSaidBothOwed(Payout payout, Payout other) {
        return paysOnlyRefundsMatching(
                payout,
                refund -> books.operatorsSaidAlsoOwed(refund, answer -> answer.isCurrentForOutflow(other.outflow()))
                        || paysOnlyRefundsMatching(
                                other,
                                otherRefund -> books.operatorsSaidAlsoOwed(
                                        refund, answer -> answer.isAboutRefund(otherRefund))));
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

    /**
     * Whether {@code payout} is older than any request for the money that we paid by {@code send}, so that the requester could know of it.
     */
    private boolean predatesRefundRequest(Payout payout, Payout send) {
        Refund sent = refundOf(send);
        Instant firstAsked = books.firstRequestedAt(sent);
        Outflow outflow = payout.outflow();
        // If we heard of the payout only after the request, still assume that the requester knew of it if the provider
        // dates it before the request. The exception is a payout that would have stopped our refund as a possible
        // duplicate, had we known.
        boolean isKnown = outflow.learntAt().isBefore(firstAsked)
                || (outflow.predates(firstAsked)
                        && !books.suspects(sent).outflowsBlockingSend().contains(outflow)
                        && !mayBeLostSendLearntAfterLoss(outflow));
        return isKnown
                && payout.refunds().stream()
                        .filter(refund -> refund.mayBeRepeatedBy(sent))
                        .map(Refund::booking)
                        .allMatch(booking -> booking != null && booking.at().isBefore(sent.acceptedAt()));
    }

    // Example: a failover loses every record of a failed refund of 30.00. We send 25.00 in its place, and then learn
    // that the provider has paid the 30.00 after all. A lost period that ends after we learnt of the outflow does
    // not count, because recording a period does not recompute the stored cases.
    private boolean mayBeLostSendLearntAfterLoss(Outflow outflow) {
        return books.lostPeriodsThatMayExplain(outflow).stream()
                .anyMatch(period -> outflow.learntAt().isAfter(period.until()));
    }

    /** Whether {@code payout} was made after our own refund ({@code send}) had succeeded, so that whoever made it could see that refund. */
    private boolean wasMadeAfterSendSucceeded(Payout payout, Payout send) {
        Outflow outflow = payout.outflow();
        return send.outflow().status().proven() == ReportedRefund.Status.SUCCEEDED
                && !outflow.wasPaidOrKnownBefore(
                        Objects.requireNonNull(refundOf(send).booking()).at())
                && !outflow.wasPaidOrKnownBefore(
                        Objects.requireNonNull(send.outflow().confirmedAt()));
    }

    /**
     * Whether a payout that followed our own refund ({@code send}) looks like a deliberate further payment: a dashboard refund of another
     * amount, or a transfer for another request. Being later is not enough, because a dispute takes weeks, a transfer may be recorded late,
     * and our refund may have gone back to pending without our noticing.
     */
    private boolean looksDeliberate(Payout payout, Payout send) {
        Refund sent = refundOf(send);
        Outflow outflow = payout.outflow();
        // Support staff may know that an earlier refund request failed, but not that our refund has replaced it, and so
        // pay again.
        boolean mayLookUnpaid =
                send.refunds().size() > 1 || books.followsUnpaidRequest(sent) || books.mayReplaceUnpaidRequest(sent);
        boolean isDeliberate = outflow.kind() == OutflowKind.REFUND
                ? !mayLookUnpaid && hasOtherAmount(outflow, sent)
                : outflow.kind() == OutflowKind.TRANSFER && outflow.paysRefundId() != null;
        return isDeliberate && payout.refunds().stream().noneMatch(refund -> refund.mayBeRepeatedBy(sent));
    }

    private boolean hasOtherAmount(Outflow outflow, Refund sent) {
        return books.hasKnownAmount(outflow)
                && books.countedMinor(outflow) != sent.amountMinor()
                && !outflow.mayIncludeRefundOf(sent.amountMinor());
    }
}

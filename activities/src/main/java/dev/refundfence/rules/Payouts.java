package dev.refundfence.rules;

import dev.refundfence.provider.ReportedRefund;
import dev.refundfence.rules.Outflow.Kind;
import dev.refundfence.rules.PaymentBooks.Refund;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;

/**
 * Finds the pairs of a payment's payouts that may have paid the customer twice for the same debt. Any two are such a
 * pair, unless {@link #areTwoDebts} has a reason against it, so an unforeseen situation reaches an operator. The
 * reasons are listed under "Paid twice" in docs/explanation/outflows.md. Pure.
 */
record Payouts(PaymentBooks books) {

    /**
     * A confirmed outflow, with the refunds that it is said to have paid.
     *
     * @param refunds the refund that it pays, and those that operators have closed with it; the oldest first
     */
    record Payout(Outflow outflow, List<Refund> refunds) {}

    /** A payout that is not our own send, and the payouts whose debt it may have paid again; at least one. */
    record DoublePayment(Outflow outflow, List<Payout> others) {}

    /**
     * The possible double payments. Each pair appears once: under the payout that is not our send, or else the one that
     * belongs to no refund, or else the newer one.
     */
    List<DoublePayment> findDoublePayments(List<Payout> payouts) {
        List<Payout> ordered = payouts.stream()
                .sorted(Comparator.comparing((Payout payout) -> !isOurSend(payout))
                        .thenComparing(payout -> payout.refunds().isEmpty())
                        .thenComparingLong(payout -> payout.outflow().id()))
                .toList();
        List<DoublePayment> repeats = new ArrayList<>();
        for (int i = 0; i < ordered.size(); i++) {
            Payout payout = ordered.get(i);
            // Two sends of ours are two debts, because SendRules has looked for other money before each of them left.
            if (!isOurSend(payout)) {
                // CaseRules reports two payouts for one refund as a case of that refund, so they are skipped here.
                List<Payout> of = ordered.subList(0, i).stream()
                        .filter(other -> Collections.disjoint(payout.refunds(), other.refunds()))
                        .filter(other -> !areTwoDebts(payout, other))
                        .toList();
                if (!of.isEmpty()) {
                    repeats.add(new DoublePayment(payout.outflow(), of));
                }
            }
        }
        return repeats;
    }

    private boolean areTwoDebts(Payout payout, Payout other) {
        if (wasAnsweredBothOwed(payout, other) || wasAnsweredBothOwed(other, payout)) {
            return true;
        }
        if (isOurSend(other)) {
            return wasKnownToSend(payout, other) || (followsArrival(payout, other) && isForAnotherDebt(payout, other));
        }
        Kind kind = payout.outflow().kind();
        return kind == other.outflow().kind()
                && (kind == Kind.REFUND || kind == Kind.DISPUTE)
                && payout.refunds().isEmpty()
                && other.refunds().isEmpty()
                && !books.hasUnpaidRequest();
    }

    /** Whether we sent the payout for a refund, with the requested amount, and that refund never ended unpaid. */
    private boolean isOurSend(Payout payout) {
        Outflow outflow = payout.outflow();
        return books.isBooked(outflow) && refundOf(payout).explains(outflow, books.countedMinor(outflow));
    }

    private Refund refundOf(Payout payout) {
        return books.refund(Objects.requireNonNull(payout.outflow().paysRefundId()));
    }

    /** Whether two operators have said that this payout's refunds are owed in addition to the other payout. */
    private boolean wasAnsweredBothOwed(Payout payout, Payout other) {
        return isOnlyFor(
                payout,
                refund -> books.isAlsoOwed(refund, answer -> answer.isAboutOutflow(other.outflow()))
                        || isOnlyFor(other, its -> books.isAlsoOwed(refund, answer -> answer.isAboutRefund(its))));
    }

    /**
     * Whether all the payout's money is for refunds that pass the test. Money beyond their amounts may be for anything.
     */
    private boolean isOnlyFor(Payout payout, Predicate<Refund> test) {
        List<Refund> refunds = isOurSend(payout) ? List.of(refundOf(payout)) : payout.refunds();
        return !refunds.isEmpty()
                && books.countedMinor(payout.outflow())
                        <= refunds.stream().mapToLong(Refund::amountMinor).sum()
                && refunds.stream().allMatch(test);
    }

    /**
     * Whether the payout is older than any request for the debt of our send, so that the requester could know of it.
     */
    private boolean wasKnownToSend(Payout payout, Payout send) {
        Refund sent = refundOf(send);
        Instant firstAsked = books.firstRequestedAt(sent);
        Outflow outflow = payout.outflow();
        // A payout that we heard of late counts as known if the provider dates it earlier, and it would not have
        // stopped our send.
        boolean isKnown = outflow.learntAt().isBefore(firstAsked)
                || (outflow.predates(firstAsked)
                        && !books.suspects(sent).outflowsBlockingSend().contains(outflow));
        return isKnown
                && payout.refunds().stream()
                        .filter(refund -> refund.mayBeRepeatedBy(sent))
                        .map(Refund::booking)
                        .allMatch(booking -> booking != null && booking.at().isBefore(sent.acceptedAt()));
    }

    /** Whether the payout was made after our send had succeeded, so that whoever made it could see our refund. */
    private boolean followsArrival(Payout payout, Payout send) {
        Outflow outflow = payout.outflow();
        return send.outflow().status().proven() == ReportedRefund.Status.SUCCEEDED
                && !outflow.leftBefore(
                        Objects.requireNonNull(refundOf(send).booking()).at())
                && !outflow.leftBefore(Objects.requireNonNull(send.outflow().confirmedAt()));
    }

    /**
     * Whether a payout that followed our send looks deliberate: a dashboard refund of another amount, or a transfer for
     * another request. Being later is not enough, because a dispute takes weeks, a transfer may be recorded late, and
     * our send may have been pending again unnoticed.
     */
    private boolean isForAnotherDebt(Payout payout, Payout send) {
        Refund sent = refundOf(send);
        Outflow outflow = payout.outflow();
        // Support may know that an earlier request failed, but not that our send has made up for it, and so pay again.
        boolean mayLookUnpaid =
                send.refunds().size() > 1 || books.followsUnpaidRequest(sent) || books.mayReplaceAnother(sent);
        boolean isDeliberate = outflow.kind() == Kind.REFUND
                ? !mayLookUnpaid && hasOtherAmount(outflow, sent)
                : outflow.kind() == Kind.TRANSFER && outflow.paysRefundId() != null;
        return isDeliberate && payout.refunds().stream().noneMatch(refund -> refund.mayBeRepeatedBy(sent));
    }

    private boolean hasOtherAmount(Outflow outflow, Refund sent) {
        return books.hasKnownAmount(outflow)
                && books.countedMinor(outflow) != sent.amountMinor()
                && !outflow.mayContain(sent.amountMinor());
    }
}

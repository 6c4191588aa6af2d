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
 * Compares the payouts of one payment in pairs. Any two may have paid the same debt, unless {@link #areTwoDebts} has a reason why not.
 * So a story that nobody has thought of ends in a case. The reasons are listed under "Paid twice" in docs/explanation/outflows.md. Pure.
 */
record Payouts(PaymentBooks books) {

    /**
     * A confirmed outflow, with what it is said to be for.
     *
     * @param refunds the refund that it pays, and those that operators have closed with it; the oldest first
     */
    record Payout(Outflow outflow, List<Refund> refunds) {}

    /** A payout that is not our own send, and the payouts whose debt it may have paid again; at least one. */
    record Repeat(Outflow outflow, List<Payout> of) {}

    /** Each pair appears once: under the payout that less is known about, or else under the newer one. */
    List<Repeat> repeats(List<Payout> payouts) {
        List<Payout> ordered = payouts.stream()
                .sorted(Comparator.comparing((Payout payout) -> !isOurSend(payout))
                        .thenComparing(payout -> payout.refunds().isEmpty())
                        .thenComparingLong(payout -> payout.outflow().id()))
                .toList();
        List<Repeat> repeats = new ArrayList<>();
        for (int i = 0; i < ordered.size(); i++) {
            Payout payout = ordered.get(i);
            // Two sends of ours are two debts, because the rules of a send have judged each.
            if (!isOurSend(payout)) {
                // Two payouts for one refund are a case of that refund.
                List<Payout> of = ordered.subList(0, i).stream()
                        .filter(other -> Collections.disjoint(payout.refunds(), other.refunds()))
                        .filter(other -> !areTwoDebts(payout, other))
                        .toList();
                if (!of.isEmpty()) {
                    repeats.add(new Repeat(payout.outflow(), of));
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

    /** Whether a refund was booked as it, as ordered, and its caller never heard that it was unpaid. */
    private boolean isOurSend(Payout payout) {
        Outflow outflow = payout.outflow();
        return books.isBooked(outflow) && refundOf(payout).explains(outflow, books.counted(outflow));
    }

    private Refund refundOf(Payout payout) {
        return books.refund(Objects.requireNonNull(payout.outflow().pays()));
    }

    /** Whether two operators have answered "both are owed" about the other payout, or about all that it is for. */
    private boolean wasAnsweredBothOwed(Payout payout, Payout other) {
        return isOnlyFor(
                payout,
                refund -> books.isAlsoOwed(refund, answer -> answer.knew(other.outflow()))
                        || isOnlyFor(other, its -> books.isAlsoOwed(refund, answer -> answer.names(its))));
    }

    /** Whether all of its money is for refunds that pass the test. What exceeds their orders may be for any debt. */
    private boolean isOnlyFor(Payout payout, Predicate<Refund> test) {
        List<Refund> refunds = isOurSend(payout) ? List.of(refundOf(payout)) : payout.refunds();
        return !refunds.isEmpty()
                && books.counted(payout.outflow())
                        <= refunds.stream().mapToLong(Refund::amountMinor).sum()
                && refunds.stream().allMatch(test);
    }

    /** Whether the rules of that send have seen it, and knew which refunds the two would be used for. */
    private boolean wasKnownToSend(Payout payout, Payout send) {
        Refund sent = refundOf(send);
        Instant firstAsked = books.firstAsked(sent);
        Outflow outflow = payout.outflow();
        // Money that we heard of only later counts as known if it was old, and would not have stopped that send.
        boolean isKnown = outflow.learntAt().isBefore(firstAsked)
                || (outflow.predates(firstAsked)
                        && !books.suspects(sent).ofSend().contains(outflow));
        return isKnown
                && payout.refunds().stream()
                        .filter(refund -> refund.mayBeRepeatedBy(sent))
                        .map(Refund::booking)
                        .allMatch(booking -> booking != null && booking.at().isBefore(sent.acceptedAt()));
    }

    /** Whether it left when the customer had the money of our send, so that whoever paid it could see that. */
    private boolean followsArrival(Payout payout, Payout send) {
        Outflow outflow = payout.outflow();
        return send.outflow().status().proven() == ReportedRefund.Status.SUCCEEDED
                && !outflow.leftBefore(
                        Objects.requireNonNull(refundOf(send).booking()).at())
                && !outflow.leftBefore(Objects.requireNonNull(send.outflow().confirmedAt()));
    }

    /** Dates alone prove nothing: a dispute takes weeks, a transfer may be recorded late, and our send may have been pending again unseen. */
    private boolean isForAnotherDebt(Payout payout, Payout send) {
        Refund sent = refundOf(send);
        Outflow outflow = payout.outflow();
        // Support may have heard of a failure, but not of the retry.
        boolean mayLookUnpaid =
                send.refunds().size() > 1 || books.followsUnpaidRequest(sent) || books.mayReplaceAnother(sent);
        boolean isDeliberate = outflow.kind() == Kind.REFUND
                ? !mayLookUnpaid && hasOtherAmount(outflow, sent)
                : outflow.kind() == Kind.TRANSFER && outflow.pays() != null;
        return isDeliberate && payout.refunds().stream().noneMatch(refund -> refund.mayBeRepeatedBy(sent));
    }

    private boolean hasOtherAmount(Outflow outflow, Refund sent) {
        return books.hasKnownAmount(outflow)
                && books.counted(outflow) != sent.amountMinor()
                && !outflow.mayContain(sent.amountMinor());
    }
}

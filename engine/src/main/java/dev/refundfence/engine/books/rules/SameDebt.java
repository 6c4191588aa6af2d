package dev.refundfence.engine.books.rules;

import dev.refundfence.engine.books.rules.PaymentBooks.Refund;
import dev.refundfence.engine.books.rules.Payouts.Payout;
import dev.refundfence.engine.types.OutflowKind;
import dev.refundfence.provider.ReportedRefund;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The one answer to "may this other money be for the same debt as this refund?" (docs/explanation/outflows.md). A debt is one thing that
 * the customer is owed, such as one returned item. Pure and immutable.
 *
 * <p>For example, a caller asks for 30.00. Yesterday's dashboard refund of 30.00 is {@link Verdict#LIKELY}, last month's goodwill of 5.00
 * is {@link Verdict#POSSIBLE}, and the caller's own earlier refund is {@link Verdict#NO}. Sends, bank transfers and the operators' choices
 * differ only in the verdict from which they act. Once both are paid, {@link #mayHaveBeenPaidTwiceBy} says whether a case opens.
 */
public record SameDebt(PaymentBooks books, Refund refund) {

    /** How strongly the records connect other money with this refund's debt, the weakest first. */
    public enum Verdict {
        /**
         * The caller or two operators have said that these are two debts, the refund is for all that the other money has left over, or the
         * other money has not left.
         */
        NO,
        /**
         * Nothing connects the two, and nothing separates them. A send goes on. Before a bank transfer, which no provider checks,
         * operators must answer the question.
         */
        POSSIBLE,
        /** Nothing is paid in any way until operators have answered the question. */
        LIKELY
    }

    /** The payment's outflows with this verdict or a stronger one, the oldest first. What we sent is listed by {@link #refunds}. */
    public List<Outflow> outflows(Verdict atLeast) {
        return books.outflows().stream()
                .filter(outflow -> verdictOn(outflow).compareTo(atLeast) >= 0)
                .toList();
    }

    /** The payment's other refunds with this verdict or a stronger one, the oldest first. */
    public List<Refund> refunds(Verdict atLeast) {
        return books.refunds().stream()
                .filter(other -> verdictOn(other).compareTo(atLeast) >= 0)
                .toList();
    }

    private Verdict verdictOn(Outflow outflow) {
        boolean isOtherMoney = outflow.isDismissedButShownPaid()
                || (outflow.isConfirmed() && !outflow.isHistory() && !books.isSoleExpectedPayoutOfItsRefund(outflow));
        if (!isOtherMoney || isOwedInAdditionTo(outflow) || hasSubtracted(List.of(outflow))) {
            return Verdict.NO;
        }
        // A dismissed outflow of this very refund may have been paid after all. But a resend keeps the idempotency key,
        // so the provider would not pay again.
        boolean isOwnAndDismissed = !outflow.lowersBalance() && Objects.equals(outflow.paysRefundId(), refund.id());
        return !isOwnAndDismissed && !paysOtherLineOfSameBatch(outflow) && isConnectedWith(outflow)
                ? Verdict.LIKELY
                : Verdict.POSSIBLE;
    }

    private Verdict verdictOn(Refund other) {
        if (other.id() == refund.id()
                || isOwedInAdditionTo(other)
                || (other.isReportedToCallerAsPaid() && hasSubtracted(books.unreversedOutflowsOf(other)))) {
            return Verdict.NO;
        }

        if (!refund.mayBeRepeatedBy(other) || (other.state().isClosed() && !other.isReportedToCallerAsPaid())) {
            return Verdict.NO;
        }
        return !refund.isOfSameBatchAs(other) && mayBeUnknownToRequester(other) ? Verdict.LIKELY : Verdict.POSSIBLE;
    }

    private boolean hasSubtracted(List<Outflow> outflows) {
        return !outflows.isEmpty() && AllThatIsLeft.subtractedBy(refund, books).containsAll(outflows);
    }

    private boolean isConnectedWith(Outflow outflow) {
        // After a refund of the payment has ended unpaid, this one may be its retry, even with another amount.
        return books.refunds().stream().anyMatch(Refund::endedUnpaid)
                // A bank may convert the amount of a dispute, or take back only a part.
                || outflow.kind() == OutflowKind.DISPUTE
                || (books.isPayoutReportedToCaller(outflow) && outflow.isPending())
                || hasSameAmount(outflow)
                || books.unreversedOutflowsOf(refund).stream()
                        .anyMatch(own -> books.countedMinor(own) == books.countedMinor(outflow))
                || !outflow.predates(books.firstRequestedAt(refund))
                || books.refunds().stream()
                        .anyMatch(other ->
                                mayRepeatOpenRequestOfOperator(other) && !outflow.predates(other.requestedAt()));
    }

    /**
     * For example, an operator's refund of 30.00 is in review, because support has since refunded 25.00 in the dashboard. The caller then
     * asks for 30.00 too. Those 25.00 are older than the caller's request, but not than the first request for what may be the same debt.
     */
    private boolean mayRepeatOpenRequestOfOperator(Refund other) {
        return other.byOperator()
                && !other.state().isClosed()
                && !refund.isOfSameBatchAs(other)
                && verdictOn(other) != Verdict.NO;
    }

    private boolean hasSameAmount(Outflow outflow) {
        return books.countedMinor(outflow) == refund.amountMinor();
    }

    /**
     * The refunds about which operators must answer before this refund leaves its review to be sent. For example, 30.00 are stuck in
     * review, and an operator asks for 30.00 in their place. That request's approver has seen the stuck refund, so nothing else would
     * stop either send.
     */
    public List<Refund> refundsToAnswerBeforeLeavingReview() {
        return refunds(Verdict.POSSIBLE).stream()
                .filter(other -> verdictOn(other) == Verdict.LIKELY || mayOperatorHaveReplacedOneByTheOther(other))
                .toList();
    }

    private boolean mayOperatorHaveReplacedOneByTheOther(Refund other) {
        return (other.byOperator() || refund.byOperator())
                && !refund.isOfSameBatchAs(other)
                && wasUnfinishedWhenThisWasRequested(other);
    }

    private boolean paysOtherLineOfSameBatch(Outflow outflow) {
        Refund other = outflow.paysRefundId() == null ? null : books.findRefund(outflow.paysRefundId());
        return other != null
                && other.id() != refund.id()
                && refund.isOfSameBatchAs(other)
                && outflow.lowersBalance()
                && other.matchesSendAndNeverEndedUnpaid(outflow, books.countedMinor(outflow))
                && books.unreversedOutflowsOf(other).size() == 1;
    }

    /** Whether a dispute was lost after the refund was accepted. */
    public boolean hasLostDisputeSinceAcceptance() {
        return books.outflows().stream()
                .anyMatch(outflow -> outflow.kind() == OutflowKind.DISPUTE
                        && outflow.isConfirmed()
                        && !outflow.isPending()
                        && !Outflow.isBefore(outflow.confirmedAt(), refund.acceptedAt()));
    }

    public List<Outflow> dismissedOutflowsShownAsPaid() {
        return outflows(Verdict.POSSIBLE).stream()
                .filter(Outflow::isDismissedButShownPaid)
                .toList();
    }

    /** The confirmed outflows that operators may name when they decide that this refund was already paid. */
    public List<Outflow> outflowsThatMayHavePaid() {
        return Stream.concat(
                        outflows(Verdict.POSSIBLE).stream(),
                        refunds(Verdict.POSSIBLE).stream().flatMap(later -> books.unreversedOutflowsOf(later).stream()))
                .filter(outflow -> outflow.isConfirmed() && !Objects.equals(outflow.paysRefundId(), refund.id()))
                .distinct()
                .toList();
    }

    /**
     * The open, unpaid refunds that operators may have requested in place of a refused or failed one. This refund may be the caller's own
     * retry of the same, so it waits for them. If an operator requested this refund as a replacement too, it waits only for older ones.
     */
    public List<Refund> replacementsToWaitFor() {
        return books.refunds().stream()
                .filter(other -> !other.state().isClosed())
                .filter(other -> other.id() != refund.id()
                        && books.mayReplaceUnpaidRequest(other)
                        && books.unreversedOutflowsOf(other).isEmpty())
                .filter(other -> other.id() < refund.id() || !books.mayReplaceUnpaidRequest(refund))
                .filter(other -> !refund.isOfSameBatchAs(other))
                .filter(other -> !isOwedInAdditionTo(other))
                .toList();
    }

    private boolean mayBeUnknownToRequester(Refund other) {
        boolean mayBePaid = other.sent()
                || other.isReportedToCallerAsPaid()
                || !books.unreversedOutflowsOf(other).isEmpty();
        if (!refund.byOperator()) {
            // The caller requested this refund. An operator's refund that may be paid stops it if that is newer, has
            // the same amount, or had not succeeded when the caller asked, so that the caller cannot have known of it.
            return other.byOperator()
                    && mayBePaid
                    && (other.id() > refund.id()
                            || other.amountMinor() == refund.amountMinor()
                            || wasUnfinishedWhenThisWasRequested(other));
        }
        Long newestIdShown = refund.newestIdShownToApprover();
        // A line of an uploaded file gets its refund id only after the file's approval. So a refund that the approver
        // was not shown can have a lower id than the line.
        boolean isUnseenByApprover = refund.batch() != null && newestIdShown != null && newestIdShown < other.id();
        if (other.id() < refund.id() && !isUnseenByApprover) {
            return mayBePaid
                    && !books.mayReplaceUnpaidRequest(other)
                    && (refund.newestIdShownToApprover() == null || books.followsUnpaidRequest(other));
        }
        // An operator requested this refund. If its approver was not shown the other refund, that stops this send even
        // while it is unsent, because both sends could begin at once. The exception is an unsent other refund that
        // waits for this one, because it is an operator's too or this refund stops it. Otherwise each would wait for
        // the other.
        boolean otherGivesWay = other.byOperator() || books.mayReplaceUnpaidRequest(refund) || refund.sent();
        return newestIdShown != null && newestIdShown < other.id() && (mayBePaid || !otherGivesWay);
    }

    private boolean wasUnfinishedWhenThisWasRequested(Refund other) {
        PaymentBooks.Booking booking = other.booking();
        return !other.state().isClosed() || (booking != null && booking.at().isAfter(books.firstRequestedAt(refund)));
    }

    private boolean isOwedInAdditionTo(Outflow outflow) {
        return books.isAlsoOwed(refund, outflow);
    }

    private boolean isOwedInAdditionTo(Refund other) {
        return books.isAlsoOwed(refund, other);
    }

    /** The same question once both are paid: this refund by our {@code send}, and {@code payout} in another way. */
    boolean mayHaveBeenPaidTwiceBy(Payout payout, Payout send) {
        return !hasSubtracted(List.of(payout.outflow()))
                && !predatesRefundRequest(payout)
                && !(wasMadeAfterSendSucceeded(payout, send) && looksDeliberate(payout, send));
    }

    /**
     * Whether {@code payout} is older than any request for this refund's money, so that the requester could know of it.
     */
    private boolean predatesRefundRequest(Payout payout) {
        Instant firstAsked = books.firstRequestedAt(refund);
        Outflow outflow = payout.outflow();
        // If we heard of the payout only after the request, still assume that the requester knew of it if the provider
        // dates it before the request. The exception is a payout that would have stopped our refund as a possible
        // duplicate, had we known.
        boolean isKnown = outflow.learntAt().isBefore(firstAsked)
                || (outflow.predates(firstAsked) && verdictOn(outflow) != Verdict.LIKELY);
        return isKnown
                && payout.refunds().stream()
                        .filter(other -> other.mayBeRepeatedBy(refund))
                        .map(Refund::booking)
                        .allMatch(booking -> booking != null && booking.at().isBefore(refund.acceptedAt()));
    }

    /** Whether {@code payout} was made after our own refund ({@code send}) had succeeded, so that whoever made it could see that refund. */
    private boolean wasMadeAfterSendSucceeded(Payout payout, Payout send) {
        Outflow outflow = payout.outflow();
        return send.outflow().status().proven() == ReportedRefund.Status.SUCCEEDED
                && !outflow.wasPaidOrKnownBefore(
                        Objects.requireNonNull(refund.booking()).at())
                && !outflow.wasPaidOrKnownBefore(
                        Objects.requireNonNull(send.outflow().confirmedAt()));
    }

    /**
     * Whether a payout that followed our own refund ({@code send}) looks like a deliberate further payment: a dashboard refund of another
     * amount, or a transfer for another request. Being later is not enough, because a dispute takes weeks, a transfer may be recorded late,
     * and our refund may have gone back to pending without our noticing.
     */
    private boolean looksDeliberate(Payout payout, Payout send) {
        Outflow outflow = payout.outflow();
        // Support staff may know that an earlier refund request failed, but not that our refund has replaced it, and so
        // pay again.
        boolean mayLookUnpaid = send.refunds().size() > 1
                || books.followsUnpaidRequest(refund)
                || books.mayReplaceUnpaidRequest(refund);
        boolean isDeliberate = outflow.kind() == OutflowKind.REFUND
                ? !mayLookUnpaid && books.hasKnownAmount(outflow) && !hasSameAmount(outflow)
                : outflow.kind() == OutflowKind.TRANSFER && outflow.paysRefundId() != null;
        return isDeliberate && payout.refunds().stream().noneMatch(other -> other.mayBeRepeatedBy(refund));
    }
}

package dev.refundfence.engine.books.rules;

import dev.refundfence.engine.books.rules.PaymentBooks.Refund;
import dev.refundfence.engine.trust.rules.DatabaseTrust;
import dev.refundfence.engine.types.OutflowKind;
import dev.refundfence.provider.ProviderContract;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds a payment's other refunds and outflows (money that went back to the customer) that may be for the same thing as one refund, so that
 * paying this refund would pay the customer twice (docs/explanation/outflows.md). For example, support has refunded 30.00 in the provider's
 * dashboard, and the caller of our API asks for 30.00 too. Pure and immutable.
 *
 * @param loss the commits that the latest database failover may have lost; null if there are none to consider
 */
public record Suspects(PaymentBooks books, Refund refund, DatabaseTrust.@Nullable Loss loss) {

    /** The outflows that may already have paid what this refund asks for, so that an operator must review it before it is sent. */
    public List<Outflow> outflowsBlockingSend() {
        // After a refund of the payment has ended unpaid, this one may be its retry, even with another amount.
        boolean mayRetryUnpaidRefund = books.refunds().stream().anyMatch(Refund::endedUnpaid);
        // Compare dates with the first request for this money, which may be an earlier one that was refused or unpaid.
        Instant firstAsked = books.firstRequestedAt(refund);
        // A dispute stops the send whatever its amount, as the bank may convert the amount or take back only a part.
        return outflowsBlockingTransfer().stream()
                // Ignore an outflow of this very refund that operators have dismissed as unpaid. While it may have been
                // paid after all, a resend keeps the same idempotency key, so the provider would not pay again.
                .filter(outflow -> outflow.lowersBalance() || !Objects.equals(outflow.paysRefundId(), refund.id()))
                .filter(outflow -> !paysOtherLineOfSameBatch(outflow))
                .filter(outflow -> mayRetryUnpaidRefund
                        || (loss != null
                                && !books.lostPeriodsThatMayExplain(outflow).isEmpty())
                        || outflow.kind() == OutflowKind.DISPUTE
                        || (books.isPayoutReportedToCaller(outflow) && outflow.isPending())
                        || books.countedMinor(outflow) == refund.amountMinor()
                        || outflow.mayIncludeRefundOf(refund.amountMinor())
                        || books.unreversedOutflowsOf(refund).stream()
                                .anyMatch(own -> books.countedMinor(own) == books.countedMinor(outflow))
                        || !outflow.predates(firstAsked))
                .toList();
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

    /** The outflows that may already have paid this refund, so that an operator must review them before paying it by bank transfer. */
    public List<Outflow> outflowsBlockingTransfer() {
        Stream<Outflow> dismissed = books.outflows().stream().filter(Outflow::isDismissedButShownPaid);
        return Stream.concat(
                        dismissed,
                        books.unreversedUnexpectedOutflows()
                                .filter(outflow -> outflow.isConfirmed() && !outflow.isHistory()))
                .filter(outflow -> !isOwedInAdditionTo(outflow))
                .toList();
    }

    /**
     * Whether the caller has told us that another system refunded this amount, but gave no operation key, so this refund may repeat that.
     */
    boolean mayRepeatDeclaredRefund() {
        return books.outflows().stream()
                .anyMatch(outflow -> outflow.isHistory()
                        && outflow.paysRefundId() == null
                        && books.countedMinor(outflow) == refund.amountMinor());
    }

    /**
     * Whether this refund may be meant to replace an older one, whose failure a database failover has lost. Needs all refunds loaded.
     *
     * <p>For example, a refund of 30.00 comes back, and the caller is told. The failover loses that, and the provider pays the 30.00 after
     * all. The caller then asks for 25.00 in their place. Only the caller and the provider's webhooks can show the failure again.
     */
    boolean mayReplaceRefundWhoseFailureIsLost() {
        return loss != null
                && !refund.requestedAt().isBefore(loss.from())
                && books.refunds().stream()
                        .filter(other -> other.id() < refund.id() && !refund.isOfSameBatchAs(other))
                        .anyMatch(other ->
                                other.acceptedAt().isBefore(loss.until()) && !other.endedUnpaid() && !other.refused());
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
        return outflowsBlockingTransfer().stream()
                .filter(Outflow::isDismissedButShownPaid)
                .toList();
    }

    /** The other open or paid refunds that may be for the same thing: newer ones, and older ones if an operator requested either refund. */
    public List<Refund> possibleDuplicates() {
        return books.refunds().stream()
                .filter(refund::mayBeRepeatedBy)
                .filter(other -> !other.state().isClosed() || other.isReportedToCallerAsPaid())
                .filter(other -> !isOwedInAdditionTo(other))
                .toList();
    }

    /** The confirmed outflows that operators may name when they decide that this refund was already paid. */
    public List<Outflow> outflowsThatMayHavePaid() {
        return Stream.concat(
                        outflowsBlockingTransfer().stream(),
                        possibleDuplicates().stream().flatMap(later -> books.unreversedOutflowsOf(later).stream()))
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

    /** Those of {@link #possibleDuplicates} that stop this send, because its requester or approver may not know of them. */
    public List<Refund> refundsBlockingSend() {
        return possibleDuplicates().stream()
                .filter(other -> !refund.isOfSameBatchAs(other) && blocksThisSend(other))
                .toList();
    }

    /**
     * Another refund that may be for the same debt, because a database failover may have lost the refusal or the failure of one of the
     * two; null if there is none. Needs all refunds loaded.
     *
     * <p>For example, a request for 30.00 is refused, and the caller asks again under a new key. A failover loses both, and the caller
     * repeats both. Nothing shows that the first was refused. So of two refunds of the same amount, only one is sent without a review: the
     * one that is already sent, or else the later one. A refund that a lost send has paid counts whatever its amount.
     */
    public PaymentBooks.@Nullable Refund possibleDuplicateAfterFailover() {
        return loss == null || !loss.mayIncludeThisRequest() || refund.sent() || refund.byOperator()
                ? null
                : books.refunds().stream()
                        .filter(other -> other.id() != refund.id() && !refund.isOfSameBatchAs(other))
                        .filter(other -> mayBeForSameDebt(other, loss.from()) && !isOwedInAdditionTo(other))
                        .filter(other ->
                                books.unreversedOutflowsOf(other).stream().noneMatch(this::isOwedInAdditionTo))
                        .findFirst()
                        .orElse(null);
    }

    private boolean mayBeForSameDebt(Refund other, Instant since) {
        boolean isPaid = other.isReportedToCallerAsPaid()
                || !books.unreversedOutflowsOf(other).isEmpty();
        boolean goesFirst = !other.state().isClosed() && (other.sent() || other.id() > refund.id());
        return other.amountMinor() == refund.amountMinor()
                ? isPaid || goesFirst
                : isPaid && !other.sent() && !other.acceptedAt().isBefore(since);
    }

    private boolean blocksThisSend(Refund other) {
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
        return books.operatorsSaidAlsoOwed(refund, answer -> answer.isCurrentForOutflow(outflow));
    }

    private boolean isOwedInAdditionTo(Refund other) {
        return books.operatorsSaidAlsoOwed(refund, answer -> answer.isAboutRefund(other));
    }

    /**
     * Whether a send or a bank transfer must wait, because a lost report may have shown something that fetching the payment would not.
     * Every refund waits at providers that cannot be asked for a payment, and at those without idempotency keys, which show refunds but no
     * chargebacks. No provider shows the key of a declared refund, or that a paid refund had failed in between.
     */
    public boolean mayBeHiddenByWebhookGap(DatabaseTrust trust, ProviderContract contract) {
        return trust.hasWebhookGap()
                && (!contract.capabilities().readsPayment()
                        || contract.looksUpByDifference()
                        || mayRepeatDeclaredRefund()
                        || mayReplaceRefundWhoseFailureIsLost());
    }
}

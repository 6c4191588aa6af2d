package dev.refundfence.engine.review.rules;

import dev.refundfence.core.Money;
import dev.refundfence.core.Sha256;
import dev.refundfence.engine.books.rules.CompleteBooks;
import dev.refundfence.engine.books.rules.DuplicateRule;
import dev.refundfence.engine.books.rules.Outflow;
import dev.refundfence.engine.books.rules.PaymentBooks;
import dev.refundfence.engine.types.CaseReason;
import dev.refundfence.engine.types.OutflowKind;
import dev.refundfence.engine.types.ProposalStatus;
import dev.refundfence.provider.ReviewReason;
import dev.refundfence.refund.RefundState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What an operator's decision about a refund or payment is checked against. That includes the payment's outflows (refunds, chargebacks and
 * transfers to the customer) and cases (questions for operators). Consistent only if the payment was locked before it was read.
 * Immutable: the transaction's later writes do not show here.
 *
 * @param job the refund; null for a decision about the payment
 * @param newestResolution the newest decision that an operator proposed for the same refund or payment; null if there is none
 */
public record DecisionFacts(
        PaymentUnderReview payment,
        CompleteBooks books,
        List<Case> cases,
        DisputeState disputes,
        ChangeMarks changeMarks,
        @Nullable RefundUnderReview job,
        @Nullable StoredProposal newestResolution) {

    private static final int VERSION_LENGTH = 32;

    /** A case of the payment. {@code refundId} is null unless it is about a refund. */
    public record Case(
            ReviewState.StoredCase stored, @Nullable Long refundId) {}

    /**
     * The payment's disputes.
     *
     * @param isDisputed whether the payment is marked as disputed, or a dispute is open
     * @param isAnyOpen whether the provider has reported a dispute that is still open
     */
    public record DisputeState(boolean isDisputed, boolean isAnyOpen, List<ReviewState.OpenDispute> open) {}

    /**
     * Values that only go into the {@link DecisionFacts#version}, so that a report which the operator has not seen voids their decision
     * even if it changes no outflow. The two counts are 0 for a decision about a refund.
     *
     * @param readVersion the payment's {@code read_version}
     * @param disputeWebhookDates oldest first
     * @param outflowWebhooks the number of webhooks about the payment's outflows
     * @param disputeLines the number of settlement lines about the payment's disputes: a new one may mean that money moved
     */
    public record ChangeMarks(
            long readVersion, List<Instant> disputeWebhookDates, int outflowWebhooks, int disputeLines) {}

    boolean disputed() {
        return disputes.isDisputed();
    }

    String currency() {
        return payment.captured().currency();
    }

    /** Like every method that needs the refund, this throws if the decision is about the payment. */
    RefundUnderReview reviewed() {
        return Objects.requireNonNull(job);
    }

    SendHistory history() {
        return reviewed().sends();
    }

    Money requestedAmount() {
        return reviewed().amount();
    }

    /** Whether two operators have confirmed that a bank transfer paid the refund. */
    boolean isTransferConfirmed() {
        return outflowsPayingRefund(OutflowKind.TRANSFER).stream().anyMatch(Outflow::isConfirmed);
    }

    /** The outflows of this kind that pay the refund, except those that failed, came back or were dismissed. */
    public List<Outflow> outflowsPayingRefund(OutflowKind kind) {
        return books.unreversedOutflowsOf(refund()).stream()
                .filter(outflow -> outflow.kind() == kind)
                .toList();
    }

    public PaymentBooks.Refund refund() {
        return books.refund(reviewed().id());
    }

    /** The refund's key; null if the decision is about the payment. */
    public @Nullable String operationKey() {
        return job == null ? null : refund().operationKey();
    }

    /** Whether the refund is in review as a possible duplicate. Only then does {@code both_owed} send it. */
    public boolean isInReviewAsPossibleDuplicate() {
        return reviewed().reviewReason() == ReviewReason.POSSIBLE_DUPLICATE;
    }

    /** See {@link ReviewState#wrongAmountPayout}. */
    PaymentBooks.@Nullable OutflowEntry wrongAmountPayout() {
        if (job == null
                || refund().state() != RefundState.MANUAL_REVIEW
                || job.reviewReason() != ReviewReason.AMOUNT_MISMATCH) {
            return null;
        }
        Outflow payout = ConfirmSucceededRules.provenPayout(outflowsOfSubject());
        return payout == null || payout.amount() == null || job.amount().equals(payout.amount())
                ? null
                : books.entry(payout);
    }

    public DuplicateRule.ExternalMoney externalMoney() {
        return books.duplicateRule().externalTo(refund());
    }

    /**
     * The payment's records as the send rules see them for a manual payout of this refund. A manual payout counts as having seen no
     * external money until operators choose {@code both_owed}.
     */
    PaymentBooks booksOfManualPayout() {
        return books.withManualPayoutOf(refund(), bothOwedMinor());
    }

    /**
     * What is left of the money about which operators have answered {@code both_owed}. For example, they answer it about an open refund of
     * 100.00, which then fails. The answer must not cover a later refund of 30.00, which they have never seen.
     */
    private long bothOwedMinor() {
        RefundUnderReview.BothOwed answer = reviewed().bothOwed();
        if (answer.minor() == 0) {
            return 0;
        }
        return Math.clamp(
                otherMinorSince(Instant.EPOCH, Set.of()) - otherMinorSince(answer.at(), Set.of()), 0, answer.minor());
    }

    /**
     * The money that has left the payment or was requested since this refund ended, except what operators have answered {@code both_owed}
     * about. However small it is, it may be a part of this refund.
     *
     * @param otherParts the IDs of the refunds that are known to pay other parts of the same debt
     */
    public long unexplainedMinorSince(Instant endedAt, Set<Long> otherParts) {
        return otherMinorSince(
                Collections.max(List.of(endedAt, reviewed().bothOwed().at())), otherParts);
    }

    /** Counts every requester's refunds by the time of their request, and other money by the time when we learned of it. */
    private long otherMinorSince(Instant time, Set<Long> except) {
        PaymentBooks payout = books.withManualPayoutOf(refund(), 0);
        DuplicateRule.ExternalMoney external =
                payout.duplicateRule().externalTo(payout.refund(reviewed().id()));
        long paidMinor = external.outflows().stream()
                .filter(outflow -> knownSince(outflow).isAfter(time))
                .filter(outflow -> outflow.paysRefundId() == null || !except.contains(outflow.paysRefundId()))
                .mapToLong(books::countedMinor)
                .sum();

        long requestedMinor = external.openRefunds().stream()
                .filter(open -> open.createdAt().isAfter(time) && !except.contains(open.id()))
                .mapToLong(open -> payout.remainingReservation(open, Outflow::hasLeft))
                .sum();
        return paidMinor + requestedMinor;
    }

    private Instant knownSince(Outflow outflow) {
        Long refundId = outflow.paysRefundId();
        return refundId == null || outflow.kind() == OutflowKind.TRANSFER
                ? Objects.requireNonNull(outflow.countedAt())
                : books.refund(refundId).createdAt();
    }

    public long unseenByManualPayoutMinor() {
        PaymentBooks payout = booksOfManualPayout();
        return Math.max(
                0, payout.duplicateRule().unseenMinor(payout.refund(reviewed().id())));
    }

    /**
     * The payment's records that {@code both_owed} applies to: those of the send that it would release, or else those of a manual payout.
     */
    private PaymentBooks booksOfNextPayout() {
        return isInReviewAsPossibleDuplicate() ? books : booksOfManualPayout();
    }

    boolean isNextPayoutPossibleDuplicate() {
        PaymentBooks next = booksOfNextPayout();
        return next.duplicateRule().isPossibleDuplicate(next.refund(reviewed().id()));
    }

    /** The external money that operators are shown. It counts as seen once they choose {@code both_owed}. */
    public ReviewState.ExternalMoney externalMoneyOfNextPayout() {

        if (job == null) {
            return ReviewState.ExternalMoney.NONE;
        }

        PaymentBooks next = booksOfNextPayout();
        PaymentBooks.Refund payout = next.refund(job.id());
        DuplicateRule.ExternalMoney external = next.duplicateRule().externalTo(payout);
        return new ReviewState.ExternalMoney(
                Stream.concat(external.outflows().stream(), books.outflowsAwaitingConfirmation().stream())
                        .filter(outflow -> !Objects.equals(job.id(), outflow.paysRefundId()))
                        .distinct()
                        .map(books::entry)
                        .toList(),
                external.openRefunds().stream()
                        .map(PaymentBooks.Refund::operationKey)
                        .toList(),
                external.minor(),
                payout.seenMinor());
    }

    /**
     * The external money that the refund had seen before it was closed as paid another way, and that was therefore for something else. The
     * stored amount cannot tell, because closing the refund adds the money that paid it.
     */
    public long seenBeforeAlreadyPaidMinor() {
        if (refund().state() != RefundState.PAID_ANOTHER_WAY) {
            return refund().seenMinor();
        }
        if (!reviewed().isClosedByManualPayout()) {
            return reviewed().seenAtAlreadyPaidMinor();
        }
        // Money that left while the payout awaited its approval was never seen.
        Instant recordedAt = outflowsOfSubject().stream()
                .filter(own -> own.kind() == OutflowKind.TRANSFER)
                .map(this::knownSince)
                .max(Comparator.naturalOrder())
                .orElse(Instant.EPOCH);
        return books.sumMinor(externalMoney().outflows().stream()
                .filter(other ->
                        !Objects.equals(other.paysRefundId(), reviewed().id())
                                && knownSince(other).isBefore(recordedAt))
                .toList());
    }

    /** What {@code already_paid} leaves unpaid: for example, 4.90 of a refund of 34.90 after a dashboard refund of 30.00. */
    public long shortfallMinor() {
        long coveredMinor = externalMoney().minor() - seenBeforeAlreadyPaidMinor();
        return Math.clamp(refund().amountMinor() - coveredMinor, 0, refund().amountMinor());
    }

    /**
     * Whether enough money to settle this refund has left the payment without its requester or operators having seen it. Unlike a send,
     * this also counts the requester's own later refunds. For example, the shop's 10.00 are returned. Its earlier refund of 20.00 was for
     * something else, but a later one of 10.00 may be the retry.
     */
    public boolean mayBePaidByUnseenMoney() {
        PaymentBooks.Refund own = refund();
        long earlierMinor = books.refunds().stream()
                .filter(other -> other.id() < own.id()
                        && other.requester().isSameAs(own.requester())
                        && !other.endedUnpaid()
                        && !other.rejected())
                .mapToLong(PaymentBooks.Refund::amountMinor)
                .sum();
        long seenMinor = Math.max(bothOwedMinor(), own.seenMinor() + earlierMinor);
        return DuplicateRule.isPossibleDuplicate(
                externalMoneyOfNextPayout().minor() - seenMinor,
                own.amountMinor(),
                books.duplicateRule().thresholdPercent());
    }

    /** See {@link RefundUnderReview#isWaived}. */
    public boolean isWaived() {
        return reviewed().isWaived();
    }

    /** Null unless the payment has an outflow with this id. */
    public @Nullable Outflow outflow(@Nullable Long id) {
        return books.outflows().stream()
                .filter(outflow -> Objects.equals(id, outflow.id()))
                .findAny()
                .orElse(null);
    }

    /** Whether the case is about a refund whose own confirmed outflows paid the customer less than we told the caller. */
    public boolean isAboutUnderpaidRefund(Case named) {
        return named.refundId() != null
                && (books.shortfall(books.refund(named.refundId()), List.of()) != 0
                        || named.stored().reason() == CaseReason.NOT_PAID_AFTER_ALL);
    }

    /** Null unless the payment has a case with this id. */
    public @Nullable Case findCase(@Nullable Long id) {
        return cases.stream()
                .filter(each -> Objects.equals(id, each.stored().id()))
                .findAny()
                .orElse(null);
    }

    /** Null unless the payment has an open dispute with this id. */
    ReviewState.@Nullable OpenDispute openDispute(@Nullable String id) {
        return disputes.open().stream()
                .filter(open -> open.id().equals(id))
                .findAny()
                .orElse(null);
    }

    /** The money that a resolution with these details is about. Null if the outflow or the case that they name is gone. */
    public @Nullable Money amountAtStake(Proposal.Details details) {
        if (job != null) {
            return details.movedOrRequested(job.amount());
        }
        if (details.toCaller() != null) {
            return payment.captured();
        }
        Outflow outflow = outflow(details.outflow());
        if (outflow != null) {
            return new Money(books.countedMinor(outflow), currency());
        }
        ReviewState.OpenDispute won = details.movedMinor() == null ? openDispute(details.disputeId()) : null;
        if (won != null) {
            return Objects.requireNonNullElse(won.amount(), payment.captured());
        }
        Case named = findCase(details.caseId());
        if (named != null) {
            return new Money(named.stored().amountMinor(), currency());
        }
        return details.movedMinor() == null ? null : new Money(details.movedMinor(), currency());
    }

    private List<Outflow> outflowsOfSubject() {
        return books.outflows().stream()
                .filter(outflow -> job == null || Objects.equals(job.id(), outflow.paysRefundId()))
                .toList();
    }

    private List<Case> casesOfSubject() {
        return cases.stream()
                .filter(stored -> job == null || Objects.equals(job.id(), stored.refundId()))
                .toList();
    }

    /**
     * A digest of these facts, to detect stale decisions. It includes times, so it changes if money came back and left again.
     * Waiting proposals store it, so a release that changes the digested text voids them all.
     */
    public String version() {
        ReviewState.ExternalMoney external = externalMoneyOfNextPayout();
        List<@Nullable Object> facts = new ArrayList<>();
        Collections.addAll(
                facts,
                payment.caller(),
                payment.paymentId(),
                disputed(),
                changeMarks.readVersion(),
                changeMarks.disputeWebhookDates(),
                newestResolution == null ? null : newestResolution.id(),
                Stream.concat(
                                outflowsOfSubject().stream(),
                                external.outflows().stream().map(PaymentBooks.OutflowEntry::outflow))
                        .map(outflow -> outflow.fingerprint() + " " + outflow.confirmedAt())
                        .toList(),
                external.openRefunds(),
                casesOfSubject().stream()
                        .map(Case::stored)
                        .map(stored -> stored.id() + " " + stored.accepted())
                        .toList());
        if (job != null) {
            Collections.addAll(facts, job.id(), job.sends().state().word(), job.attempt(), job.reportCount());
        } else {
            Collections.addAll(facts, changeMarks.outflowWebhooks(), changeMarks.disputeLines());
        }
        return Sha256.hex(facts.toString()).substring(0, VERSION_LENGTH);
    }

    /**
     * Whether this decision, which waits for a second operator, can still be approved. An operator's proposal lapses when the
     * {@link #version} changes. A refund request that waits for approval stays valid while the refund is open and unchanged, because nobody
     * would propose it again. If its payment changes, the effect text that the approver must quote changes instead.
     */
    public boolean isStillApprovable(StoredProposal proposal) {
        return switch (proposal.status()) {
            case WAITING -> proposal.version().equals(version());
            case REQUESTED ->
                !refund().state().isClosed()
                        && proposal.requestHash().equals(reviewed().approval().digest());
            default -> false;
        };
    }

    public OtherRefundTotals otherRefundTotals() {
        return job == null ? OtherRefundTotals.NONE : OtherRefundTotals.of(books, refund(), payment.externalMinor());
    }

    /** The text, such as {@code send 15.00 EUR}, that the approver of this proposal must quote to confirm what it does to the money. */
    public String effectText(StoredProposal proposal) {
        return proposal.status() == ProposalStatus.REQUESTED
                ? otherRefundTotals().effectTextOfSend(requestedAmount())
                : proposal.effect();
    }

    /** The proposed decision or refund request that a second operator can approve now; null if there is none. */
    private @Nullable StoredProposal approvableProposal() {
        if (job != null && job.approval().isAwaited()) {
            return job.approval().request();
        }
        return newestResolution != null && isStillApprovable(newestResolution) ? newestResolution : null;
    }

    public ReviewState reviewState(List<ReviewState.Choice> choices) {
        StoredProposal proposal = approvableProposal();
        return new ReviewState(
                version(),
                choices,
                outflowsOfSubject().stream().map(books::entry).toList(),
                wrongAmountPayout(),
                externalMoneyOfNextPayout(),
                job != null && books.duplicateRule().isPossibleDuplicate(refund()),
                job == null ? 0 : shortfallMinor(),
                job != null && job.canCancel(),
                otherRefundTotals(),
                disputed(),
                disputes.open(),
                casesOfSubject().stream().map(Case::stored).toList(),
                proposal == null ? null : proposal.id(),
                proposal == null ? null : effectText(proposal));
    }
}

package dev.refundfence.engine.review.rules;

import dev.refundfence.core.Money;
import dev.refundfence.engine.books.rules.Outflow;
import dev.refundfence.engine.books.rules.PaymentBooks;
import dev.refundfence.engine.intake.rules.SingleOperatorAllowance;
import dev.refundfence.engine.refund.rules.PayoutFacts;
import dev.refundfence.engine.refund.rules.SendRules;
import dev.refundfence.engine.review.rules.DecisionFacts.Case;
import dev.refundfence.engine.review.rules.Proposal.Details;
import dev.refundfence.engine.review.rules.ResolutionResult.Obstacle;
import dev.refundfence.engine.review.rules.ResolutionResult.Rejected;
import dev.refundfence.engine.types.BeginCallResult;
import dev.refundfence.engine.types.CaseReason;
import dev.refundfence.engine.types.MoneyEffect;
import dev.refundfence.engine.types.OutflowKind;
import dev.refundfence.engine.types.Resolution;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ReviewReason;
import dev.refundfence.refund.RefundState;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Says which resolutions (operators' decisions) apply to a refund or a payment, what stops them, and how much money each puts at risk. Both the
 * list of choices and the check of a decision use these rules. An outflow is money that went back to the customer: a refund, a chargeback
 * or a bank transfer. A case is a question for operators about a payment's money.
 */
public record ResolutionRules(DecisionFacts facts, ProviderContract contract) {

    private static final Rejected AWAITS_PROVIDER_CHECK = new Rejected(
            Obstacle.MAY_BE_PAID,
            "a report about this payment conflicts with our records;"
                    + " try again after the payment has been checked with the provider, or resolve its open case");

    private static final Rejected DISPUTED = new Rejected(
            Obstacle.PAYMENT_DISPUTED,
            "the payment is disputed, so the customer may be refunded through a chargeback; wait until the dispute is decided");

    /**
     * The review reasons with which the customer may not be owed the money at all. For example, a transfer of 80.00 for a payment that was
     * never collected would be a gift. No transfer is accepted then.
     */
    private static final Set<ReviewReason> POSSIBLY_NOT_OWED_REASONS =
            Set.of(ReviewReason.DECLINE_UNCLEAR, ReviewReason.NOT_CAPTURED, ReviewReason.PAYMENT_DISPUTED);

    /** The details that an operator will probably give to {@code confirm_succeeded}; none if that does not apply. */
    public Details suggestedDetails() {
        return isApplicable(Resolution.CONFIRM_SUCCEEDED) ? bookingRules().suggestedDetails() : Details.NONE;
    }

    /** The resolutions that apply, the safest first. {@code suggested}: the {@link #suggestedDetails}, with what they name. */
    public List<ReviewState.Choice> choices(LoadedDetails suggested, SingleOperatorAllowance allowance) {
        long aloneUpToMinor = allowance.leftMinor(facts.books(), facts.operationKey());
        return applicableResolutions()
                .map(resolution -> {
                    LoadedDetails likely = resolution == Resolution.CONFIRM_SUCCEEDED ? suggested : LoadedDetails.NONE;
                    return new ReviewState.Choice(
                            resolution,
                            resolution != Resolution.LOOK_UP_AGAIN && minorAtRisk(resolution, likely) > aloneUpToMinor,
                            rejectionByCurrentFacts(resolution, likely));
                })
                .toList();
    }

    /** Null if the resolution may be applied now. */
    public @Nullable Rejected rejection(Resolution resolution, LoadedDetails loaded) {
        if (!isApplicable(resolution)) {
            return new Rejected(
                    Obstacle.NOT_APPLICABLE,
                    facts.job() != null && facts.refund().state() == RefundState.READY
                            ? resolution.word()
                                    + " does not apply to a refund that is still in progress; to stop the refund, cancel it"
                            : resolution.word() + " does not apply in the current state; available resolutions: "
                                    + applicableResolutions()
                                            .map(Resolution::word)
                                            .toList());
        }
        Rejected named = rejectionOfDetails(resolution, loaded);
        return named == null ? rejectionByCurrentFacts(resolution, loaded) : named;
    }

    /** Whether this decision may be proposed or approved together with others, without a look at the refund's own page. */
    public boolean isAllowedInBulk(Resolution resolution, Details details) {
        return switch (resolution) {
            case CONFIRM_NOTHING_MOVED -> stuckPendingOutflow() == null;
            case CONFIRM_SUCCEEDED -> {
                PaymentBooks.OutflowEntry payout = facts.wrongAmountPayout();
                yield payout != null
                        && payout.outflow().reference().equals(details.providerRefundId())
                        && details.movedOrRequested(facts.requestedAmount())
                                .equals(payout.outflow().amount());
            }
            // Only for a payment's only refund. Otherwise one dashboard refund of 30.00 could close two refunds of
            // 30.00.
            case ALREADY_PAID ->
                facts.job() != null
                        && facts.books().refunds().stream()
                                .allMatch(
                                        other -> other.id() == facts.reviewed().id());
            default -> resolution.isAllowedInBulk();
        };
    }

    private Stream<Resolution> applicableResolutions() {
        return Stream.of(Resolution.values()).filter(this::isApplicable);
    }

    private boolean isApplicable(Resolution resolution) {
        if (resolution.isAboutPayment() != (facts.job() == null)
                || facts.payment().isMovedAway()) {
            return false;
        }
        return switch (resolution) {
            case SEND -> false;
            case LOOK_UP_AGAIN -> isInReview();
            // For a possible duplicate, the answer that sends is both_owed.
            case SEND_AGAIN ->
                isInReview() && !(facts.isInReviewAsPossibleDuplicate() && facts.isNextPayoutPossibleDuplicate());
            case SEND_WITHOUT_REVERSAL -> isInReview() && wasDeclinedWithReversal();
            case CONFIRM_NOTHING_MOVED -> isInReview() || closedRefundMismatch() == CaseReason.NOT_PAID_AFTER_ALL;
            case CONFIRM_SUCCEEDED ->
                isInReview()
                        || (facts.refund().state().isClosed()
                                && !facts.outflowsPayingRefund(OutflowKind.REFUND)
                                        .isEmpty()
                                && (facts.refund().recordedPayout() == null
                                        || closedRefundMismatch() == CaseReason.RECORDED_REFUND_MISMATCH
                                        || closedRefundMismatch() == CaseReason.NOT_PAID_AFTER_ALL));
            case PAID_ANOTHER_WAY ->
                mayStillBeOwed()
                        || (closedRefundMismatch() == CaseReason.RECORDED_REFUND_MISMATCH
                                && !facts.outflowsPayingRefund(OutflowKind.TRANSFER)
                                        .isEmpty());
            case ALREADY_PAID -> mayStillBeOwed() && facts.externalMoney().minor() > 0;
            case BOTH_OWED -> mayStillBeOwed() && facts.isNextPayoutPossibleDuplicate();
            case CONFIRM_OUTFLOW, DISMISS_OUTFLOW ->
                facts.books().outflows().stream().anyMatch(outflow -> wouldChangeOutflow(resolution, outflow));
            case ACCEPT_DIFFERENCE -> facts.cases().stream().anyMatch(ResolutionRules::isOpenAcceptableCase);
            case CLOSE_DISPUTE -> facts.disputes().isAnyOpen();
            case RECORD_TRANSFER -> true;
            case MOVE_PAYMENT -> MoveRules.isNothingSent(facts.books());
        };
    }

    private @Nullable Rejected rejectionOfDetails(Resolution resolution, LoadedDetails loaded) {
        Details details = loaded.details();
        Outflow outflow = facts.outflow(details.outflow());
        return switch (resolution) {
            case CONFIRM_SUCCEEDED -> bookingRules().rejection(loaded);
            case CONFIRM_OUTFLOW, DISMISS_OUTFLOW ->
                outflow != null && wouldChangeOutflow(resolution, outflow)
                        ? null
                        : new Rejected(
                                Obstacle.NOT_APPLICABLE,
                                "outflow must be the ID of a refund, chargeback or manual payout on this payment that does not"
                                        + " already have the status you are setting");
            case ACCEPT_DIFFERENCE ->
                isOpenAcceptableCase(facts.findCase(details.caseId()))
                        ? null
                        : new Rejected(
                                Obstacle.NOT_APPLICABLE,
                                "case_id must be the ID of an open difference on this payment;"
                                        + " for an unconfirmed report or a manual payout, use confirm_outflow or dismiss_outflow instead");
            case CLOSE_DISPUTE ->
                facts.openDispute(details.disputeId()) != null
                        ? null
                        : new Rejected(
                                Obstacle.NOT_APPLICABLE,
                                "dispute_id must be the ID of an open dispute on this payment");
            case MOVE_PAYMENT -> MoveRules.rejection(Objects.requireNonNull(loaded.move()));
            default -> null;
        };
    }

    private @Nullable Rejected rejectionByCurrentFacts(Resolution resolution, LoadedDetails loaded) {
        Details details = loaded.details();
        return switch (resolution) {
            case CONFIRM_SUCCEEDED ->
                bookingRules().isResultOfOurSend(details) ? null : sendRules().rejectionToAdoptExternalRefund();
            case CONFIRM_NOTHING_MOVED, ALREADY_PAID ->
                firstRejection(
                        () -> resolution == Resolution.CONFIRM_NOTHING_MOVED && stuckPendingOutflow() != null
                                ? rejectionIfPaidOrEvidenceUnread(List.of())
                                : rejectionIfPaidOrEvidenceUnread(facts.books().unreversedOutflowsOf(facts.refund())),
                        () -> sendRules().rejectionToEndUnpaid());
            case SEND_AGAIN, SEND_WITHOUT_REVERSAL ->
                firstRejection(
                        () -> rejectionIfPaidOrEvidenceUnread(facts.books().unreversedOutflowsOf(facts.refund())),
                        () -> resolution == Resolution.SEND_AGAIN
                                ? sendRules().rejectionToResend()
                                : sendRules().rejectionToSendUnderNewKey());
            case PAID_ANOTHER_WAY ->
                firstRejection(
                        () -> rejectionIfPaidOrEvidenceUnread(facts.outflowsPayingRefund(OutflowKind.REFUND)),
                        () -> facts.isTransferConfirmed() ? null : rejectionOfManualPayout());
            case BOTH_OWED -> rejectionIfPaidOrEvidenceUnread(facts.books().unreversedOutflowsOf(facts.refund()));
            case DISMISS_OUTFLOW -> rejectionToDismissOutflow(loaded.sendsOfPaidRefund());
            case ACCEPT_DIFFERENCE -> rejectionToAcceptCase(facts.findCase(details.caseId()));
            case MOVE_PAYMENT -> MoveRules.rejectionIfRefundIsOpen(facts.books());
            case SEND, LOOK_UP_AGAIN, CONFIRM_OUTFLOW, CLOSE_DISPUTE, RECORD_TRANSFER -> null;
        };
    }

    private @Nullable Rejected rejectionToDismissOutflow(@Nullable SendHistory sendsOfPaidRefund) {
        return sendsOfPaidRefund == null
                ? null
                : new InFlightSendRules(sendsOfPaidRefund, contract).rejectionToDismissOutflow();
    }

    /**
     * Operators may accept that a refund paid too little only if other confirmed outflows cover the rest. A payout that we have no record
     * of does not suffice: if it bounced, nothing would tell operators that the customer is owed money again.
     */
    private @Nullable Rejected rejectionToAcceptCase(@Nullable Case named) {
        if (named == null || !facts.isAboutUnderpaidRefund(named)) {
            return null;
        }
        PaymentBooks books = facts.books();
        PaymentBooks.Refund refund = books.refund(Objects.requireNonNull(named.refundId()));
        if (facts.disputed()) {
            return DISPUTED;
        }
        if (!books.outflowsAwaitingConfirmation().isEmpty()) {
            return rejectionForUnconfirmed(books.outflowsAwaitingConfirmation().getLast());
        }
        if (books.readState() != PaymentBooks.ReadState.NOT_NEEDED) {
            return AWAITS_PROVIDER_CHECK;
        }
        long missing = books.shortfall(refund, books.outflows());
        return missing == 0
                ? null
                : new Rejected(
                        Obstacle.NOT_APPLICABLE,
                        "no confirmed payout covers "
                                + new Money(missing, facts.currency())
                                + " of this refund. If the customer received that amount, wait for the provider to report it, or use"
                                + " confirm_outflow or record_transfer."
                                + " Otherwise, correct the refund with confirm_succeeded or confirm_nothing_moved");
    }

    private @Nullable Rejected rejectionOfManualPayout() {
        return firstRejection(
                () -> rejectionByGate(PayoutFacts.ofRecords(
                        facts.booksOfManualPayout(), facts.reviewed().id(), facts.disputed())),
                () -> sendRules().rejectionToEndUnpaid(),
                this::rejectionIfPossiblyNotOwed);
    }

    @SafeVarargs
    private static @Nullable Rejected firstRejection(Supplier<@Nullable Rejected>... rules) {
        for (Supplier<@Nullable Rejected> rule : rules) {
            Rejected rejected = rule.get();
            if (rejected != null) {
                return rejected;
            }
        }
        return null;
    }

    private @Nullable Rejected rejectionIfPaidOrEvidenceUnread(List<Outflow> payouts) {
        if (!payouts.isEmpty()) {
            return new Rejected(
                    Obstacle.PAYOUT_RECORDED,
                    payouts.getFirst().describe()
                            + " is recorded as a payout for this refund; confirm that it paid the refund, or have two operators dismiss it");
        }
        return !facts.reviewed().hasUnreadEvidence()
                ? null
                : new Rejected(
                        Obstacle.REVIEW_CHANGED,
                        "a new report from the provider is still being processed; reload and try again");
    }

    /** Returns the reason why the send rules stop a manual payout with these facts, or null if they allow it. */
    static @Nullable Rejected rejectionByGate(PayoutFacts payout) {
        return SendRules.findReasonsToStop(payout).stream()
                .findFirst()
                .map(ResolutionRules::toRejection)
                .orElse(null);
    }

    private static Rejected toRejection(BeginCallResult.Rejected stop) {
        return switch (stop.reason()) {
            case DISPUTED -> DISPUTED;
            case POSSIBLE_DUPLICATE ->
                new Rejected(
                        Obstacle.MAY_BE_PAID,
                        stop.note() + "; if that money was for something else, use both_owed first");
            case EXTERNAL_MONEY_UNCONFIRMED ->
                new Rejected(Obstacle.MAY_BE_PAID, stop.note() + "; try again when the outcome is known");
            case DISPUTE_LOST, EXCEEDS_REFUNDABLE -> new Rejected(Obstacle.MAY_BE_PAID, stop.note());
            default ->
                new Rejected(
                        Obstacle.PAYMENT_UNREAD,
                        stop.note()
                                + "; check the payment and how it was registered, then try again."
                                + " If you have already paid the customer, use record_transfer on the payment, or confirm_outflow if"
                                + " the manual payout is already recorded");
        };
    }

    private @Nullable Rejected rejectionIfPossiblyNotOwed() {
        if (!isInReview()) {
            return null;
        }
        // Check the provider's last rejection too: a later lost response or outage replaces the review's
        // reason, which then no longer shows that rejection.
        return Stream.concat(
                        Stream.ofNullable(facts.reviewed().reviewReason()),
                        Stream.ofNullable(facts.reviewed().reviewReasonOfLastRejection()))
                .filter(POSSIBLY_NOT_OWED_REASONS::contains)
                .findFirst()
                .map(
                        reason -> new Rejected(
                                Obstacle.MAY_BE_PAID,
                                "the customer may already have been refunded, or may never have paid (" + reason.word()
                                        + "). Check the payment with the provider."
                                        + " If the refund is owed, two operators must first close it with confirm_nothing_moved"))
                .orElse(null);
    }

    private static Rejected rejectionForUnconfirmed(Outflow reported) {
        return new Rejected(
                Obstacle.MAY_BE_PAID,
                reported.describe()
                        + " was reported for this payment, but is not confirmed yet; wait until it is confirmed or ruled out");
    }

    /**
     * Returns the amount that a wrong decision could pay twice, hide or leave unpaid, in the payment's minor units; at least 1. This amount
     * determines whether a second approval is needed. It is the largest amount involved, because the operator can enter any amount. For
     * example, recording a refund of 500.00 as paid with 1.00 puts 500.00 at risk. Returns {@link Long#MAX_VALUE} if the decision always
     * needs a second approval.
     */
    public long minorAtRisk(Resolution resolution, LoadedDetails loaded) {
        return Math.max(
                1,
                facts.job() == null ? minorAtRiskOfPayment(resolution, loaded.details()) : minorAtRiskOfRefund(loaded));
    }

    private long minorAtRiskOfRefund(LoadedDetails loaded) {
        Money requested = facts.requestedAmount();
        Money moved = loaded.details().movedOrRequested(requested);
        if (facts.reviewed().approval().isMissing()
                || !requested.currency().equals(facts.currency())
                || !moved.currency().equals(facts.currency())) {
            return Long.MAX_VALUE;
        }
        return Stream.concat(
                        facts.books().unreversedOutflowsOf(facts.refund()).stream(),
                        Stream.ofNullable(loaded.providerRefund()).map(LoadedDetails.ProviderRefund::outflow))
                .mapToLong(facts.books()::countedMinor)
                .reduce(Math.max(requested.minor(), moved.minor()), Math::max);
    }

    private long minorAtRiskOfPayment(Resolution resolution, Details details) {
        PaymentBooks books = facts.books();
        Money named = facts.amountAtStake(details);
        Outflow outflow = facts.outflow(details.outflow());
        // Such a transfer still needs the check of its payment's id, which only the approval of its own proposal makes.
        if (resolution == Resolution.CONFIRM_OUTFLOW
                && outflow != null
                && outflow.kind() == OutflowKind.TRANSFER
                && !outflow.isConfirmed()) {
            return Long.MAX_VALUE;
        }
        Long paidRefundId = outflow == null ? null : outflow.paysRefundId();
        long touchedMinor = switch (resolution) {
            // The bank may still take the whole payment, whatever amount the operator enters as lost.
            case CLOSE_DISPUTE -> books.captured().minor();
            // A case's amount can be much smaller than the money involved. For example, the provider paid 500.00 for a
            // refund of 5.00.
            case ACCEPT_DIFFERENCE -> books.totalOutflowsMinor();
            case CONFIRM_OUTFLOW, DISMISS_OUTFLOW ->
                paidRefundId == null ? 0 : books.refund(paidRefundId).amountMinor();
            case RECORD_TRANSFER -> 0;
            // Such as move_payment, which changes who may refund all of the payment, and under which limits.
            default -> Long.MAX_VALUE;
        };
        return Math.max(touchedMinor, named == null ? 0 : named.minor());
    }

    /**
     * The refund's only outflow, if it is pending and no lookup will end that; else null. For example, Adyen's webhook that rejects 50.00
     * is lost, or Mollie no longer knows them. Operators then end the refund and dismiss that outflow in one decision.
     */
    public @Nullable Outflow stuckPendingOutflow() {
        List<Outflow> own = facts.books().unreversedOutflowsOf(facts.refund());
        ReviewReason reason = facts.reviewed().reviewReason();
        boolean isStuck = contract.lookup().ways().isEmpty()
                ? reason == ReviewReason.PENDING_TOO_LONG
                : reason == ReviewReason.OUTCOME_UNKNOWN
                        && facts.history().facts().isLatestCallNotFound();
        return isStuck && own.size() == 1 && own.getFirst().isPending() ? own.getFirst() : null;
    }

    public MoneyEffect effect(Resolution resolution, Details details) {
        return switch (resolution) {
            case LOOK_UP_AGAIN -> MoneyEffect.NONE;
            case SEND, SEND_AGAIN, SEND_WITHOUT_REVERSAL -> MoneyEffect.SEND;
            case BOTH_OWED -> facts.isInReviewAsPossibleDuplicate() ? MoneyEffect.SEND : MoneyEffect.OWE;
            case CONFIRM_SUCCEEDED -> MoneyEffect.BOOK;
            case CONFIRM_NOTHING_MOVED -> MoneyEffect.RELEASE;
            case PAID_ANOTHER_WAY, ALREADY_PAID -> MoneyEffect.CLOSE;
            case CONFIRM_OUTFLOW -> MoneyEffect.CONFIRM;
            case DISMISS_OUTFLOW -> MoneyEffect.DISMISS;
            case ACCEPT_DIFFERENCE -> MoneyEffect.ACCEPT;
            case CLOSE_DISPUTE -> details.movedMinor() == null ? MoneyEffect.WIN : MoneyEffect.LOSE;
            case RECORD_TRANSFER -> MoneyEffect.RECORD;
            case MOVE_PAYMENT -> MoneyEffect.MOVE;
        };
    }

    /** Whether {@code confirm_outflow} or {@code dismiss_outflow} applies to this outflow. */
    public static boolean wouldChangeOutflow(Resolution resolution, Outflow outflow) {
        // This outflow was a placeholder for money that the provider has since listed as a specific refund or dispute.
        // Confirming it would subtract that money from the balance twice.
        if (outflow.kind() == OutflowKind.UNEXPLAINED
                && !outflow.lowersBalance()
                && !outflow.status().overruled()) {
            return false;
        }
        return outflow.status().hasContradictingHint()
                || (resolution == Resolution.CONFIRM_OUTFLOW ? !outflow.isConfirmed() : outflow.lowersBalance());
    }

    private static boolean isOpenAcceptableCase(@Nullable Case named) {
        return named != null
                && !named.stored().accepted()
                && named.stored().reason().canBeAccepted();
    }

    /** Whether the customer may still be owed this refund. One whose request we rejected was never owed. */
    private boolean mayStillBeOwed() {
        // Example: 30 JPY failed, and the caller has corrected the payment to EUR. A transfer for that refund would be
        // recorded as 0.30 EUR, so operators must give the true amount with record_transfer.
        if (!facts.requestedAmount().currency().equals(facts.currency())) {
            return false;
        }
        return switch (facts.refund().state()) {
            case MANUAL_REVIEW -> true;
            case FAILED, RETURNED ->
                !facts.refund().rejected() && !facts.reviewed().isWaived();
            case PAID_ANOTHER_WAY -> closedRefundMismatch() == CaseReason.NOT_PAID_AFTER_ALL;
            case CANCELLED -> facts.reviewed().isOperatorsReplacement();
            case READY, RUNNING, SUCCEEDED -> false;
        };
    }

    // Any rejection counts, because the provider may reword its message.
    private boolean wasDeclinedWithReversal() {
        String request = facts.reviewed().sentRequest();
        return request != null
                && facts.history().facts().hasDeclinedSend()
                && contract.fields().hasReversal().test(request);
    }

    private @Nullable CaseReason closedRefundMismatch() {
        return facts.books().closedRefundMismatch(facts.refund());
    }

    private boolean isInReview() {
        return facts.refund().state() == RefundState.MANUAL_REVIEW;
    }

    private ConfirmSucceededRules bookingRules() {
        return new ConfirmSucceededRules(facts);
    }

    private InFlightSendRules sendRules() {
        return new InFlightSendRules(facts.history(), contract);
    }
}

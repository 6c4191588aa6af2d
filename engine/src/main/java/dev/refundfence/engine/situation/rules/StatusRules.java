package dev.refundfence.engine.situation.rules;

import dev.refundfence.core.NextAction;
import dev.refundfence.engine.books.rules.Outflow;
import dev.refundfence.engine.books.rules.OutflowStatus;
import dev.refundfence.engine.books.rules.PaymentBooks;
import dev.refundfence.engine.refund.rules.Observation;
import dev.refundfence.engine.refund.rules.RefundFacts;
import dev.refundfence.engine.review.rules.ReviewState;
import dev.refundfence.engine.situation.rules.SituationFacts.Mark;
import dev.refundfence.engine.types.CaseReason;
import dev.refundfence.engine.types.HoldReason;
import dev.refundfence.engine.types.OutcomeKind;
import dev.refundfence.engine.types.OutflowKind;
import dev.refundfence.provider.BankDetailsWait;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ReportedRefund;
import dev.refundfence.provider.ReviewReason;
import dev.refundfence.provider.StopReason;
import dev.refundfence.refund.RefundState;
import java.util.Set;
import java.util.stream.Stream;

/** Says where a refund's money is. Each method is an ordered list of rules, of which the first that applies wins. */
record StatusRules(SituationFacts facts) {

    private static final Set<OutcomeKind> MAY_HAVE_PAID =
            Set.of(OutcomeKind.SUCCEEDED, OutcomeKind.PENDING, OutcomeKind.MISMATCH, OutcomeKind.AMBIGUOUS);

    MoneyStatus status() {
        if (hasCase(CaseReason.PAID_TWICE)) {
            return MoneyStatus.MAYBE_PAID_TWICE;
        }
        return switch (facts.state()) {
            case READY, RUNNING, MANUAL_REVIEW -> ofOpen();
            case SUCCEEDED -> ofPaid(facts.has(Mark.DECLARED) ? MoneyStatus.REFUNDED_EARLIER : MoneyStatus.REFUNDED);
            case PAID_ANOTHER_WAY -> ofPaid(ofPaidAnotherWay());
            case FAILED -> ofUnpaid(MoneyStatus.FAILED);
            case RETURNED -> ofUnpaid(MoneyStatus.RETURNED);
            case CANCELLED -> ofUnpaid(MoneyStatus.CANCELLED);
        };
    }

    /** For a refund that is stored as paid: {@code recorded}, unless a report contradicts it. */
    private MoneyStatus ofPaid(MoneyStatus recorded) {
        if (facts.hasLostItsCover()) {
            return facts.review().hasExternalMoney() ? MoneyStatus.MAYBE_PAID_OTHERWISE : MoneyStatus.UNPAID_AFTER_ALL;
        }
        if (facts.state() == RefundState.PAID_ANOTHER_WAY
                && hasCase(CaseReason.NOT_PAID_AFTER_ALL)
                && facts.hasUnconfirmedTransfer()
                && !facts.hasOwn(OutflowKind.REFUND)) {
            return MoneyStatus.TRANSFER_UNCONFIRMED;
        }
        if (hasCase(CaseReason.NOT_PAID_AFTER_ALL) || hasCase(CaseReason.REPORT_UNCONFIRMED)) {
            return MoneyStatus.IN_REVIEW_UNKNOWN;
        }
        // A webhook says that the money came back, and a lookup has yet to verify that.
        if (facts.own(OutflowKind.REFUND).anyMatch(StatusRules::isReportedAsFailed)) {
            return MoneyStatus.OUTCOME_UNKNOWN;
        }
        // For example, the shop has declared an earlier refund that the provider is still processing.
        if (!facts.hasCompletedPayout()
                && facts.own(OutflowKind.REFUND)
                        .anyMatch(own -> own.isPending() || (own.isHistory() && own.mayHaveBeenReturned()))) {
            return MoneyStatus.PENDING;
        }
        boolean differs = hasCase(CaseReason.RECORDED_REFUND_MISMATCH) || hasCase(CaseReason.SUCCEEDED_AFTER_FAILED);
        return differs && facts.hasCompletedPayout() ? MoneyStatus.REPORTED_PAID : recorded;
    }

    private static boolean isReportedAsFailed(Outflow payout) {
        OutflowStatus.OpenHint hint = payout.status().openHint();
        return hint != null && hint.reportedStatus() == ReportedRefund.Status.FAILED;
    }

    private MoneyStatus ofPaidAnotherWay() {
        if (facts.has(Mark.CLOSED_AS_ALREADY_PAID)) {
            return ofAlreadyPaid();
        }
        if (facts.has(Mark.CLOSED_BY_CHARGEBACK)) {
            return MoneyStatus.CHARGED_BACK;
        }
        // Without its manual payout, operators have accepted that other money has taken that payout's place.
        return facts.hasOwn(OutflowKind.TRANSFER) ? MoneyStatus.TRANSFERRED : MoneyStatus.ALREADY_PAID;
    }

    private MoneyStatus ofAlreadyPaid() {
        if (facts.otherMoney().anyMatch(StatusRules::isReportedAsFailed)) {
            return MoneyStatus.OUTCOME_UNKNOWN;
        }
        if (facts.review().shortfallMinor() > 0) {
            return MoneyStatus.PARTLY_PAID;
        }
        return facts.has(Mark.COVERED_BY_OPEN_REFUND) ? MoneyStatus.MAYBE_PAID_OTHERWISE : MoneyStatus.ALREADY_PAID;
    }

    /** For a refund that is stored as failed, returned or cancelled. */
    private MoneyStatus ofUnpaid(MoneyStatus recorded) {
        if (facts.hasCompletedPayout()) {
            return MoneyStatus.REPORTED_PAID;
        }
        if (facts.hasOwn(OutflowKind.REFUND)) {
            return MoneyStatus.IN_REVIEW_UNKNOWN;
        }
        if (facts.hasOwn(OutflowKind.TRANSFER)) {
            return ofTransfer();
        }
        // A webhook or a file says that the failed refund was paid after all, and a lookup has yet to verify that.
        if (facts.review().outflows().stream().anyMatch(own -> own.outflow().isReversedButContradicted())) {
            return MoneyStatus.OUTCOME_UNKNOWN;
        }
        SituationFacts.Replacement replacement = facts.effectiveReplacement();
        if (replacement != null) {
            return replacement.paid() == null ? MoneyStatus.REPLACED : MoneyStatus.REFUNDED_ANEW;
        }
        if (!facts.needsFollowUp() && !facts.has(Mark.LISTED_BY_BATCH)) {
            return recorded == MoneyStatus.CANCELLED ? recorded : MoneyStatus.HANDLED;
        }
        // An earlier chargeback may have paid the customer, however the open dispute ends.
        if (facts.review().disputed() && facts.paidSinceMinor() == 0 && !facts.has(Mark.MAY_BE_PAID_BY_UNSEEN_MONEY)) {
            // After a double click, the first click's refund may have paid the customer.
            return facts.has(Mark.REJECTED_FOR_CHANGED_BALANCE)
                    ? MoneyStatus.MAYBE_PAID_OTHERWISE
                    : MoneyStatus.ENDED_AND_DISPUTED;
        }
        if (facts.paidSinceMinor() > 0
                || facts.unconfirmedOtherMoney().findAny().isPresent()) {
            return MoneyStatus.MAYBE_PAID_OTHERWISE;
        }
        if (facts.partialReplacement() != null) {
            return MoneyStatus.PARTLY_REPLACED;
        }
        return facts.has(Mark.MAY_BE_PAID_BY_UNSEEN_MONEY) ? MoneyStatus.MAYBE_PAID_OTHERWISE : recorded;
    }

    private MoneyStatus ofTransfer() {
        return facts.hasUnconfirmedTransfer() ? MoneyStatus.TRANSFER_UNCONFIRMED : MoneyStatus.TRANSFERRED;
    }

    private MoneyStatus ofOpen() {
        if (facts.hasCompletedPayout()) {
            return MoneyStatus.REPORTED_PAID;
        }
        if (facts.hasOwn(OutflowKind.TRANSFER)) {
            return ofTransfer();
        }
        if (facts.has(Mark.RECOVERY_MODE) && !isPending()) {
            return MoneyStatus.RECOVERY_MODE;
        }
        // Our balance at the provider is too low, so it has rejected or queued the refund. Either way it is unpaid.
        if (facts.waitsForFunds()) {
            return unlessPaidOtherwise(MoneyStatus.AWAITING_FUNDS);
        }
        // For example, Adyen has received 30.00, and then rejected them for a dispute or a missing capture. That send
        // has paid nothing.
        boolean waitsAfterRejection =
                (facts.hold() == HoldReason.DISPUTED || facts.stopReason() == StopReason.NOT_CAPTURED) && isRejected();
        if (!waitsAfterRejection && isPending()) {
            return facts.isInReview() ? MoneyStatus.IN_REVIEW_PENDING : ofPending();
        }
        if (!waitsAfterRejection && mayBePaid()) {
            return facts.isInReview() ? MoneyStatus.IN_REVIEW_UNKNOWN : MoneyStatus.OUTCOME_UNKNOWN;
        }
        if (facts.has(Mark.MAY_REPEAT_LOST_REQUEST) && facts.has(Mark.SENDS_PAUSED)) {
            return MoneyStatus.RECOVERY_MODE;
        }
        // Money that looks like somebody else's may be the lost send's payout.
        boolean mayBeLostSend = facts.has(Mark.MAY_REPEAT_LOST_REQUEST)
                && facts.otherMoney().anyMatch(other -> other.paysRefundId() == null);
        if (mayBeLostSend || facts.has(Mark.RELEASED_AFTER_DATA_LOSS)) {
            return facts.isInReview() ? MoneyStatus.IN_REVIEW_UNKNOWN : MoneyStatus.OUTCOME_UNKNOWN;
        }
        if (facts.has(Mark.BATCH_CANCELLED)) {
            return MoneyStatus.CANCELLING;
        }
        return unlessPaidOtherwise(facts.isInReview() ? MoneyStatus.IN_REVIEW_UNPAID : ofUnsent());
    }

    private MoneyStatus ofPending() {
        return facts.pendingAnswer()
                        .map(pending -> BankDetailsWait.parse(pending.reason()))
                        .isPresent()
                ? MoneyStatus.AWAITING_BANK_DETAILS
                : MoneyStatus.PENDING;
    }

    private MoneyStatus ofUnsent() {
        HoldReason hold = facts.hold();
        if (hold != null) {
            return switch (hold) {
                case APPROVAL -> MoneyStatus.AWAITING_APPROVAL;
                case DISPUTED -> MoneyStatus.DISPUTED;
            };
        }
        if (facts.has(Mark.SENDS_PAUSED)) {
            return MoneyStatus.PAUSED;
        }
        return switch (facts.stopReason()) {
            case null -> MoneyStatus.SCHEDULED;
            // The pause that stopped the last attempt has ended.
            case PAUSED -> MoneyStatus.SCHEDULED;
            case NOT_APPROVED -> MoneyStatus.AWAITING_APPROVAL;
            case DISPUTED -> MoneyStatus.DISPUTED;
            case NOT_CAPTURED -> MoneyStatus.AWAITING_CAPTURE;
            default -> MoneyStatus.DELAYED;
        };
    }

    /** Not all other money is a reason for doubt: a lost dispute of 20.00 does not stop a refund of 150.00. */
    private MoneyStatus unlessPaidOtherwise(MoneyStatus unpaid) {
        ReviewState review = facts.review();
        if (review.disputed()) {
            return MoneyStatus.DISPUTED;
        }
        boolean mayBePaid = review.possibleDuplicate()
                || facts.reviewReason() == ReviewReason.POSSIBLE_DUPLICATE
                || (facts.reviewReason() == ReviewReason.EXCEEDS_REFUNDABLE && review.hasExternalMoney())
                || facts.unconfirmedOtherMoney()
                        .anyMatch(other -> other.kind() == OutflowKind.TRANSFER || other.paysRefundId() == null);
        return mayBePaid ? MoneyStatus.MAYBE_PAID_OTHERWISE : unpaid;
    }

    /** Whether the provider has accepted the refund, still knows it, and has not finished it. */
    private boolean isPending() {
        return facts.reviewReason() != ReviewReason.OUTCOME_UNKNOWN
                && (facts.confirmedPayouts().anyMatch(facts::isPending)
                        || (facts.pendingAnswer().isPresent() && !hasOnlyFailedPayouts()));
    }

    /**
     * A webhook or a lookup can say so while the provider's last answer to the refund's own worker is still "pending". A file's unconfirmed
     * line under another ID does not keep that answer true.
     */
    private boolean hasOnlyFailedPayouts() {
        boolean hasFailed = facts.review().outflows().stream()
                .map(PaymentBooks.OutflowEntry::outflow)
                .anyMatch(own -> !own.lowersBalance() || isReportedAsFailed(own));
        return hasFailed
                && facts.own(OutflowKind.REFUND)
                        .allMatch(own -> isReportedAsFailed(own)
                                || (own.source().isSettlementFileOrOperator() && !own.isConfirmed()));
    }

    /** Whether the provider has proven that it rejected the refund, and we have not sent it since without an answer. */
    private boolean isRejected() {
        boolean isLastSendUnanswered = sends().reduce((earlier, later) -> later)
                .filter(send -> send.outcome() == null || send.outcome() == OutcomeKind.UNKNOWN)
                .isPresent();
        return !facts.hasOwn(OutflowKind.REFUND)
                && !isLastSendUnanswered
                && facts.reports().stream()
                        .filter(Observation::isProof)
                        .map(Observation::outcome)
                        .anyMatch(outcome -> outcome instanceof ProviderOutcome.Declined
                                || outcome instanceof ProviderOutcome.Failed);
    }

    /** False only if it is certain that the provider has carried out no send, and has reported no refund. */
    private boolean mayBePaid() {
        if (facts.hasOwn(OutflowKind.REFUND)
                || (!facts.isInReview() && facts.nextAction() == NextAction.RECONCILE)
                || facts.reviewReason() == ReviewReason.DATA_LOSS
                || facts.reviewReason() == ReviewReason.OUTCOME_UNKNOWN) {
            return true;
        }
        // A refund can be cancelled only if it is proven unpaid. For example, Adyen accepts it, and then declines it in
        // a webhook.
        return !facts.review().canCancel()
                && (sends().anyMatch(send -> !send.isDeclined())
                        || facts.reports().stream()
                                .anyMatch(seen -> MAY_HAVE_PAID.contains(OutcomeKind.of(seen.outcome()))));
    }

    private Stream<RefundFacts.Call> sends() {
        return facts.calls().stream().filter(RefundFacts.Call::isSendThatMayHaveArrived);
    }

    private boolean hasCase(CaseReason reason) {
        return facts.openCases().contains(reason);
    }
}

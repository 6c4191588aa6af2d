package dev.refundfence.app.desk.refund;

import dev.refundfence.core.LowerCaseEnum;
import dev.refundfence.engine.types.BatchState;
import dev.refundfence.engine.types.CaseReason;
import dev.refundfence.engine.types.HoldReason;
import dev.refundfence.engine.types.OutflowKind;
import dev.refundfence.engine.types.TransitionCause;
import dev.refundfence.provider.StopReason;

/**
 * Where a refund's money is. The page's headline, its suggested answers to the customer ("Where is my money?", "When do I get it?") and the
 * staff's next step all come from this one value, so they cannot contradict each other. The message about a review reason only says why an
 * operator is needed, and never whether the refund was paid.
 *
 * <p>The stored state is not enough. Example: two refunds are in review because the provider has captured less than the caller told us. One
 * was stopped before it was sent to the provider, and is {@link #IN_REVIEW_UNPAID}. The other was sent and the response was lost, so it is
 * {@link #IN_REVIEW_UNKNOWN}.
 */
public enum MoneyStatus implements LowerCaseEnum {
    // Open, and certainly not paid.
    SCHEDULED("busy", "next.wait"),
    DELAYED("busy", "next.retry"),
    PAUSED("warn", "next.resume"),
    AWAITING_CAPTURE("busy", "next.wait"),
    AWAITING_APPROVAL("warn", "advice.held_approval"),
    AWAITING_FUNDS("warn", "advice.insufficient_balance"),
    CANCELLING("", "next.wait"),
    IN_REVIEW_UNPAID("warn", "next.decide"),

    // Open, and the provider has received the refund or may have.
    PENDING("busy", "next.wait"),
    AWAITING_BANK_DETAILS("warn", "next.remind"),
    OUTCOME_UNKNOWN("busy", "next.wait"),
    IN_REVIEW_PENDING("warn", "next.decide"),
    IN_REVIEW_UNKNOWN("warn", "next.decide"),
    REPORTED_PAID("warn", "next.wait"),

    // This refund has not paid the customer, but a dispute, a transfer or another refund may have.
    DISPUTED("warn", "next.dispute"),
    ENDED_AND_DISPUTED("warn", "next.dispute_then_ask"),

    MAYBE_PAID_OTHERWISE("warn", "next.check_other_money"),
    TRANSFER_UNCONFIRMED("warn", "advice.transfer_unapproved"),

    // Closed.
    REFUNDED("good", "next.none"),
    REFUNDED_EARLIER("good", "next.none"),
    TRANSFERRED("good", "next.none"),
    ALREADY_PAID("good", "next.none"),
    PARTLY_PAID("warn", "next.refund_difference"),
    CHARGED_BACK("warn", "next.none"),
    MAYBE_PAID_TWICE("bad", "advice.paid_twice"),
    FAILED("bad", "next.pay_anew"),
    RETURNED("bad", "advice.returned"),
    CANCELLED("", "next.none");

    /** The badge's CSS class. */
    public final String tone;

    /** The message key of the staff's next step. If the refund waits for a reason that has its own advice, that advice is shown instead. */
    final String nextStep;

    MoneyStatus(String tone, String nextStep) {
        this.tone = tone;
        this.nextStep = nextStep;
    }

    /** Whether the headline itself warns that the customer may have the money from elsewhere. */
    public boolean warnsOfOtherMoney() {
        return this == MAYBE_PAID_OTHERWISE || this == MAYBE_PAID_TWICE;
    }

    static MoneyStatus of(RefundViewModel view) {
        if (view.hasOpenCase(CaseReason.PAID_TWICE)) {
            return MAYBE_PAID_TWICE;
        }
        return switch (view.state()) {
            case READY, RUNNING, MANUAL_REVIEW -> ofNotClosed(view);
            case SUCCEEDED -> ofPaid(view, view.isDeclared() ? REFUNDED_EARLIER : REFUNDED);
            case PAID_ANOTHER_WAY -> ofPaid(view, ofPaidAnotherWay(view));
            case FAILED -> ofClosedWithoutSuccess(view, FAILED);
            case RETURNED -> ofClosedWithoutSuccess(view, RETURNED);
            case CANCELLED -> ofClosedWithoutSuccess(view, CANCELLED);
        };
    }

    /** The status of a refund that is stored as paid: {@code recorded}, unless operators must check a report that contradicts it. */
    private static MoneyStatus ofPaid(RefundViewModel view, MoneyStatus recorded) {
        if (view.hasOpenCase(CaseReason.NOT_PAID_AFTER_ALL) || view.hasOpenCase(CaseReason.REPORT_UNCONFIRMED)) {
            return IN_REVIEW_UNKNOWN;
        }
        boolean differs = view.hasOpenCase(CaseReason.RECORDED_REFUND_MISMATCH)
                || view.hasOpenCase(CaseReason.SUCCEEDED_AFTER_FAILED);
        return differs && view.hasCompletedProviderPayout() ? REPORTED_PAID : recorded;
    }

    private static MoneyStatus ofPaidAnotherWay(RefundViewModel view) {
        if (view.isAlreadyPaid()) {
            return view.standing().shortfallMinor() > 0 ? PARTLY_PAID : ALREADY_PAID;
        }
        return TransitionCause.DISPUTE_LOST.word().equals(view.refund().failureCode()) ? CHARGED_BACK : TRANSFERRED;
    }

    private static MoneyStatus ofClosedWithoutSuccess(RefundViewModel view, MoneyStatus recorded) {
        if (view.hasCompletedProviderPayout()) {
            return REPORTED_PAID;
        }
        if (view.hasUnreversedOutflow(OutflowKind.REFUND)) {
            return IN_REVIEW_UNKNOWN;
        }
        if (view.hasUnreversedOutflow(OutflowKind.TRANSFER)) {
            return TRANSFER_UNCONFIRMED;
        }
        return recorded == CANCELLED ? CANCELLED : unlessMaybePaidOtherwise(view, recorded);
    }

    private static MoneyStatus ofNotClosed(RefundViewModel view) {
        if (view.hasCompletedProviderPayout()) {
            return REPORTED_PAID;
        }
        if (view.hasUnreversedOutflow(OutflowKind.TRANSFER)) {
            return TRANSFER_UNCONFIRMED;
        }
        // Our balance at the provider is too low, so it has rejected or queued the refund. Either way it is unpaid.
        if (view.waitsForTopUp()) {
            return unlessMaybePaidOtherwise(view, AWAITING_FUNDS);
        }
        // Example: Adyen has received 30.00, and then rejected them for the dispute. That send has paid nothing.
        if (HoldReason.DISPUTED.word().equals(view.details().hold())
                && view.rejection() != null
                && !view.hasUnreversedOutflow(OutflowKind.REFUND)) {
            return DISPUTED;
        }
        if (view.isPending() && view.isInReview()) {
            return IN_REVIEW_PENDING;
        }
        if (view.isPending()) {
            return view.bankDetailsWait() == null ? PENDING : AWAITING_BANK_DETAILS;
        }
        // A provider may have received the refund, and then rejected it because the payment is not captured.
        if (view.mayBePaid() && !view.isRejectedUntilCapture()) {
            return view.isInReview() ? IN_REVIEW_UNKNOWN : OUTCOME_UNKNOWN;
        }
        if (view.batchState() == BatchState.CANCELLED) {
            return CANCELLING;
        }
        return unlessMaybePaidOtherwise(view, view.isInReview() ? IN_REVIEW_UNPAID : ofUnsent(view));
    }

    private static MoneyStatus ofUnsent(RefundViewModel view) {
        String hold = view.details().hold();
        if (hold != null) {
            return switch (LowerCaseEnum.parse(HoldReason.class, hold)) {
                case APPROVAL -> AWAITING_APPROVAL;
                case DISPUTED -> DISPUTED;
            };
        }
        if (view.isPaused()) {
            return PAUSED;
        }
        String stop = view.details().stopReason();
        return switch (stop == null ? null : StopReason.of(stop)) {
            case null -> SCHEDULED;
            // Not shown as delayed: the pause that stopped the last attempt has ended (see above).
            case PAUSED -> SCHEDULED;
            case NOT_APPROVED -> AWAITING_APPROVAL;
            case DISPUTED -> DISPUTED;
            case NOT_CAPTURED -> AWAITING_CAPTURE;
            default -> DELAYED;
        };
    }

    private static MoneyStatus unlessMaybePaidOtherwise(RefundViewModel view, MoneyStatus unpaid) {
        if (view.standing().disputed()) {
            return view.state().isClosed() ? ENDED_AND_DISPUTED : DISPUTED;
        }
        return view.mayBePaidByExternalMoney() ? MAYBE_PAID_OTHERWISE : unpaid;
    }
}

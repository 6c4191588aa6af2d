package dev.refundfence.engine.situation.rules;

import dev.refundfence.core.Money;
import dev.refundfence.engine.review.rules.ReviewState;
import dev.refundfence.engine.situation.rules.SituationFacts.Mark;
import dev.refundfence.engine.types.CaseReason;
import dev.refundfence.engine.types.HoldReason;
import dev.refundfence.engine.types.OutflowKind;
import dev.refundfence.engine.types.Resolution;
import dev.refundfence.engine.types.WaitsFor;
import dev.refundfence.provider.ReviewReason;
import dev.refundfence.provider.StopReason;
import dev.refundfence.refund.RefundState;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Says what staff should do about a refund with this status, and what else they can do. */
record StepRules(SituationFacts facts, MoneyStatus status) {

    Situation situation() {
        NextStep wanted = nextStep();
        boolean decidesOnPaymentPage = wanted == NextStep.SETTLE_PAYOUT
                || wanted == NextStep.CONFIRM_OTHER_MONEY
                || wanted == NextStep.RESOLVE_CASE;
        NextStep next = isPossibleNow(decidesOnPaymentPage ? Action.DECIDE : wanted.action())
                ? wanted
                : NextStep.END_RECOVERY_MODE;
        List<Resolution> answers = answers(next);
        List<OfferedDecision> decisions = choices()
                .filter(choice -> choice.obstacle() == null)
                .map(choice -> toDecision(choice, answers.contains(choice.resolution())))
                .filter(decision -> isPossibleNow(Action.DECIDE))
                .sorted(Comparator.comparing(decision -> !decision.isAnswer()))
                .toList();
        SituationFacts.Replacement replacement = facts.effectiveReplacement();
        InboxCause cause = cause();
        return new Situation(
                status,
                status == MoneyStatus.REFUNDED_ANEW
                        ? Objects.requireNonNull(
                                Objects.requireNonNull(replacement).paid())
                        : facts.paidOrRequested(),
                cause,
                next,
                actions(next, decisions),
                decisions,
                choices().filter(choice -> choice.obstacle() != null).toList(),
                owed(),
                replacement == null ? null : replacement.operationKey(),
                facts.has(Mark.REPLACES_ITEM),
                warning(cause),
                otherCases(cause),
                facts.waitingProposal(),
                facts.review());
    }

    private @Nullable InboxCause cause() {
        ReviewReason review = facts.reviewReason();
        if (review != null) {
            return new InboxCause.Review(review);
        }
        if (!facts.openCases().isEmpty()) {
            return new InboxCause.OpenCase(facts.openCases().getFirst());
        }
        return switch (facts.waitsFor()) {
            case WaitsFor.Held(HoldReason reason) -> new InboxCause.Held(reason);
            case WaitsFor.Stopped(StopReason reason)
            when reason == StopReason.SELLER_DISCONNECTED -> new InboxCause.Review(ReviewReason.SELLER_DISCONNECTED);
            case WaitsFor.Simple.TOP_UP -> new InboxCause.Review(ReviewReason.INSUFFICIENT_BALANCE);
            case WaitsFor.Simple.SELLER_BALANCE_LOW -> new InboxCause.Review(ReviewReason.SELLER_BALANCE_LOW);
            case WaitsFor.Simple.RETURNED -> InboxCause.FollowUp.RETURNED;
            case WaitsFor.Simple.REOPENED -> InboxCause.FollowUp.REOPENED;
            case WaitsFor.Simple.UNPAID ->
                facts.has(Mark.REJECTED_FOR_CHANGED_BALANCE)
                        ? InboxCause.FollowUp.BALANCE_CHANGED
                        : InboxCause.FollowUp.UNPAID;
            case null, default -> null;
        };
    }

    /** The first rule that applies wins. Money that may have been sent comes before any advice to send more. */
    private NextStep nextStep() {
        if (facts.review().proposal() != null) {
            return facts.hold() == HoldReason.APPROVAL ? NextStep.APPROVE_REFUND : NextStep.APPROVE_DECISION;
        }
        if (facts.hasUnconfirmedTransfer()) {
            return NextStep.SETTLE_PAYOUT;
        }
        if (status == MoneyStatus.TRANSFERRED && isOffered(Resolution.PAID_ANOTHER_WAY)) {
            return NextStep.RECORD_AS_PAID_OUT;
        }
        boolean isAboutAmount = facts.reviewReason() == ReviewReason.AMOUNT_MISMATCH
                || facts.openCases().contains(CaseReason.RECORDED_REFUND_MISMATCH);
        if (status == MoneyStatus.REPORTED_PAID && isOffered(Resolution.CONFIRM_SUCCEEDED) && !isAboutAmount) {
            return NextStep.RECORD_AS_REFUNDED;
        }
        ReviewReason review = facts.reviewReason();
        if (review != null) {
            return stepInReview(review);
        }
        if (facts.hasLostItsCover() && isOffered(Resolution.CONFIRM_NOTHING_MOVED)) {
            return NextStep.DECIDE_AGAIN;
        }
        if (!facts.openCases().isEmpty()) {
            return NextStep.RESOLVE_CASE;
        }
        if (facts.waitingProposal() != null && facts.state().isClosed()) {
            return NextStep.REJECT_OUTDATED;
        }
        return facts.state().isClosed() ? stepOfClosed() : stepOfOpen();
    }

    private NextStep stepInReview(ReviewReason reason) {
        if (reason == ReviewReason.POSSIBLE_DUPLICATE
                && !facts.review().possibleDuplicate()
                && facts.otherMoney()
                        .anyMatch(
                                other -> !other.isConfirmed() || other.status().hasContradictingHint())) {
            return NextStep.CONFIRM_OTHER_MONEY;
        }
        if (facts.waitsForFunds()) {
            return NextStep.ADD_FUNDS;
        }
        if (answersTo(reason).stream().anyMatch(this::isOffered)) {
            return NextStep.DECIDE;
        }
        // Nothing is offered if this instance does not know the provider, and an engineer must configure it.
        return isOffered(Resolution.LOOK_UP_AGAIN) ? NextStep.DECIDE_LATER : NextStep.CONFIGURE_PROVIDER;
    }

    private NextStep stepOfOpen() {
        if (facts.has(Mark.RECOVERY_MODE)) {
            return NextStep.END_RECOVERY_MODE;
        }
        if (facts.waitsForFunds()) {
            return NextStep.ADD_FUNDS;
        }
        if (facts.stopReason() == StopReason.SELLER_DISCONNECTED) {
            return NextStep.ASK_SELLER;
        }
        if (facts.hold() == HoldReason.DISPUTED || status == MoneyStatus.DISPUTED) {
            return NextStep.AWAIT_DISPUTE;
        }
        return switch (status) {
            case DELAYED -> NextStep.WAIT_FOR_RETRY;
            case PAUSED, RECOVERY_MODE -> NextStep.RESUME_SENDS;
            case AWAITING_BANK_DETAILS -> NextStep.REMIND_CUSTOMER;
            case MAYBE_PAID_OTHERWISE -> NextStep.WAIT_FOR_OTHER_MONEY;
            default -> NextStep.WAIT;
        };
    }

    private NextStep stepOfClosed() {
        if (status == MoneyStatus.MAYBE_PAID_OTHERWISE && !facts.hasEndedUnpaid() && !facts.needsFollowUp()) {
            return NextStep.WAIT;
        }
        return switch (status) {
            case OUTCOME_UNKNOWN, IN_REVIEW_UNKNOWN, PENDING -> NextStep.WAIT;
            case REPLACED -> NextStep.SEE_NEW_REFUND;
            case MAYBE_PAID_OTHERWISE ->
                facts.unconfirmedOtherMoney().findAny().isPresent()
                        ? NextStep.CONFIRM_OTHER_MONEY
                        : NextStep.CHECK_OTHER_MONEY;
            case FAILED ->
                facts.has(Mark.REJECTED_FOR_CHANGED_BALANCE)
                        ? NextStep.CHECK_OTHER_MONEY
                        : ifRefundable(NextStep.REFUND_ANEW);
            case RETURNED -> ifRefundable(NextStep.REFUND_AFTER_RETURN);
            case ENDED_AND_DISPUTED -> ifRefundable(NextStep.REFUND_AFTER_DISPUTE);
            case CANCELLED -> stepOfCancelled();
            case PARTLY_PAID -> stepOfPartlyPaid();
            case PARTLY_REPLACED -> ifRefundable(NextStep.REFUND_REST);
            // For example, somebody has refunded the difference without starting from this refund, so it is still
            // listed.
            default -> facts.needsFollowUp() ? NextStep.CHECK_OTHER_MONEY : NextStep.NONE;
        };
    }

    private NextStep stepOfCancelled() {
        if (facts.needsFollowUp()) {
            return ifRefundable(NextStep.REFUND_ANEW);
        }
        return facts.has(Mark.LEFT_UNPAID_BY_BATCH) ? NextStep.SEE_BATCH : NextStep.NONE;
    }

    private NextStep stepOfPartlyPaid() {
        if (!facts.needsFollowUp()) {
            return NextStep.NONE;
        }
        return facts.paidSinceMinor() > 0 ? NextStep.CHECK_OTHER_MONEY : ifRefundable(NextStep.REFUND_DIFFERENCE);
    }

    private NextStep ifRefundable(NextStep newRefund) {
        if (facts.refundable().minor() == 0 && !facts.review().disputed()) {
            return NextStep.NOTHING_LEFT;
        }
        return facts.has(Mark.HAS_PROVIDER_FIELDS) ? NextStep.ASK_SHOP_TO_REFUND : newRefund;
    }

    private Money owed() {
        Money left = facts.refundable();
        boolean mayBeOwed = (facts.needsFollowUp() || facts.has(Mark.LISTED_BY_BATCH))
                && facts.requested().currency().equals(left.currency());
        long minor = restMinor();
        // An open dispute lowers the balance only until it is decided, and a new refund waits for that.
        return new Money(
                !mayBeOwed ? 0 : facts.review().disputed() ? minor : Math.min(minor, left.minor()), left.currency());
    }

    /** After 10.00 for a returned 30.00, a new refund of 20.00 settles it. Money that covers all of it may be for something else. */
    private long restMinor() {
        SituationFacts.Replacement parts = facts.partialReplacement();
        long partsMinor = parts == null ? 0 : parts.requestedMinor();
        if (facts.state() == RefundState.PAID_ANOTHER_WAY) {
            // The shortfall already leaves out the parts that were paid.
            long shortfall = facts.review().shortfallMinor();
            long rest = shortfall - (parts == null ? 0 : partsMinor - parts.paidOrReservedMinor());
            return rest > 0 ? rest : shortfall;
        }
        long own = facts.requested().minor() - partsMinor;
        return own > facts.paidSinceMinor() ? own - facts.paidSinceMinor() : own;
    }

    private Set<Action> actions(NextStep next, List<OfferedDecision> decisions) {
        Set<Action> actions = EnumSet.noneOf(Action.class);
        if (next.action() != null) {
            actions.add(next.action());
        }
        if (!decisions.isEmpty()) {
            actions.add(Action.DECIDE);
        }
        if (facts.waitingProposal() != null) {
            actions.add(Action.REJECT_DECISION);
        }
        if (facts.review().canCancel()) {
            actions.add(Action.CANCEL);
        }
        if (cause() instanceof InboxCause.FollowUp && facts.waitingProposal() == null) {
            actions.add(Action.MARK_HANDLED);
        }
        if (facts.effectiveReplacement() != null) {
            actions.add(Action.OPEN_NEW_REFUND);
        }
        if (!facts.openCases().isEmpty()
                || warning(cause()) != null
                || status == MoneyStatus.MAYBE_PAID_OTHERWISE
                || status == MoneyStatus.REPLACED) {
            actions.add(Action.OPEN_PAYMENT);
        }
        actions.removeIf(action -> !isPossibleNow(action));
        return Set.copyOf(actions);
    }

    private boolean isPossibleNow(@Nullable Action action) {
        return action == null || !facts.has(Mark.RECOVERY_MODE) || action.isPossibleInRecoveryMode();
    }

    /**
     * A manual payout is for the refund's whole amount. The engine would accept one for a refund that is handled, that is replaced even in
     * part, or of which less than half may have been paid since.
     */
    private Stream<ReviewState.Choice> choices() {
        boolean mayBePartlyPaid = (status == MoneyStatus.MAYBE_PAID_OTHERWISE && facts.paidSinceMinor() > 0)
                || (facts.replacement() != null && !facts.hasOwn(OutflowKind.TRANSFER));
        // Each decision is about the whole amount, of which other refunds have taken over a part.
        boolean isSplit =
                facts.partialReplacement() != null && facts.openCases().isEmpty();
        return facts.review().choices().stream()
                .filter(choice -> !isSettled() && !isSplit)
                .filter(choice -> !(mayBePartlyPaid
                        && choice.resolution() == Resolution.PAID_ANOTHER_WAY
                        && choice.obstacle() == null));
    }

    private boolean isSettled() {
        return status == MoneyStatus.REPLACED
                || status == MoneyStatus.REFUNDED_ANEW
                || status == MoneyStatus.HANDLED
                || (status == MoneyStatus.CANCELLED && !facts.needsFollowUp());
    }

    private boolean isOffered(Resolution resolution) {
        return choices().anyMatch(choice -> choice.resolution() == resolution && choice.obstacle() == null);
    }

    private List<Resolution> answers(NextStep next) {
        ReviewReason review = facts.reviewReason();
        return switch (next) {
            case RECORD_AS_REFUNDED -> List.of(Resolution.CONFIRM_SUCCEEDED);
            case RECORD_AS_PAID_OUT, SETTLE_PAYOUT -> List.of(Resolution.PAID_ANOTHER_WAY);
            case DECIDE_AGAIN ->
                List.of(Resolution.ALREADY_PAID, Resolution.CONFIRM_NOTHING_MOVED, Resolution.PAID_ANOTHER_WAY);
            case DECIDE_LATER -> List.of(Resolution.LOOK_UP_AGAIN);
            default -> review == null ? List.of(Resolution.values()) : answersTo(review);
        };
    }

    /** The other money may be gone by now, as after a dispute that was won. The refund can then simply be sent. */
    private List<Resolution> answersTo(ReviewReason reason) {
        return reason == ReviewReason.POSSIBLE_DUPLICATE && !facts.review().possibleDuplicate()
                ? List.of(Resolution.SEND_AGAIN, Resolution.ALREADY_PAID, Resolution.BOTH_OWED)
                : Answers.to(reason);
    }

    private OfferedDecision toDecision(ReviewState.Choice choice, boolean isAnswer) {
        Resolution resolution = choice.resolution();
        boolean pays = switch (resolution) {
            case SEND_AGAIN, SEND_WITHOUT_REVERSAL -> true;
            case PAID_ANOTHER_WAY -> !facts.hasOwn(OutflowKind.TRANSFER);
            case BOTH_OWED -> facts.reviewReason() == ReviewReason.POSSIBLE_DUPLICATE;
            default -> false;
        };
        Money amount = resolution == Resolution.CONFIRM_SUCCEEDED ? facts.paidOrRequested() : facts.requested();
        return new OfferedDecision(resolution, amount, pays, isAnswer, choice.needsApproval());
    }

    /** The approver of a decision sees no explanation of the cause, and so needs the warning that it would give. */
    private Situation.@Nullable Warning warning(@Nullable InboxCause cause) {
        ReviewReason review = facts.reviewReason();
        boolean isCauseShown = facts.waitingProposal() == null;
        if (facts.review().disputed()) {
            boolean isExplained =
                    isCauseShown && (review == ReviewReason.PAYMENT_DISPUTED || facts.hold() == HoldReason.DISPUTED);
            return isExplained ? null : Situation.Warning.DISPUTED;
        }
        if (facts.hasEndedUnpaid() && status == MoneyStatus.IN_REVIEW_UNKNOWN) {
            return Situation.Warning.REPORTED;
        }
        boolean isExplained = isCauseShown
                && status == MoneyStatus.MAYBE_PAID_OTHERWISE
                && (review == ReviewReason.POSSIBLE_DUPLICATE || review == ReviewReason.EXCEEDS_REFUNDABLE);
        boolean mayBePaidNext = cause != null || (facts.hasEndedUnpaid() && !isSettled());
        return mayBePaidNext && !isExplained && facts.review().hasExternalMoney()
                ? Situation.Warning.OTHER_MONEY
                : null;
    }

    /** An unconfirmed manual payout is always the next step, or the subject of the decision that awaits approval. */
    private List<CaseReason> otherCases(@Nullable InboxCause cause) {
        return facts.openCases().stream()
                .filter(reason -> reason != CaseReason.TRANSFER_UNAPPROVED)
                .filter(reason -> facts.review().proposal() != null || !new InboxCause.OpenCase(reason).equals(cause))
                .toList();
    }
}

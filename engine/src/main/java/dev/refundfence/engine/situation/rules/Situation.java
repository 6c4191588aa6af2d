package dev.refundfence.engine.situation.rules;

import dev.refundfence.core.LowerCaseEnum;
import dev.refundfence.core.Money;
import dev.refundfence.engine.review.rules.ReviewState;
import dev.refundfence.engine.types.CaseReason;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What is true of a refund now, and what staff can do about it. The refund's page, the inbox and the answers for the customer only put
 * this into words, so they cannot contradict each other.
 *
 * @param amount the amount that the customer is told: the one that was paid, or else the requested one
 * @param cause why the refund is in the inbox; null if it is not, or only for a decision that awaits approval
 * @param actions what staff can do, if they have the role. Includes the action of {@code next}
 * @param decisions the answers first, and otherwise the safest first
 * @param blocked the decisions that fit the refund but would be rejected now, each with the reason
 * @param owed the least that a new refund must pay to settle this one, in the payment's currency; zero if nothing is owed, or if the amount is unknown
 * @param replacedBy the operation key of the refund that has taken this one's place; null if none has
 * @param replacesItem whether this refund has taken the place of an inbox item
 * @param warning null if there is nothing to warn of beyond {@code status} and {@code cause}
 * @param otherCases the refund's open cases that {@code cause} and {@code next} do not cover
 * @param waitingProposal the ID of the decision that awaits approval, even if it is outdated; null if there is none
 * @param review the facts on which a decision is made, with their version
 */
public record Situation(
        MoneyStatus status,
        Money amount,
        @Nullable InboxCause cause,
        NextStep next,
        Set<Action> actions,
        List<OfferedDecision> decisions,
        List<ReviewState.Choice> blocked,
        Money owed,
        @Nullable String replacedBy,
        boolean replacesItem,
        @Nullable Warning warning,
        List<CaseReason> otherCases,
        @Nullable Long waitingProposal,
        ReviewState review) {

    /** A sign that the customer may get or have the money from elsewhere. */
    public enum Warning implements LowerCaseEnum {
        DISPUTED,
        /** The refund is recorded as unpaid, and a report says that it was paid. */
        REPORTED,
        OTHER_MONEY
    }

    public static Situation of(SituationFacts facts) {
        MoneyStatus status = new StatusRules(facts).status();
        return new StepRules(facts, status).situation();
    }

    public boolean offers(Action action) {
        return actions.contains(action);
    }

    /** Whether the refund ended unpaid, and stays in the inbox until it is replaced or marked as handled. */
    public boolean needsFollowUp() {
        return cause instanceof InboxCause.FollowUp;
    }

    /** Whether it needs a follow-up, but the customer has got other money from the payment, or is about to. */
    public boolean isPossiblySettled() {
        return needsFollowUp()
                && status != MoneyStatus.PARTLY_PAID
                && status != MoneyStatus.PARTLY_REPLACED
                && review.hasExternalMoney();
    }
}

package dev.refundfence.app.desk.refund;

import static dev.refundfence.app.desk.page.Messages.message;

import dev.refundfence.app.desk.page.CurrentUser;
import dev.refundfence.app.desk.page.Message;
import dev.refundfence.app.operator.ReviewService;
import dev.refundfence.engine.review.rules.ResolutionResult.Obstacle;
import dev.refundfence.engine.review.rules.ResolutionResult.Rejected;
import dev.refundfence.engine.review.rules.ReviewState.Choice;
import dev.refundfence.engine.situation.rules.Action;
import dev.refundfence.engine.situation.rules.Answers;
import dev.refundfence.engine.situation.rules.InboxCause;
import dev.refundfence.engine.situation.rules.OfferedDecision;
import dev.refundfence.engine.situation.rules.Situation;
import dev.refundfence.engine.types.Resolution;
import dev.refundfence.provider.ReviewReason;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * A refund's decisions, arranged for its page. Templates call the public methods.
 *
 * @param impossible the decisions that would be rejected now, grouped by the message that explains why
 */
public record RefundChoices(Situation situation, Map<Message, List<Resolution>> impossible) {

    static RefundChoices of(Situation situation, CurrentUser user) {
        Map<Message, List<Resolution>> impossible = new LinkedHashMap<>();
        for (Choice choice : situation.blocked()) {
            Rejected obstacle = Objects.requireNonNull(choice.obstacle());
            // Without other money, only the provider's decline makes the engine doubt that the refund is owed.
            Message why = obstacle.obstacle() == Obstacle.MAY_BE_PAID
                            && !situation.review().hasExternalMoney()
                            && situation.cause() instanceof InboxCause.Review
                    ? Message.of(message("decide.fail_first"))
                    : Message.rejection(ReviewService.toProblem(obstacle), user);
            impossible.computeIfAbsent(why, any -> new ArrayList<>()).add(choice.resolution());
        }
        return new RefundChoices(situation, impossible);
    }

    public List<OfferedDecision> offered() {
        return situation.decisions();
    }

    /** Whether the form is unfolded, because deciding is what the page asks for. */
    public boolean isAskedFor() {
        return situation.waitingProposal() == null
                && (situation.cause() instanceof InboxCause.Review
                        || situation.cause() instanceof InboxCause.OpenCase
                        || situation.next().action() == Action.DECIDE);
    }

    public boolean offersNewPayout() {
        return offered().stream()
                .anyMatch(decision -> decision.resolution() == Resolution.PAID_ANOTHER_WAY && decision.pays());
    }

    /** Whether the reader would miss a choice, because every decision or an answer to the review's question is impossible now. */
    public boolean lacksAnswer() {
        return offered().isEmpty()
                || (situation.cause() instanceof InboxCause.Review(ReviewReason reason)
                        && situation.blocked().stream().map(Choice::resolution).anyMatch(Answers.to(reason)::contains));
    }
}

package dev.refundfence.app.desk.refund;

import static dev.refundfence.engine.types.Resolution.ALREADY_PAID;
import static dev.refundfence.engine.types.Resolution.BOTH_OWED;
import static dev.refundfence.engine.types.Resolution.CONFIRM_NOTHING_MOVED;
import static dev.refundfence.engine.types.Resolution.CONFIRM_SUCCEEDED;
import static dev.refundfence.engine.types.Resolution.LOOK_UP_AGAIN;
import static dev.refundfence.engine.types.Resolution.PAID_ANOTHER_WAY;
import static dev.refundfence.engine.types.Resolution.SEND_AGAIN;
import static dev.refundfence.engine.types.Resolution.SEND_WITHOUT_REVERSAL;

import dev.refundfence.app.desk.page.CurrentUser;
import dev.refundfence.app.desk.page.Message;
import dev.refundfence.app.operator.ReviewService;
import dev.refundfence.engine.review.rules.ReviewState.Choice;
import dev.refundfence.engine.types.Resolution;
import dev.refundfence.provider.ReviewReason;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The decisions about a refund, arranged for its page. For example, the review {@code possible_duplicate} asks what the other money was for,
 * so {@code already_paid} and {@code both_owed} come first. Templates call the public methods.
 *
 * @param offered the decisions that are possible now, with the answers first
 * @param answers the decisions that answer the page's question, even those that are impossible now
 * @param impossible the decisions that would be rejected now, grouped by the message that explains why
 */
public record RefundChoices(List<Choice> offered, List<Resolution> answers, Map<Message, List<Resolution>> impossible) {

    static RefundChoices of(RefundViewModel view, CurrentUser user) {
        String reason = view.refund().reviewReason();
        List<Resolution> answers = view.isInReview() && reason != null
                ? answersTo(ReviewReason.of(reason))
                : view.standing().offered().stream().map(Choice::resolution).toList();
        Map<Message, List<Resolution>> impossible = new LinkedHashMap<>();
        for (Choice choice : view.standing().choices()) {
            if (choice.obstacle() != null) {
                Message why = Message.rejection(ReviewService.toProblem(choice.obstacle()), user);
                impossible.computeIfAbsent(why, any -> new ArrayList<>()).add(choice.resolution());
            }
        }
        return new RefundChoices(answersFirst(view.standing().offered(), answers), answers, impossible);
    }

    /** The decisions that answer the question in this reason's message {@code advice.*}. */
    public static List<Resolution> answersTo(ReviewReason reason) {
        return switch (reason) {
            case PENDING_TOO_LONG -> List.of(LOOK_UP_AGAIN, CONFIRM_SUCCEEDED, CONFIRM_NOTHING_MOVED);
            case OUTCOME_UNKNOWN, DATA_LOSS -> List.of(SEND_AGAIN, CONFIRM_SUCCEEDED, CONFIRM_NOTHING_MOVED);
            case AMOUNT_MISMATCH -> List.of(CONFIRM_SUCCEEDED);
            case PAYMENT_DISPUTED,
                    NOT_CAPTURED,
                    CHECK_PAYMENT,
                    INSUFFICIENT_BALANCE,
                    SELLER_BALANCE_LOW,
                    SELLER_DISCONNECTED,
                    FIX_AND_RESEND,
                    DECLINE_UNCLEAR -> List.of(SEND_AGAIN, CONFIRM_NOTHING_MOVED);
            case REVERSAL_DECLINED -> List.of(SEND_WITHOUT_REVERSAL, CONFIRM_NOTHING_MOVED);
            case EXCEEDS_REFUNDABLE -> List.of(ALREADY_PAID, CONFIRM_NOTHING_MOVED);
            case POSSIBLE_DUPLICATE -> List.of(ALREADY_PAID, BOTH_OWED);
            case DECISION_UNAPPROVED -> List.of(SEND_AGAIN, CONFIRM_NOTHING_MOVED, PAID_ANOTHER_WAY);
        };
    }

    /** Keeps the order within the answers, and within the other choices. */
    public static List<Choice> answersFirst(List<Choice> choices, List<Resolution> answers) {
        return choices.stream()
                .sorted(Comparator.comparing((Choice choice) -> !answers.contains(choice.resolution())))
                .toList();
    }

    /** Whether the reader would miss a choice: an answer to the page's question is impossible now, or every decision is. */
    public boolean lacksAnswer() {
        return offered.isEmpty()
                || impossible.values().stream().flatMap(List::stream).anyMatch(answers::contains);
    }
}

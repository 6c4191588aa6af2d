package dev.refundfence.app.desk.page;

import static dev.refundfence.app.desk.page.Messages.message;

import dev.refundfence.app.operator.RefundRequestService.RequestResult;
import dev.refundfence.core.Money;
import dev.refundfence.http.ProblemException;
import java.io.Serializable;
import java.time.Duration;
import java.util.Objects;
import org.springframework.util.StringUtils;

/**
 * A text for the user, mostly about a rejection. Either part may be empty.
 *
 * @param text in the user's language
 * @param english technical detail that follows the text, and exists only in English
 */
public record Message(String text, String english) implements Serializable {

    public static Message of(String text) {
        return new Message(text, "");
    }

    public static Message of(ProblemException problem) {
        return DeskProblem.isDeskProblem(problem)
                ? of(problem.detail())
                : new Message(translatedSummary(problem.code()), toSentence(problem.detail()));
    }

    /** Why a request for a refund is rejected, and what to do. */
    public static Message of(RequestResult rejected, Money requested, CurrentUser user) {
        Long leftMinor = rejected.refundableMinor();
        if (leftMinor != null) {
            return of(message(
                    "new_refund.too_much",
                    user.money(requested.minor(), requested.currency()),
                    user.money(leftMinor, requested.currency())));
        }
        String code = String.valueOf(rejected.code());
        return Messages.exists("request." + code)
                ? of(message("request." + code))
                : new Message(translatedSummary(code), toSentence(String.valueOf(rejected.detail())));
    }

    /** Like {@link #of(ProblemException)}, but not capitalized, so that it can follow a colon. */
    public static Message ofUncapitalized(ProblemException problem) {
        return DeskProblem.isDeskProblem(problem)
                ? of(problem)
                : new Message(translatedSummary(problem.code()), problem.detail() + ".");
    }

    /** Why an operator's action is rejected. Common error codes have a translated message, and the others show their detail. */
    public static Message rejection(ProblemException rejected, CurrentUser user) {
        String code = rejected.code();
        Duration wait = Objects.requireNonNullElse(rejected.retryAfter(), Duration.ZERO);
        return Messages.exists("rejection." + code)
                ? of(message("rejection." + code, user.duration(wait.plusSeconds(1))))
                : of(rejected);
    }

    /** A translated summary of an error code, to go before the error's English detail. Empty in English, where the detail suffices. */
    public static String translatedSummary(String code) {
        return Messages.firstOf("problem." + code, "problem.other");
    }

    public static String toSentence(String detail) {
        return StringUtils.capitalize(detail) + (detail.endsWith(".") ? "" : ".");
    }

    public Message prefixedWith(String sentence) {
        return new Message(Messages.joinSentences(sentence, text), english);
    }
}

package dev.refundfence.app.desk.page;

import static dev.refundfence.app.desk.page.Messages.message;

import dev.refundfence.app.operator.OperatorProblem;
import dev.refundfence.app.operator.RefundRequestService.RequestResult;
import dev.refundfence.core.Money;
import dev.refundfence.http.ProblemException;
import java.io.Serializable;
import java.time.Duration;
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
        return DeskProblem.isDeskProblem(problem) ? of(problem.detail()) : ofCode(problem.code(), problem.detail());
    }

    /** The desk's own words for an error code of the API. The API's detail names JSON fields, so it is shown only if there are none. */
    public static Message ofCode(String code, String detail) {
        return Messages.exists("rejection." + code)
                ? of(message("rejection." + code))
                : new Message(translatedSummary(code), toSentence(detail));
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
                : ofCode(code, String.valueOf(rejected.detail()));
    }

    /** Why an operator's action is rejected, and when it will be possible. */
    public static Message rejection(ProblemException rejected, CurrentUser user) {
        Duration wait = rejected.retryAfter();
        return wait != null && rejected.code().equals(OperatorProblem.TOO_EARLY.word())
                ? of(message("form.too_early", user.duration(wait.plusSeconds(1))))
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

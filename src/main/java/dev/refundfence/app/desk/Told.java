package dev.refundfence.app.desk;

import static dev.refundfence.app.desk.Messages.say;

import java.io.Serializable;
import dev.refundfence.app.operator.RefundRequestService.LineResult;
import dev.refundfence.http.Problem;
import dev.refundfence.http.ProblemException;
import java.time.Duration;
import java.util.Objects;
import org.springframework.util.StringUtils;

/**
 * What the reader is told, mostly about a refusal. Either part may be empty.
 *
 * @param text in the reader's language
 * @param english what follows it: technical detail from the store or a file, which exists only in English
 */
record Told(String text, String english) implements Serializable {

    static Told of(String text) {
        return new Told(text, "");
    }

    static Told of(Problem problem) {
        return DeskProblem.isOne(problem)
                ? of(problem.detail())
                : new Told(gist(problem.code()), sentence(problem.detail()));
    }

    /** Why a request for a refund is refused, and what to do. */
    static Told of(LineResult refused) {
        String code = String.valueOf(refused.code());
        return Messages.exists("request." + code)
                ? of(say("request." + code))
                : new Told(gist(code), sentence(String.valueOf(refused.detail())));
    }

    /** As {@link #of(Problem)}, to follow a colon. */
    static Told clause(Problem problem) {
        return DeskProblem.isOne(problem) ? of(problem) : new Told(gist(problem.code()), problem.detail() + ".");
    }

    /** Why a decision is refused. The common reasons have words of their own. */
    static Told refusal(ProblemException refused, Reader reader) {
        String code = refused.problem().code();
        Duration wait = Objects.requireNonNullElse(refused.retryAfter(), Duration.ZERO);
        return Messages.exists("refusal." + code)
                ? of(say("refusal." + code, reader.age(wait.plusSeconds(1))))
                : of(refused.problem());
    }

    /** What a problem means, for a reader who may not understand its detail. Empty in English. */
    static String gist(String code) {
        return Messages.firstOf("problem." + code, "problem.other");
    }

    /** Makes a sentence of a problem's detail. */
    static String sentence(String detail) {
        return StringUtils.capitalize(detail) + (detail.endsWith(".") ? "" : ".");
    }

    Told after(String sentence) {
        return new Told(Messages.sentences(sentence, text), english);
    }
}

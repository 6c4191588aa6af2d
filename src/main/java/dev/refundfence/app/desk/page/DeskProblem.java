package dev.refundfence.app.desk.page;

import static dev.refundfence.app.desk.page.Messages.message;

import dev.refundfence.http.ProblemCode;
import dev.refundfence.http.ProblemException;
import java.util.stream.Stream;

/** Error codes that only the desk's pages raise. Unlike the API's errors, their detail is a sentence in the user's language. */
public enum DeskProblem implements ProblemCode {
    DESK_ADDRESS(400),
    DESK_FORM(400),
    DESK_SIGN_ON(401),
    DESK_ROLE(403),
    DESK_NOT_FOUND(404),
    DESK_TOO_MANY(429);

    private final int status;

    DeskProblem(int status) {
        this.status = status;
    }

    static boolean isDeskProblem(ProblemException problem) {
        return Stream.of(values()).anyMatch(own -> own.word().equals(problem.code()));
    }

    public ProblemException exception(String key, Object... arguments) {
        return new ProblemException(this, message(key, arguments));
    }

    @Override
    public int status() {
        return status;
    }

    @Override
    public String title() {
        return word();
    }
}

package dev.refundfence.app;

import dev.refundfence.http.CallProblem;
import dev.refundfence.http.Problem;
import dev.refundfence.http.ProblemAnswers;
import dev.refundfence.sql.CommitUnknownException;
import dev.refundfence.sql.DatabaseFailedException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.RestControllerAdvice;

/** What the store throws, as problems, at every door. To repeat a request is always safe here: the same words are the same fact. */
@RestControllerAdvice
public class Problems extends ProblemAnswers {

    private static final Logger LOG = LoggerFactory.getLogger(Problems.class);

    // A call is several transactions: the last one's failure does not say that the first one stored nothing.
    @ExceptionHandler({DatabaseFailedException.class, CommitUnknownException.class})
    ResponseEntity<Problem> away(RuntimeException trouble) {
        LOG.warn("A call got no answer of the database: {}", trouble.getMessage());
        String why = trouble instanceof DatabaseFailedException failed && failed.isOverload()
                ? "all database connections are in use, and a part of the request may be done"
                : "nobody knows whether it was stored";
        return respond(
                CallProblem.DATABASE_UNAVAILABLE.with(why + "; send the same request again to learn it"),
                retryAfter(SOON));
    }
}

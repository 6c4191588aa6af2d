package dev.refundfence.app.startup;

import dev.refundfence.app.operator.OperatorProblem;
import dev.refundfence.engine.db.RecoveryModeException;
import dev.refundfence.http.ProblemException;
import dev.refundfence.http.ProblemResponses;
import dev.refundfence.http.ProblemWriter;
import dev.refundfence.http.RequestProblem;
import dev.refundfence.sql.CommitUnknownException;
import dev.refundfence.sql.DatabaseFailedException;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.RestControllerAdvice;

/** Maps database failures to 503 responses for all endpoints. Every request is idempotent, so a retry is safe. */
@RestControllerAdvice
public class DatabaseProblems extends ProblemResponses {

    private static final Logger LOG = LoggerFactory.getLogger(DatabaseProblems.class);
    private static final Duration RECOVERY_RETRY_AFTER = Duration.ofSeconds(30);

    @ExceptionHandler
    void recoveryMode(RecoveryModeException rejected, HttpServletResponse response) throws IOException {
        ProblemWriter.write(
                response,
                new ProblemException(
                        OperatorProblem.RECOVERY_MODE, String.valueOf(rejected.getMessage()), RECOVERY_RETRY_AFTER));
    }

    // Never claim that nothing was stored: a request can span several transactions, and the first may have committed.
    @ExceptionHandler({DatabaseFailedException.class, CommitUnknownException.class})
    void databaseUnavailable(RuntimeException failure, HttpServletResponse response) throws IOException {
        LOG.warn("A request failed on the database: {}", failure.getMessage());
        String why = switch (failure) {
            case DatabaseFailedException failed
            when failed.isPoolExhausted() ->
                "all database connections are in use, and the request may be partly processed";
            case DatabaseFailedException failed
            when failed.isLockBusy() -> "a database lock was busy, and the request may be partly processed";
            default -> "the database is unavailable, and it is unknown whether the request was saved";
        };
        ProblemWriter.write(
                response,
                new ProblemException(
                        RequestProblem.DATABASE_UNAVAILABLE, why + "; send the same request again", SHORT_RETRY_AFTER));
    }
}

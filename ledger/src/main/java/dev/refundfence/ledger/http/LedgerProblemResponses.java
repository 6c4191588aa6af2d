package dev.refundfence.ledger.http;

import dev.refundfence.http.ProblemException;
import dev.refundfence.http.ProblemResponses;
import dev.refundfence.http.ProblemWriter;
import dev.refundfence.http.RequestProblem;
import dev.refundfence.ledger.book.LedgerTransactions.Busy;
import dev.refundfence.ledger.book.Rejection.Reason;
import dev.refundfence.sql.CommitUnknownException;
import dev.refundfence.sql.DatabaseFailedException;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.RestControllerAdvice;

/** Maps the ledger's database exceptions to problem responses. */
@RestControllerAdvice
class LedgerProblemResponses extends ProblemResponses {

    private static final Logger LOG = LoggerFactory.getLogger(LedgerProblemResponses.class);

    @ExceptionHandler
    void busy(Busy busy, HttpServletResponse response) throws IOException {
        LOG.warn("Busy: {}", busy.getMessage());
        ProblemWriter.write(
                response,
                new ProblemException(
                        Reason.BUSY,
                        "the database is busy, and nothing was recorded; retry the same request",
                        SHORT_RETRY_AFTER));
    }

    @ExceptionHandler({DatabaseFailedException.class, CommitUnknownException.class})
    void databaseUnavailable(RuntimeException failure, HttpServletResponse response) throws IOException {
        LOG.error("The database failed", failure);
        ProblemWriter.write(
                response,
                new ProblemException(
                        RequestProblem.DATABASE_UNAVAILABLE,
                        "the request may or may not have been recorded; retry it with the same Idempotency-Key",
                        SHORT_RETRY_AFTER));
    }
}

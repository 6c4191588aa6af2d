package dev.refundfence.ledger.http;

import dev.refundfence.http.Problem;
import dev.refundfence.http.ProblemResponses;
import dev.refundfence.http.RequestProblem;
import dev.refundfence.ledger.book.LedgerTransactions.Busy;
import dev.refundfence.ledger.book.Refusal.Reason;
import dev.refundfence.sql.CommitUnknownException;
import dev.refundfence.sql.DatabaseFailedException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.RestControllerAdvice;

/** Maps the ledger's database exceptions to problem responses. */
@RestControllerAdvice
class LedgerProblemResponses extends ProblemResponses {

    private static final Logger LOG = LoggerFactory.getLogger(LedgerProblemResponses.class);

    @ExceptionHandler
    ResponseEntity<Problem> busy(Busy busy) {
        LOG.warn("Busy: {}", busy.getMessage());
        return respond(
                Reason.BUSY.toProblem(
                        "the rows are locked or all connections are in use; nothing was booked, send the same request again"),
                retryAfter(SHORT_RETRY_AFTER));
    }

    @ExceptionHandler({DatabaseFailedException.class, CommitUnknownException.class})
    ResponseEntity<Problem> databaseUnavailable(RuntimeException failure) {
        LOG.error("The database failed", failure);
        return respond(
                RequestProblem.DATABASE_UNAVAILABLE.toProblem("whether it was booked is not known;"
                        + " send the same request with the same Idempotency-Key again"),
                retryAfter(SHORT_RETRY_AFTER));
    }
}

package dev.refundfence.ledger.http;

import static dev.refundfence.http.IdempotencyKeyCheck.IDEMPOTENCY_KEY;

import dev.refundfence.http.ProblemException;
import dev.refundfence.http.StrictJson;
import dev.refundfence.ledger.book.Bookkeeper;
import dev.refundfence.ledger.book.Bookkeeper.BookingResult;
import dev.refundfence.ledger.book.EntryKey;
import dev.refundfence.ledger.book.EntryRequest;
import dev.refundfence.ledger.book.EntryRequest.Movement;
import dev.refundfence.ledger.book.EntryResult;
import dev.refundfence.ledger.book.RefundTiming;
import dev.refundfence.ledger.book.Rejection.Reason;
import dev.refundfence.ledger.book.Status;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import jakarta.servlet.http.HttpServletResponse;
import java.security.Principal;
import java.util.function.Function;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/**
 * The endpoints that debit a wallet, refund a debit or make a debit final. A stored result, even a rejection such as insufficient funds, has
 * status 200 (202 while pending), and a repeated request gets it again.
 */
@RestController
@RequestMapping("/ledger/v1")
class BookController {

    private final Bookkeeper book;
    private final Function<EntryRequest, RefundTiming> refundTiming;

    BookController(Bookkeeper book, ObjectProvider<Function<EntryRequest, RefundTiming>> refundTiming) {
        this.book = book;
        // Only the fault injection jar, for tests and demos, supplies this bean, to leave refunds pending. Otherwise
        // they complete at once.
        this.refundTiming = refundTiming.getIfAvailable(() -> request -> RefundTiming.AT_ONCE);
    }

    record DebitBody(String accountId, long amountMinor, String currency) {}

    record RefundBody(String refTx, String accountId, long amountMinor, String currency) {}

    record SettlementBody(String refTx) {}

    @PostMapping("/debits")
    @Operation(operationId = "debit", summary = "Debit a wallet")
    EntryResult debit(
            Principal caller,
            @RequestHeader(IDEMPOTENCY_KEY) String key,
            @RequestBody DebitBody body,
            HttpServletResponse response) {
        Movement movement = toMovement(body.accountId(), body.amountMinor(), body.currency());
        return bookAndRespond(new EntryRequest.Debit(new EntryKey(caller.getName(), key), movement), response);
    }

    @PostMapping("/refunds")
    @Operation(operationId = "refund", summary = "Refund all or part of a debit")
    @ApiResponse(responseCode = "200", description = "The refund has a final status")
    @ApiResponse(responseCode = "202", description = "The refund is pending")
    EntryResult refund(
            Principal caller,
            @RequestHeader(IDEMPOTENCY_KEY) String key,
            @RequestBody RefundBody body,
            HttpServletResponse response) {
        String refTx = StrictJson.requireKeyFormat("ref_tx", body.refTx());
        Movement movement = toMovement(body.accountId(), body.amountMinor(), body.currency());
        return bookAndRespond(new EntryRequest.Refund(new EntryKey(caller.getName(), key), refTx, movement), response);
    }

    @PostMapping("/settlements")
    @Operation(operationId = "settle", summary = "Make a debit final, so that it cannot be refunded")
    EntryResult settle(
            Principal caller,
            @RequestHeader(IDEMPOTENCY_KEY) String key,
            @RequestBody SettlementBody body,
            HttpServletResponse response) {
        String refTx = StrictJson.requireKeyFormat("ref_tx", body.refTx());
        return bookAndRespond(new EntryRequest.Settlement(new EntryKey(caller.getName(), key), refTx), response);
    }

    private static Movement toMovement(String accountId, long amountMinor, String currency) {
        return new Movement(StrictJson.requireKeyFormat("account_id", accountId), amountMinor, currency);
    }

    private EntryResult bookAndRespond(EntryRequest request, HttpServletResponse response) {
        return switch (book.bookOnce(request, refundTiming.apply(request))) {
            case BookingResult.Stored stored -> {
                EntryResult answer = stored.answer();
                response.setStatus((answer.status() == Status.PENDING ? HttpStatus.ACCEPTED : HttpStatus.OK).value());
                yield answer;
            }
            case BookingResult.InProgress inProgress ->
                throw new ProblemException(
                        Reason.REQUEST_IN_PROGRESS,
                        "another request with Idempotency-Key " + request.key().txId()
                                + " is in progress; retry the same request to get its result");
            case BookingResult.Rejected rejected -> throw rejected.rejection().toException();
        };
    }
}

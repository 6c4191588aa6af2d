package dev.refundfence.ledger.http;

import dev.refundfence.http.Names;
import dev.refundfence.http.ProblemException;
import dev.refundfence.http.RequestReader;
import dev.refundfence.ledger.book.Answer;
import dev.refundfence.ledger.book.Book;
import dev.refundfence.ledger.book.Book.Booked;
import dev.refundfence.ledger.book.EntryKey;
import dev.refundfence.ledger.book.Execution;
import dev.refundfence.ledger.book.Executions;
import dev.refundfence.ledger.book.Order;
import dev.refundfence.ledger.book.Order.Movement;
import dev.refundfence.ledger.book.Status;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/**
 * The booking endpoints. Business results, including refusals, have status 200 (202 while pending) and are replayed for a repeated
 * request.
 */
@RestController
@RequestMapping("/ledger/v1")
class BookController {

    private final RequestReader requests;
    private final Book book;
    private final Executions executions;

    BookController(RequestReader requests, Book book, ObjectProvider<Executions> executions) {
        this.requests = requests;
        this.book = book;
        // Refunds are pending only if an Executions bean exists, as with fault injection.
        this.executions = executions.getIfAvailable(() -> order -> Execution.AT_ONCE);
    }

    record DebitBody(String accountId, long amountMinor, String currency) {}

    record RefundBody(String refTx, String accountId, long amountMinor, String currency) {}

    record SettlementBody(String refTx) {}

    @PostMapping("/debits")
    Answer debit(HttpServletRequest request, HttpServletResponse response) {
        RequestReader.KeyedRequest<DebitBody> signed = requests.readKeyed(request, DebitBody.class);
        DebitBody body = signed.body();
        Movement movement = movement(body.accountId(), body.amountMinor(), body.currency());
        return book(new Order.Debit(new EntryKey(signed.scope(), signed.key()), movement), response);
    }

    @PostMapping("/refunds")
    Answer refund(HttpServletRequest request, HttpServletResponse response) {
        RequestReader.KeyedRequest<RefundBody> signed = requests.readKeyed(request, RefundBody.class);
        RefundBody body = signed.body();
        String refTx = Names.inBody("ref_tx", body.refTx());
        Movement movement = movement(body.accountId(), body.amountMinor(), body.currency());
        return book(new Order.Refund(new EntryKey(signed.scope(), signed.key()), refTx, movement), response);
    }

    @PostMapping("/settlements")
    Answer settlement(HttpServletRequest request, HttpServletResponse response) {
        RequestReader.KeyedRequest<SettlementBody> signed = requests.readKeyed(request, SettlementBody.class);
        String refTx = Names.inBody("ref_tx", signed.body().refTx());
        return book(new Order.Settlement(new EntryKey(signed.scope(), signed.key()), refTx), response);
    }

    private static Movement movement(String accountId, long amountMinor, String currency) {
        return new Movement(Names.inBody("account_id", accountId), amountMinor, currency);
    }

    private Answer book(Order order, HttpServletResponse response) {
        return switch (book.book(order, executions.of(order))) {
            case Booked.Answered answered -> {
                Answer answer = answered.answer();
                response.setStatus((answer.status() == Status.PENDING ? HttpStatus.ACCEPTED : HttpStatus.OK).value());
                yield answer;
            }
            case Booked.InProgress again ->
                throw new ProblemException(
                        LedgerProblem.REQUEST_IN_PROGRESS,
                        "another request with Idempotency-Key " + order.key().txId()
                                + " is being executed; send the same request again to get its result");
            case Booked.Refused refused -> throw LedgerProblem.of(refused.refusal());
        };
    }
}

package dev.refundfence.ledger.http;

import dev.refundfence.core.OperationKey;
import dev.refundfence.http.ProblemException;
import dev.refundfence.http.RequestProblem;
import dev.refundfence.ledger.book.Bookkeeper;
import dev.refundfence.ledger.book.EntryKey;
import dev.refundfence.ledger.book.EntryResult;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.validation.constraints.Pattern;
import java.security.Principal;
import java.util.List;
import org.hibernate.validator.constraints.Range;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** The endpoints that read stored debits, refunds and settlements, for example to learn the result after a lost response. */
@RestController
@RequestMapping("/ledger/v1")
class LookupController {

    private static final int MAX_PAGE_SIZE = 500;
    private static final String DEFAULT_PAGE_SIZE = "100";

    private final Bookkeeper book;

    LookupController(Bookkeeper book) {
        this.book = book;
    }

    @GetMapping("/transactions/{tx}")
    @Operation(operationId = "getTransaction", summary = "Retrieve an entry by its idempotency key")
    EntryResult getTransaction(Principal caller, @PathVariable String tx) {
        return book.find(new EntryKey(caller.getName(), tx)).orElseThrow(() -> notFound("transaction", tx));
    }

    @GetMapping("/debits/{tx}/refunds")
    @Operation(operationId = "listRefunds", summary = "List a debit's refunds, including rejected ones")
    Page listRefunds(
            Principal caller,
            @PathVariable String tx,
            @RequestParam(defaultValue = DEFAULT_PAGE_SIZE)
                    @Range(min = 1, max = MAX_PAGE_SIZE, message = "must be from {min} to {max}")
                    int limit,
            @RequestParam(required = false)
                    @Pattern(
                            regexp = "^" + OperationKey.FORMAT_REGEX + "$",
                            message = "must be the next_cursor of a previous page, or be omitted")
                    @Nullable
                    String cursor) {
        EntryKey debit = new EntryKey(caller.getName(), tx);

        // The extra row shows whether another page follows.
        List<EntryResult> found = book.refundsOf(debit, cursor, limit + 1).orElseThrow(() -> notFound("debit", tx));
        if (found.size() <= limit) {
            return new Page(found, null);
        }
        List<EntryResult> items = found.subList(0, limit);
        return new Page(items, items.getLast().txId());
    }

    private static ProblemException notFound(String what, String tx) {
        return new ProblemException(RequestProblem.NOT_FOUND, "this caller has no " + what + " " + tx);
    }
}

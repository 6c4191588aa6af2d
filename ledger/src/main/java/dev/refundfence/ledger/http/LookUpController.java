package dev.refundfence.ledger.http;

import static dev.refundfence.http.SignedPaths.CALLER;

import dev.refundfence.core.OperationKey;
import dev.refundfence.http.ProblemException;
import dev.refundfence.http.RequestProblem;
import dev.refundfence.ledger.book.Bookkeeper;
import dev.refundfence.ledger.book.EntryKey;
import dev.refundfence.ledger.book.EntryResult;
import io.swagger.v3.oas.annotations.Operation;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestAttribute;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** The endpoints that read stored debits, refunds and settlements, for example to learn the result after a lost response. */
@RestController
@RequestMapping("/ledger/v1")
class LookUpController {

    private static final int MAX_PAGE_SIZE = 500;
    private static final String DEFAULT_PAGE_SIZE = "100";

    private final Bookkeeper book;

    LookUpController(Bookkeeper book) {
        this.book = book;
    }

    @GetMapping("/transactions/{tx}")
    @Operation(operationId = "getTransaction", summary = "Look an entry up by its key")
    EntryResult getTransaction(@RequestAttribute(CALLER) String caller, @PathVariable String tx) {
        return book.find(new EntryKey(caller, tx)).orElseThrow(() -> notFound("transaction", tx));
    }

    @GetMapping("/debits/{tx}/refunds")
    @Operation(operationId = "listRefunds", summary = "List the refunds of a debit, refused ones too")
    Page listRefunds(
            @RequestAttribute(CALLER) String caller,
            @PathVariable String tx,
            @RequestParam(defaultValue = DEFAULT_PAGE_SIZE) String limit,
            @RequestParam(required = false) @Nullable String cursor) {
        EntryKey debit = new EntryKey(caller, tx);
        int size = parseLimit(limit);
        // The extra row shows whether another page follows.
        List<EntryResult> found =
                book.refundsOf(debit, validateCursor(cursor), size + 1).orElseThrow(() -> notFound("debit", tx));
        if (found.size() <= size) {
            return new Page(found, null);
        }
        List<EntryResult> items = found.subList(0, size);
        return new Page(items, items.getLast().txId());
    }

    private static int parseLimit(String limit) {
        if (!limit.matches("[1-9][0-9]{0,2}") || Integer.parseInt(limit) > MAX_PAGE_SIZE) {
            throw new ProblemException(RequestProblem.PARAMETER_INVALID, "limit must be from 1 to " + MAX_PAGE_SIZE);
        }
        return Integer.parseInt(limit);
    }

    private static @Nullable String validateCursor(@Nullable String cursor) {
        if (cursor != null && !OperationKey.isValid(cursor)) {
            throw new ProblemException(
                    RequestProblem.PARAMETER_INVALID, "cursor must be a next_cursor of this listing, or be left out");
        }
        return cursor;
    }

    private static ProblemException notFound(String what, String tx) {
        return new ProblemException(RequestProblem.NOT_FOUND, "this caller has no " + what + " " + tx);
    }
}

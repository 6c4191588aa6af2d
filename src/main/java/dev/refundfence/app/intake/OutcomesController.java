package dev.refundfence.app.intake;

import dev.refundfence.core.Caller;
import dev.refundfence.engine.report.OutcomeFeed;
import io.swagger.v3.oas.annotations.Operation;
import java.security.Principal;
import org.jspecify.annotations.Nullable;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** The outcome feed, which lets a caller track many refunds without polling each of them. */
@RestController
@PreAuthorize("hasRole('CALLER')")
class OutcomesController {

    private final OutcomeFeed feed;

    OutcomesController(OutcomeFeed feed) {
        this.feed = feed;
    }

    /**
     * Lists the refunds that have finished, or whose outcome has changed, since the cursor. An outcome appears in the list after a delay of
     * one minute.
     *
     * @param cursor The {@code next_cursor} from the previous page. If the cursor is missing or no longer valid, the response has
     *     {@code gap} set to true and includes a new cursor.
     */
    @GetMapping("/v1/outcomes")
    @Operation(operationId = "listOutcomes", summary = "List refunds that have a new outcome")
    OutcomesResponse list(Principal caller, @RequestParam(required = false) @Nullable String cursor) {
        return OutcomesResponse.of(feed.after(new Caller(caller.getName()), cursor));
    }
}

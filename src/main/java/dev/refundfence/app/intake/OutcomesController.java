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

/** The feed of outcomes, for a caller that follows many refunds. */
@RestController
@PreAuthorize("hasRole('CALLER')")
class OutcomesController {

    private final OutcomeFeed feed;

    OutcomesController(OutcomeFeed feed) {
        this.feed = feed;
    }

    /**
     * Lists the refunds that have ended, or got another outcome, since the cursor. An outcome is listed from a minute after it has happened.
     *
     * @param cursor The {@code next_cursor} of the page before. Without one that can be continued, the response has {@code gap} set and a
     *     cursor that can.
     */
    @GetMapping("/v1/outcomes")
    @Operation(operationId = "listOutcomes", summary = "List refunds that have a new outcome")
    OutcomesResponse list(Principal caller, @RequestParam(required = false) @Nullable String cursor) {
        return OutcomesResponse.of(feed.after(new Caller(caller.getName()), cursor));
    }
}

package dev.refundfence.app.operator.api;

import dev.refundfence.app.operator.ResolutionBody;
import dev.refundfence.app.operator.ReviewService;
import dev.refundfence.engine.review.WebhookGaps;
import dev.refundfence.engine.review.WebhookGaps.Gap;
import dev.refundfence.engine.review.rules.Proposal;
import dev.refundfence.http.Created;
import java.security.Principal;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/** Shows webhook gaps: periods whose webhooks a database failover may have lost. Operators can propose to go on without those webhooks. */
@RestController
@RequestMapping(path = "/operator/v1/webhook-gaps", produces = MediaType.APPLICATION_JSON_VALUE)
class WebhookGapsController {

    private final WebhookGaps gaps;

    WebhookGapsController(WebhookGaps gaps) {
        this.gaps = gaps;
    }

    /**
     * The request to go on without a provider's possibly lost webhooks, and why that is safe.
     *
     * @param version The gap's version, as it is listed.
     * @param evidence What you checked, in at most 500 characters.
     * @param reason Why, in at most 500 characters.
     */
    record AcceptBody(
            long version,
            @Nullable String evidence,
            @Nullable String reason) {}

    /** Lists the times from which a provider's webhooks may be missing (see docs/explanation/failover.md). */
    @GetMapping
    @PreAuthorize("hasRole('VIEWER')")
    OperatorPage<Gap> listWebhookGaps() {
        return new OperatorPage<>(gaps.listOpen(), null);
    }

    /** Proposes to go on without the provider's possibly lost webhooks, for all its payments. A second operator must approve that. */
    @PostMapping("/{provider}/accept")
    @PreAuthorize("hasRole('REVIEWER')")
    @ResponseStatus(HttpStatus.CREATED)
    ResponseEntity<ReviewService.Outcome> acceptWebhookGap(
            @PathVariable String provider, @RequestBody AcceptBody body, Principal operator) {
        var grounds = new Proposal.Justification(
                ResolutionBody.requireText("evidence", body.evidence()),
                ResolutionBody.requireText("reason", body.reason()));
        ReviewService.Outcome outcome =
                ReviewService.outcomeOrThrow(gaps.propose(provider, body.version(), grounds, operator.getName()));
        return Created.at("/operator/v1/webhook-gaps").body(outcome);
    }
}

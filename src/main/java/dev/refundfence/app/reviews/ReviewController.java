package dev.refundfence.app.reviews;

import dev.refundfence.app.operator.ResolutionBody;
import dev.refundfence.app.operator.ReviewService;
import dev.refundfence.core.OperationKey;
import dev.refundfence.core.RefundKey;
import dev.refundfence.core.Scope;
import dev.refundfence.http.Created;
import dev.refundfence.http.ProblemException;
import dev.refundfence.http.RequestProblem;
import dev.refundfence.http.RequestReader;
import dev.refundfence.http.StrictJson;
import dev.refundfence.store.database.PageCursor;
import dev.refundfence.store.query.RefundDetails;
import dev.refundfence.store.query.RefundQueries;
import dev.refundfence.store.query.WorkList;
import dev.refundfence.store.review.Orphans;
import dev.refundfence.store.review.Orphans.Orphan;
import dev.refundfence.store.review.Reviews;
import dev.refundfence.store.review.Reviews.OpenReview;
import dev.refundfence.store.review.Subject;
import jakarta.servlet.http.HttpServletRequest;
import java.security.Principal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import tools.jackson.databind.node.ObjectNode;

/** The review API. {@link OperatorApiConfiguration} has already authenticated the operator and checked the role. */
@RestController
@RequestMapping(path = "/operator/v1", produces = MediaType.APPLICATION_JSON_VALUE)
class ReviewController {

    private static final Logger LOG = LoggerFactory.getLogger(ReviewController.class);

    private final Reviews reviews;
    private final WorkList work;
    private final RefundQueries refunds;
    private final ReviewService service;

    ReviewController(Reviews reviews, WorkList work, RefundQueries refunds, ReviewService service) {
        this.reviews = reviews;
        this.work = work;
        this.refunds = refunds;
        this.service = service;
    }

    /**
     * Lists what waits for a person, the longest waiting first.
     *
     * @param reason Only reviews with this reason. Refunds that are held for approval have {@code held_approval}.
     * @param provider Only reviews at this provider.
     * @param limit The size of the page, from 1 to 500.
     * @param cursor The {@code next_cursor} of the page before.
     * @return 200 with {@code {items, next_cursor}}. Each item is {@link OpenReview} and its {@code version}.
     */
    @GetMapping("/reviews")
    String list(
            @RequestParam @Nullable String reason,
            @RequestParam @Nullable String provider,
            @RequestParam(defaultValue = "50") String limit,
            @RequestParam @Nullable String cursor) {
        int pageSize = OperatorPage.limit(limit);
        PageCursor after = OperatorPage.mark(cursor);
        // The list is read again after the versions, so that a version is not newer than what is shown with it.
        Map<Subject, String> versions = new HashMap<>();
        work.decidable(reason, provider, after, pageSize)
                .forEach(review -> versions.computeIfAbsent(review.subject(), this::version));
        OperatorPage<OpenReview> page = OperatorPage.of(
                work.decidable(reason, provider, after, pageSize),
                pageSize,
                last -> new PageCursor(last.since(), last.id()).text());
        List<ObjectNode> items = new ArrayList<>();
        for (OpenReview review : page.items()) {
            String version = versions.computeIfAbsent(review.subject(), this::version);
            items.add(OperatorJson.merge(review, Map.of("version", version)));
        }
        return OperatorJson.write(new OperatorPage<>(items, page.nextCursor()));
    }

    private String version(Subject subject) {
        return service.standing(subject).version();
    }

    /**
     * Shows everything about a refund. A provider's payload is cut after 4,000 characters.
     *
     * @return 200 with {@link RefundDetails} and the fields to decide on.
     */
    @GetMapping("/refunds/{scope}/{operationKey}")
    String show(@PathVariable String scope, @PathVariable String operationKey) {
        RefundKey key = key(scope, operationKey);
        // First, so that the version is never newer than what is shown with it.
        StandingAnswer standing = StandingAnswer.of(service.standing(new Subject.OfRefund(key)));
        RefundDetails details = Objects.requireNonNull(refunds.details(key), "refunds are never deleted");
        return OperatorJson.write(OperatorJson.merge(details, standing));
    }

    /**
     * Lists the orphans: what providers have reported that belongs to no payment of ours.
     *
     * @param limit The size of the page, from 1 to 500.
     * @param cursor The {@code next_cursor} of the page before.
     * @return 200 with {@code {items, next_cursor}}. Each item is {@link Orphan}. A page may be short
     *     and still have a {@code next_cursor}.
     */
    @GetMapping("/orphans")
    String orphans(@RequestParam(defaultValue = "50") String limit, @RequestParam(defaultValue = "0") String cursor) {
        int pageSize = OperatorPage.limit(limit);
        Orphans.Page page = reviews.orphans(OperatorPage.number("cursor", cursor), pageSize);
        return OperatorJson.write(new OperatorPage<>(
                page.items(), page.next() == null ? null : page.next().toString()));
    }

    /**
     * The orphans to dismiss, and the reason.
     *
     * @param ids The ids of 1 to 500 orphans.
     * @param reason Why, in at most 500 characters.
     */
    record DismissBody(List<@Nullable Long> ids, @Nullable String reason) {}

    /**
     * Takes orphans off the list.
     *
     * @return 200 with their number as {@code dismissed}.
     */
    @PostMapping("/orphans/dismiss")
    String dismiss(HttpServletRequest request, Principal operator) {
        DismissBody body = RequestReader.readBody(request, DismissBody.class);
        List<Long> ids = body.ids().stream().filter(Objects::nonNull).toList();
        if (ids.isEmpty() || ids.size() > Reviews.LONGEST_PAGE) {
            throw StrictJson.invalid("ids must be 1 to " + Reviews.LONGEST_PAGE + " ids of orphans");
        }
        int dismissed = reviews.dismissOrphans(ids, operator.getName(), ResolutionBody.text("reason", body.reason()));
        LOG.info("{} orphans were dismissed", dismissed);
        return OperatorJson.write(Map.of("dismissed", dismissed));
    }

    /**
     * Proposes a resolution for a refund. One that needs no second operator is applied at once.
     *
     * @return 201 with {@link ReviewService.Outcome}. The status is {@code applied} or {@code awaiting_approval}.
     */
    @PostMapping("/reviews/{scope}/{operationKey}/resolutions")
    ResponseEntity<String> resolve(
            @PathVariable String scope,
            @PathVariable String operationKey,
            HttpServletRequest request,
            Principal operator) {
        ResolutionBody body = RequestReader.readBody(request, ResolutionBody.class);
        ReviewService.Outcome outcome =
                service.resolve(new Subject.OfRefund(key(scope, operationKey)), body, operator.getName());
        return Created.at("/operator/v1/resolutions?ids=" + outcome.id()).body(OperatorJson.write(outcome));
    }

    /**
     * What the approver saw.
     *
     * @param effect The proposal's effect, exactly as it was shown.
     */
    record ApprovalBody(String effect) {}

    /**
     * Approves another person's proposal, which applies it. A refund that is held for approval is then sent.
     *
     * @return 200 with {@link ReviewService.Outcome}.
     */
    @PostMapping("/resolutions/{id}/approve")
    String approve(@PathVariable String id, HttpServletRequest request, Principal operator) {
        String effect = RequestReader.readBody(request, ApprovalBody.class).effect();
        ReviewService.Outcome outcome = service.approve(OperatorPage.number("id", id), effect, operator.getName());
        return OperatorJson.write(outcome);
    }

    /**
     * The rejection of a proposal.
     *
     * @param reason Why, in at most 500 characters.
     */
    record RejectionBody(@Nullable String reason) {}

    /**
     * Turns a proposal down, or withdraws your own. A refund that is held for approval is cancelled.
     *
     * @return 200 with {@link ReviewService.Outcome}.
     */
    @PostMapping("/resolutions/{id}/reject")
    String reject(@PathVariable String id, HttpServletRequest request, Principal operator) {
        String reason = RequestReader.readBody(request, RejectionBody.class).reason();
        return OperatorJson.write(service.reject(OperatorPage.number("id", id), reason, operator.getName()));
    }

    /** Parses the key from a path; a malformed one is a 404. Does not check that the refund exists. */
    static RefundKey key(String scope, String operationKey) {
        if (!Scope.isValid(scope) || !OperationKey.isValid(operationKey)) {
            throw new ProblemException(RequestProblem.NOT_FOUND, "there is no refund of this name");
        }
        return new RefundKey(new Scope(scope), new OperationKey(operationKey));
    }
}

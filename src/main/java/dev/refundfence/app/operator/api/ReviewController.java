package dev.refundfence.app.operator.api;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.refundfence.app.operator.CallerScoped;
import dev.refundfence.app.operator.OperatorProblem;
import dev.refundfence.app.operator.ResolutionBody;
import dev.refundfence.app.operator.ReviewService;
import dev.refundfence.core.Caller;
import dev.refundfence.core.OperationKey;
import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.batch.Withdrawals;
import dev.refundfence.engine.db.PageCursor;
import dev.refundfence.engine.report.RefundDetails;
import dev.refundfence.engine.report.RefundQueries;
import dev.refundfence.engine.report.WorkList;
import dev.refundfence.engine.review.Orphans;
import dev.refundfence.engine.review.Orphans.Orphan;
import dev.refundfence.engine.review.Reviews;
import dev.refundfence.engine.review.Reviews.OpenReview;
import dev.refundfence.engine.review.rules.ReviewState;
import dev.refundfence.engine.review.rules.Subject;
import dev.refundfence.http.Created;
import dev.refundfence.http.ProblemException;
import dev.refundfence.http.RequestProblem;
import dev.refundfence.http.StrictJson;
import dev.refundfence.refund.CancellationResult;
import dev.refundfence.refund.RefundState;
import jakarta.validation.Valid;
import java.security.Principal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springdoc.core.annotations.ParameterObject;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/** The API with which operators see and decide refunds in manual review. */
@RestController
@RequestMapping(path = "/operator/v1", produces = MediaType.APPLICATION_JSON_VALUE)
class ReviewController {

    private static final Logger LOG = LoggerFactory.getLogger(ReviewController.class);

    private final Reviews reviews;
    private final WorkList workList;
    private final RefundQueries refunds;
    private final ReviewService service;
    private final Withdrawals withdrawals;

    ReviewController(
            Reviews reviews, WorkList workList, RefundQueries refunds, ReviewService service, Withdrawals withdrawals) {
        this.reviews = reviews;
        this.workList = workList;
        this.refunds = refunds;
        this.service = service;
        this.withdrawals = withdrawals;
    }

    record ListedReview(@JsonUnwrapped OpenReview review, String version) {}

    /**
     * A refund with its history, and the facts that an operator decides on.
     *
     * @param sentFields What its request has for the provider, which an approval covers: the provider fields, and any metadata that is sent
     *     as {@code metadata.NAME}.
     */
    record RefundResponse(
            @JsonUnwrapped RefundDetails details,
            Map<String, Object> sentFields,
            @JsonUnwrapped ReviewStateResponse reviewState) {}

    /**
     * A successful cancel.
     *
     * @param operationKey The key that is cancelled.
     * @param state Always {@code cancelled}.
     * @param refund The refund under this key. Null for a line that its batch had not submitted yet.
     */
    record CancelResponse(String operationKey, String state, RefundDetails.@Nullable Refund refund) {}

    record Dismissed(int dismissed) {}

    /**
     * Lists the refunds and payments that wait for an operator's decision, the longest waiting first.
     *
     * @param reason Only reviews with this reason. Refunds that are held for approval have {@code held_approval}.
     * @param provider Only reviews at this provider.
     */
    @GetMapping("/reviews")
    @PreAuthorize("hasRole('VIEWER')")
    @CallerScoped
    OperatorPage<ListedReview> listReviews(
            @RequestParam @Nullable String reason,
            @RequestParam @Nullable String provider,
            @Valid @ParameterObject PageQuery query) {
        int pageSize = query.size();
        PageCursor after = query.after(PageCursor::parse);
        // A decision is rejected unless it quotes the item's current version. So read the versions first and the list
        // again afterwards: a version newer than the listed facts would let an operator decide on a change that they
        // have not seen.
        Map<Subject, ReviewState> states =
                new HashMap<>(service.reviewStates(workList.awaitingDecision(reason, provider, after, pageSize)));
        OperatorPage<OpenReview> page = OperatorPage.of(
                workList.awaitingDecision(reason, provider, after, pageSize),
                pageSize,
                last -> new PageCursor(last.since(), last.id()).text());
        states.putAll(service.reviewStates(page.items().stream()
                .filter(review -> !states.containsKey(review.subject()))
                .toList()));
        List<ListedReview> items = page.items().stream()
                .flatMap(review -> Stream.ofNullable(states.get(review.subject()))
                        .map(state -> new ListedReview(review, state.version())))
                .toList();
        return new OperatorPage<>(items, page.nextCursor());
    }

    /** Shows everything about a refund. A provider's payload is cut after 4,000 characters. */
    @GetMapping("/refunds/{caller}/{operationKey}")
    @PreAuthorize("hasRole('VIEWER')")
    @CallerScoped
    RefundResponse getRefund(@PathVariable String caller, @PathVariable String operationKey) {
        RefundKey key = parseRefundKey(caller, operationKey);
        // A decision is rejected unless it quotes the current version. So read the version first: one that is newer
        // than
        // the details would let an operator decide on a change that they have not seen.
        ReviewStateResponse reviewState = ReviewStateResponse.of(service.reviewStateOrThrow(new Subject.OfRefund(key)));
        RefundDetails details = Objects.requireNonNull(refunds.details(key), "refunds are never deleted");
        return new RefundResponse(
                details, Objects.requireNonNull(refunds.find(key)).sentFields(), reviewState);
    }

    /**
     * Cancels a refund that cannot have been paid, whoever requested it. If a batch lists the key, its line is withdrawn. Safe to repeat.
     * Like every POST here, it needs {@code Content-Type: application/json}, although it has no fields.
     */
    @PostMapping("/refunds/{caller}/{operationKey}/cancel")
    @PreAuthorize("hasRole('REVIEWER')")
    @CallerScoped
    CancelResponse cancelRefund(@PathVariable String caller, @PathVariable String operationKey, Principal operator) {
        RefundKey key = parseRefundKey(caller, operationKey);
        return switch (withdrawals.cancelAsOperator(key, operator.getName())) {
            case CancellationResult.Cancelled cancelled -> toCancelResponse(key);
            case CancellationResult.CancelledBeforeRequest withdrawnLine -> toCancelResponse(key);
            case CancellationResult.AlreadySent begun ->
                throw new ProblemException(OperatorProblem.ALREADY_SENT, "the provider may have paid this refund");
            case CancellationResult.Closed closed ->
                throw new ProblemException(
                        OperatorProblem.ALREADY_CLOSED,
                        "the refund has ended as " + closed.status().state().word());
            case CancellationResult.InProgress busy ->
                throw new ProblemException(
                        OperatorProblem.IN_PROGRESS,
                        "a worker is processing the refund, or a report says that it was paid",
                        busy.retryAfter());
            case CancellationResult.NotFound unknown ->
                throw new ProblemException(RequestProblem.NOT_FOUND, "there is no refund " + key);
        };
    }

    private CancelResponse toCancelResponse(RefundKey key) {
        RefundDetails details = refunds.details(key);
        return new CancelResponse(
                key.operationKey().value(), RefundState.CANCELLED.word(), details == null ? null : details.refund());
    }

    /**
     * Lists the orphans: what providers have reported that belongs to no payment of ours. A page may be short
     * and still have a {@code next_cursor}.
     */
    @GetMapping("/orphans")
    @PreAuthorize("hasRole('VIEWER')")
    OperatorPage<Orphan> listOrphans(@Valid @ParameterObject PageQuery query) {
        Orphans.Page page = reviews.orphans(Objects.requireNonNullElse(query.after(Long::valueOf), 0L), query.size());
        return new OperatorPage<>(
                page.items(), page.next() == null ? null : page.next().toString());
    }

    /**
     * The orphans to dismiss, and the reason.
     *
     * @param ids The ids of 1 to 500 orphans.
     * @param reason Why, in at most 500 characters.
     */
    record DismissBody(List<@Nullable Long> ids, @Nullable String reason) {}

    /** Takes orphans (providers' reports that match no payment of ours) off the operators' list. */
    @PostMapping("/orphans/dismiss")
    @PreAuthorize("hasAnyRole('REVIEWER', 'APPROVER')")
    Dismissed dismissOrphans(@RequestBody DismissBody body, Principal operator) {
        List<Long> ids = body.ids().stream().filter(Objects::nonNull).toList();
        if (ids.isEmpty() || ids.size() > Reviews.MAX_PAGE_SIZE) {
            throw StrictJson.invalid("ids must be 1 to " + Reviews.MAX_PAGE_SIZE + " ids of orphans");
        }
        int dismissed =
                reviews.dismissOrphans(ids, operator.getName(), ResolutionBody.requireText("reason", body.reason()));
        LOG.info("{} orphans were dismissed", dismissed);
        return new Dismissed(dismissed);
    }

    /** Submits an operator's decision about a refund. It is applied at once, unless it needs a second operator's approval. */
    @PostMapping("/reviews/{caller}/{operationKey}/resolutions")
    @PreAuthorize("hasRole('REVIEWER')")
    @CallerScoped
    @ResponseStatus(HttpStatus.CREATED)
    ResponseEntity<ReviewService.Outcome> resolveRefund(
            @PathVariable String caller,
            @PathVariable String operationKey,
            @RequestBody ResolutionBody body,
            Principal operator) {
        ReviewService.Outcome outcome = service.applyOrPropose(
                new Subject.OfRefund(parseRefundKey(caller, operationKey)), body, operator.getName());
        return Created.at("/operator/v1/refunds/" + caller + "/" + operationKey).body(outcome);
    }

    /**
     * The approval of a decision that another operator has proposed.
     *
     * @param effect The text that says what the decision does, exactly as it was shown to the approver.
     */
    record ApprovalBody(String effect) {}

    /** Approves and applies a decision that another operator has proposed. A refund that is held for approval is then sent. */
    @PostMapping("/resolutions/{id}/approve")
    @PreAuthorize("hasRole('APPROVER')")
    @CallerScoped
    ReviewService.Outcome approveProposal(@PathVariable long id, @RequestBody ApprovalBody body, Principal operator) {
        return service.approve(id, body.effect(), operator.getName());
    }

    /**
     * The rejection of a decision that awaits approval.
     *
     * @param reason Why, in at most 500 characters.
     */
    record RejectionBody(@Nullable String reason) {}

    /** Rejects a decision that awaits approval, or withdraws your own. A refund that is held for approval is cancelled. */
    @PostMapping("/resolutions/{id}/reject")
    @PreAuthorize("hasAnyRole('REVIEWER', 'APPROVER')")
    @CallerScoped
    ReviewService.Outcome rejectProposal(@PathVariable long id, @RequestBody RejectionBody body, Principal operator) {
        return service.reject(id, body.reason(), operator.getName());
    }

    /** Parses the key from a path; a malformed one is a 404. Does not check that the refund exists. */
    static RefundKey parseRefundKey(String caller, String operationKey) {
        if (!Caller.isValid(caller) || !OperationKey.isValid(operationKey)) {
            throw new ProblemException(RequestProblem.NOT_FOUND, "there is no refund of this name");
        }
        return new RefundKey(new Caller(caller), new OperationKey(operationKey));
    }
}

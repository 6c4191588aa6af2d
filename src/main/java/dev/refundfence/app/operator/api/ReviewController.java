package dev.refundfence.app.operator.api;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.refundfence.app.operator.CallerScoped;
import dev.refundfence.app.operator.OperatorProblem;
import dev.refundfence.app.operator.ResolutionBody;
import dev.refundfence.app.operator.ReviewService;
import dev.refundfence.core.Caller;
import dev.refundfence.core.OperationKey;
import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.Refunds;
import dev.refundfence.engine.db.PageCursor;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.intake.Canceller;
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
import java.time.Instant;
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
    private final RefundQueries queries;
    private final ReviewService service;
    private final Refunds refunds;

    ReviewController(
            Reviews reviews, WorkList workList, RefundQueries queries, ReviewService service, Refunds refunds) {
        this.reviews = reviews;
        this.workList = workList;
        this.queries = queries;
        this.service = service;
        this.refunds = refunds;
    }

    /** A refund or payment that needs a decision. For a payment, {@code id} and {@code attempt} are 0. */
    record ListedReview(
            long id,
            String caller,
            @Nullable String operationKey,
            String paymentId,
            String provider,
            long amountMinor,
            String currency,
            @Nullable String state,
            String reason,
            long attempt,
            Instant since,
            long ageSeconds,
            @Nullable Long awaitingApproval,
            String version) {

        ListedReview(OpenReview review, String version) {
            this(
                    review.id(),
                    review.caller(),
                    review.operationKey(),
                    review.paymentId(),
                    review.provider(),
                    review.amountMinor(),
                    review.currency(),
                    review.state(),
                    review.reason(),
                    review.attempt(),
                    review.since(),
                    review.ageSeconds(),
                    review.awaitingApproval(),
                    version);
        }
    }

    /**
     * A refund with its history and the information that an operator needs to make a decision.
     *
     * @param sentFields The request's fields that are sent to the provider: the provider fields, and any metadata that is sent, as
     *     {@code metadata.NAME}. An approval covers these values.
     */
    record RefundResponse(
            @JsonUnwrapped RefundHistoryResponse details,
            Map<String, Object> sentFields,
            @JsonUnwrapped ReviewStateResponse reviewState) {}

    /**
     * The result of a successful cancellation.
     *
     * @param operationKey The cancelled operation key.
     * @param state Always {@code cancelled}.
     * @param refund The refund with this key. Null for a batch line that had not been submitted yet.
     */
    record CancelResponse(String operationKey, String state, RefundHistoryResponse.@Nullable Refund refund) {}

    record Dismissed(int dismissed) {}

    /**
     * Lists the refunds and payments that need an operator's decision, longest waiting first.
     *
     * @param reason Only return reviews with this reason. Use {@code held_approval} for refunds that are awaiting approval.
     * @param provider Only return reviews for this provider.
     */
    @GetMapping("/reviews")
    @PreAuthorize("hasRole('VIEWER')")
    @CallerScoped
    OperatorPage<ListedReview> listReviews(
            Scope scope,
            @RequestParam @Nullable String reason,
            @RequestParam @Nullable String provider,
            @Valid @ParameterObject PageQuery query) {
        int pageSize = query.size();
        PageCursor after = query.after(PageCursor::parse);
        // Read the versions first, and then the list again. A decision must include the current version, so a version
        // that is newer than the list would let an operator decide without having seen the latest change.
        Map<Subject, ReviewState> states = new HashMap<>(
                service.reviewStates(scope, workList.awaitingDecision(scope, reason, provider, after, pageSize)));
        OperatorPage<OpenReview> page = OperatorPage.of(
                workList.awaitingDecision(scope, reason, provider, after, pageSize),
                pageSize,
                last -> new PageCursor(last.since(), last.id()).text());
        states.putAll(service.reviewStates(
                scope,
                page.items().stream()
                        .filter(review -> !states.containsKey(review.subject()))
                        .toList()));
        List<ListedReview> items = page.items().stream()
                .flatMap(review -> Stream.ofNullable(states.get(review.subject()))
                        .map(state -> new ListedReview(review, state.version())))
                .toList();
        return new OperatorPage<>(items, page.nextCursor());
    }

    /** Retrieves a refund with its full history. Provider payloads are truncated to 4,000 characters. */
    @GetMapping("/refunds/{caller}/{operationKey}")
    @PreAuthorize("hasRole('VIEWER')")
    @CallerScoped
    RefundResponse getRefund(Scope scope, @PathVariable String caller, @PathVariable String operationKey) {
        RefundKey key = parseRefundKey(caller, operationKey);
        // Read the version before the details. A decision must include the current version, so a version that is newer
        // than the details would let an operator decide without having seen the latest change.
        ReviewStateResponse reviewState =
                ReviewStateResponse.of(service.reviewStateOrThrow(scope, new Subject.OfRefund(key)));
        RefundDetails details = Objects.requireNonNull(queries.details(scope, key), "refunds are never deleted");
        return new RefundResponse(
                RefundHistoryResponse.of(details),
                Objects.requireNonNull(queries.find(scope, key)).sentFields(),
                reviewState);
    }

    /**
     * Cancels any caller's or operator's refund, provided that it cannot have been paid yet. If the key belongs to a line in a batch, that
     * line is cancelled. The request is safe to retry. It has no fields, but requires {@code Content-Type: application/json}.
     */
    @PostMapping("/refunds/{caller}/{operationKey}/cancel")
    @PreAuthorize("hasRole('REVIEWER')")
    @CallerScoped
    CancelResponse cancelRefund(
            Scope scope, @PathVariable String caller, @PathVariable String operationKey, Principal operator) {
        RefundKey key = parseRefundKey(caller, operationKey);
        return switch (refunds.cancel(key, new Canceller.Operator(operator.getName()))) {
            case CancellationResult.Cancelled cancelled -> toCancelResponse(scope, key);
            case CancellationResult.CancelledBeforeRequest withdrawnLine -> toCancelResponse(scope, key);
            case CancellationResult.AlreadySent begun ->
                throw new ProblemException(
                        OperatorProblem.ALREADY_SENT,
                        "the refund cannot be cancelled, because the provider" + " may have paid it");
            case CancellationResult.Closed closed ->
                throw new ProblemException(
                        OperatorProblem.ALREADY_CLOSED,
                        "the refund is already in the final state "
                                + closed.status().state().word());
            case CancellationResult.InProgress busy ->
                throw new ProblemException(
                        OperatorProblem.IN_PROGRESS,
                        "the refund is being processed, or has been reported as paid; retry later",
                        busy.retryAfter());
            case CancellationResult.NotFound unknown ->
                throw new ProblemException(RequestProblem.NOT_FOUND, "no such refund: " + key);
        };
    }

    private CancelResponse toCancelResponse(Scope scope, RefundKey key) {
        RefundDetails details = queries.details(scope, key);
        return new CancelResponse(
                key.operationKey().value(),
                RefundState.CANCELLED.word(),
                details == null ? null : RefundHistoryResponse.Refund.of(details.refund()));
    }

    /**
     * Lists unmatched provider events (orphans): events that do not belong to any known payment. A page may be short even though more pages
     * follow.
     */
    @GetMapping("/orphans")
    @PreAuthorize("hasRole('VIEWER')")
    OperatorPage<Orphan> listOrphans(@Valid @ParameterObject PageQuery query) {
        Orphans.Page page = reviews.orphans(Objects.requireNonNullElse(query.after(Long::valueOf), 0L), query.size());
        return new OperatorPage<>(
                page.items(), page.next() == null ? null : page.next().toString());
    }

    /**
     * A request to dismiss unmatched provider events.
     *
     * @param ids The IDs of 1 to 500 unmatched provider events.
     * @param reason The reason, up to 500 characters.
     */
    record DismissBody(List<@Nullable Long> ids, @Nullable String reason) {}

    /** Removes unmatched provider events from the operators' list. */
    @PostMapping("/orphans/dismiss")
    @PreAuthorize("hasAnyRole('REVIEWER', 'APPROVER')")
    Dismissed dismissOrphans(@RequestBody DismissBody body, Principal operator) {
        List<Long> ids = body.ids().stream().filter(Objects::nonNull).toList();
        if (ids.isEmpty() || ids.size() > Reviews.MAX_PAGE_SIZE) {
            throw StrictJson.invalid(
                    "ids must contain 1 to " + Reviews.MAX_PAGE_SIZE + " IDs of unmatched provider events");
        }
        int dismissed =
                reviews.dismissOrphans(ids, operator.getName(), ResolutionBody.requireText("reason", body.reason()));
        LOG.info("{} unmatched provider events were dismissed", dismissed);
        return new Dismissed(dismissed);
    }

    /** Submits an operator's decision about a refund. The decision is applied immediately, unless it needs a second operator's approval. */
    @PostMapping("/reviews/{caller}/{operationKey}/resolutions")
    @PreAuthorize("hasRole('REVIEWER')")
    @CallerScoped
    @ResponseStatus(HttpStatus.CREATED)
    ResponseEntity<ReviewService.Outcome> resolveRefund(
            Scope scope,
            @PathVariable String caller,
            @PathVariable String operationKey,
            @RequestBody ResolutionBody body,
            Principal operator) {
        ReviewService.Outcome outcome = service.applyOrPropose(
                scope, new Subject.OfRefund(parseRefundKey(caller, operationKey)), body, operator.getName());
        return Created.at("/operator/v1/refunds/" + caller + "/" + operationKey).body(outcome);
    }

    /**
     * The approval of a decision that another operator has proposed.
     *
     * @param effect The {@code effect} text that describes the decision, exactly as the approver saw it.
     */
    record ApprovalBody(String effect) {}

    /** Approves and applies a decision that another operator has proposed. If a refund was awaiting this approval, it is then sent. */
    @PostMapping("/resolutions/{id}/approve")
    @PreAuthorize("hasRole('APPROVER')")
    @CallerScoped
    ReviewService.Outcome approveProposal(
            Scope scope, @PathVariable long id, @RequestBody ApprovalBody body, Principal operator) {
        return service.approve(scope, id, body.effect(), operator.getName());
    }

    /**
     * The rejection of a decision that awaits approval.
     *
     * @param reason The reason, up to 500 characters.
     */
    record RejectionBody(@Nullable String reason) {}

    /** Rejects a decision that is awaiting approval, or withdraws your own. If a refund was awaiting this approval, it is cancelled. */
    @PostMapping("/resolutions/{id}/reject")
    @PreAuthorize("hasAnyRole('REVIEWER', 'APPROVER')")
    @CallerScoped
    ReviewService.Outcome rejectProposal(
            Scope scope, @PathVariable long id, @RequestBody RejectionBody body, Principal operator) {
        return service.reject(scope, id, body.reason(), operator.getName());
    }

    /** Parses the key from a path; a malformed one is a 404. Does not check that the refund exists. */
    static RefundKey parseRefundKey(String caller, String operationKey) {
        if (!Caller.isValid(caller) || !OperationKey.isValid(operationKey)) {
            throw new ProblemException(RequestProblem.NOT_FOUND, "no such refund");
        }
        return new RefundKey(new Caller(caller), new OperationKey(operationKey));
    }
}

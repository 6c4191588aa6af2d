package dev.refundfence.app.reviews;

import dev.refundfence.http.ProblemException;
import dev.refundfence.http.RequestProblem;
import dev.refundfence.http.RequestReader;
import dev.refundfence.http.StrictJson;
import dev.refundfence.store.database.PageCursor;
import dev.refundfence.store.review.Reviews;
import dev.refundfence.store.review.Reviews.OpenReview;
import dev.refundfence.store.review.Reviews.ProposalSummary;
import jakarta.servlet.http.HttpServletRequest;
import java.security.Principal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/**
 * Proposes and approves resolutions for many refunds in one request. Each goes through {@link ReviewService} in its own
 * transaction, so it is fenced like a single one, and a refusal does not stop the others.
 */
@RestController
@RequestMapping(path = "/operator/v1", produces = MediaType.APPLICATION_JSON_VALUE)
class BulkController {

    private static final Logger LOG = LoggerFactory.getLogger(BulkController.class);

    private final Reviews reviews;
    private final ReviewService service;

    BulkController(Reviews reviews, ReviewService service) {
        this.reviews = reviews;
        this.service = service.forBulk();
    }

    /** Approvals list their proposals. A filter could match one that the approver has not seen. */
    record ApprovalsBody(List<Approval> proposals) {}

    /** {@code effect}: as it was shown with the proposal. */
    record Approval(long id, String effect) {}

    /**
     * The result for one refund. {@code status} is as in {@link ReviewService.Outcome}, or {@code refused} with the
     * problem's code and detail.
     */
    record Result(
            String scope,
            String operationKey,
            @Nullable Long id,
            String status,
            @Nullable String code,
            @Nullable String detail) {}

    @PostMapping("/reviews/resolutions")
    String resolve(HttpServletRequest request, Principal operator) {
        BulkResolutionBody body = RequestReader.readBody(request, BulkResolutionBody.class);
        OperatorPage<BulkResolutionBody.Target> targets = body.select(reviews);
        List<Result> results = new ArrayList<>();
        for (BulkResolutionBody.Target target : targets.items()) {
            results.add(decide(
                    target.scope(),
                    target.operationKey(),
                    null,
                    () -> service.resolve(
                            ReviewController.key(target.scope(), target.operationKey()),
                            body.about(target),
                            operator.getName())));
        }
        return OperatorJson.write(new OperatorPage<>(results, targets.nextCursor()));
    }

    @GetMapping("/resolutions")
    String show(@RequestParam(defaultValue = "") String ids) {
        if (!ids.matches("[0-9,]+")) {
            throw OperatorPage.invalid("ids must be the ids of proposals, with commas between");
        }
        List<Long> wanted = Stream.of(ids.split(",", -1))
                .map(id -> OperatorPage.number("each of ids", id))
                .toList();
        return OperatorJson.write(Map.of("items", find(wanted)));
    }

    @PostMapping("/resolutions/approve")
    String approve(HttpServletRequest request, Principal operator) {
        List<Approval> approvals = checked(
                "proposals",
                RequestReader.readBody(request, ApprovalsBody.class).proposals());
        List<ProposalSummary> proposals =
                find(approvals.stream().map(Approval::id).toList());
        List<Result> results = new ArrayList<>();
        for (int i = 0; i < approvals.size(); i++) {
            Approval approval = approvals.get(i);
            results.add(decide(
                    proposals.get(i).scope(),
                    proposals.get(i).operationKey(),
                    approval.id(),
                    () -> service.approve(approval.id(), approval.effect(), operator.getName())));
        }
        return OperatorJson.write(Map.of("items", results));
    }

    /** Returns one proposal per id, in the same order. */
    private List<ProposalSummary> find(List<Long> ids) {
        Map<Long, ProposalSummary> found =
                reviews.proposals(ids).stream().collect(Collectors.toMap(ProposalSummary::id, proposal -> proposal));
        return ids.stream()
                .map(id -> Optional.ofNullable(found.get(id))
                        .orElseThrow(
                                () -> new ProblemException(RequestProblem.NOT_FOUND, "there is no proposal " + id)))
                .toList();
    }

    private static Result decide(
            String scope, String key, @Nullable Long id, Supplier<ReviewService.Outcome> decision) {
        try {
            ReviewService.Outcome outcome = decision.get();
            LOG.info("Resolution {} about {}/{}: {}", outcome.id(), scope, key, outcome.status());
            return new Result(scope, key, outcome.id(), outcome.status(), null, null);
        } catch (ProblemException refused) {
            return new Result(
                    scope,
                    key,
                    id,
                    "refused",
                    refused.problem().code(),
                    refused.problem().detail());
        }
    }

    private static <T> List<T> checked(String field, List<T> items) {
        if (items.isEmpty() || items.size() > Reviews.LONGEST_PAGE || items.contains(null)) {
            throw StrictJson.invalid(field + " must be a list of 1 to " + Reviews.LONGEST_PAGE + " objects");
        }
        return items;
    }

    /** One decision about many refunds: those in {@code refunds}, or a page of the reviews with {@code reviewReason} at {@code provider}. */
    record BulkResolutionBody(
            @Nullable String resolution,
            @Nullable String evidence,
            @Nullable String reason,
            @Nullable List<Target> refunds,
            @Nullable String reviewReason,
            @Nullable String provider,
            @Nullable String cursor) {

        /** The fields of {@link ResolutionBody} that differ between refunds. */
        record Target(
                String scope,
                String operationKey,
                long attempt,
                @Nullable String providerRefundId,
                @Nullable Long movedMinor,
                @Nullable String movedCurrency) {

            static Target of(OpenReview review) {
                return new Target(review.scope(), review.operationKey(), review.attempt(), null, null, null);
            }
        }

        /** Validates the whole body before anything is stored, and returns the selected refunds. */
        OperatorPage<Target> select(Reviews reviews) {
            if (refunds == null ? reviewReason == null : reviewReason != null || provider != null || cursor != null) {
                throw StrictJson.invalid("give either refunds, or review_reason with an optional provider and cursor");
            }
            if (refunds != null) {
                checked("refunds", refunds).forEach(this::check);
                return new OperatorPage<>(refunds, null);
            }
            // Validate the decision even if no review matches.
            check(new Target("", "", 0, null, null, null));
            OperatorPage<OpenReview> page = OperatorPage.of(
                    reviews.open(
                            new Reviews.Page(reviewReason, provider, OperatorPage.mark(cursor), Reviews.LONGEST_PAGE)),
                    Reviews.LONGEST_PAGE,
                    last -> OperatorPage.cursor(new PageCursor(last.since(), last.id())));
            return new OperatorPage<>(page.items().stream().map(Target::of).toList(), page.nextCursor());
        }

        ResolutionBody about(Target target) {
            return new ResolutionBody(
                    resolution,
                    target.attempt(),
                    evidence,
                    reason,
                    target.providerRefundId(),
                    target.movedMinor(),
                    target.movedCurrency());
        }

        private void check(Target target) {
            ResolutionBody body = about(target);
            body.seenAttempt();
            body.moved();
            body.grounds();
        }
    }
}

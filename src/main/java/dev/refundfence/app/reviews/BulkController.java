package dev.refundfence.app.reviews;

import dev.refundfence.app.operator.OperatorProblem;
import dev.refundfence.app.operator.ResolutionBody;
import dev.refundfence.app.operator.ReviewService;
import dev.refundfence.core.OperationKey;
import dev.refundfence.core.Scope;
import dev.refundfence.http.ProblemException;
import dev.refundfence.http.RequestProblem;
import dev.refundfence.http.RequestReader;
import dev.refundfence.http.StrictJson;
import dev.refundfence.store.review.Reviews;
import dev.refundfence.store.review.Reviews.ProposalSummary;
import dev.refundfence.store.review.Subject;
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

    private final Reviews reviews;
    private final ReviewService service;

    BulkController(Reviews reviews, ReviewService service) {
        this.reviews = reviews;
        this.service = service.forBulk();
    }

    /**
     * Approvals list their proposals. A filter could match one that the approver has not seen.
     *
     * @param proposals From 1 to 500 proposals.
     */
    record ApprovalsBody(List<Approval> proposals) {}

    /**
     * One proposal, as the approver saw it.
     *
     * @param id The proposal's id.
     * @param effect The proposal's effect, exactly as it was shown.
     */
    record Approval(long id, String effect) {}

    /**
     * The result for one refund. {@code status} is as in {@link ReviewService.Outcome}, or {@code refused} with the
     * problem's code and detail. {@code operationKey} is null for a proposal about a payment.
     */
    record Result(
            String scope,
            @Nullable String operationKey,
            @Nullable Long id,
            String status,
            @Nullable String code,
            @Nullable String detail) {}

    /**
     * Proposes one resolution for many refunds. A refusal of one does not stop the others.
     *
     * @return 200 with {@code {items}}, each {@link Result}. The status is {@code awaiting_approval}, {@code applied},
     *     or {@code refused} with a code and a detail.
     */
    @PostMapping("/reviews/resolutions")
    String resolve(HttpServletRequest request, Principal operator) {
        BulkResolutionBody body = RequestReader.readBody(request, BulkResolutionBody.class);
        body.check(operator.getName());
        List<Result> results = new ArrayList<>();
        for (Target target : body.refunds()) {
            results.add(decide(
                    target.scope(),
                    target.operationKey(),
                    null,
                    () -> service.resolve(target.subject(), body.about(target), operator.getName())));
        }
        return OperatorJson.write(Map.of("items", results));
    }

    /**
     * Shows proposals, so that they can be approved together.
     *
     * @param ids Required. The proposals' ids, such as {@code 12,13,14}. The list of reviews has them as
     *     {@code awaiting_approval}.
     * @return 200 with {@code {items}}, each {@link ProposalSummary}.
     */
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

    /**
     * Approves many proposals. A refusal of one does not stop the others.
     *
     * @return 200 with {@code {items}}, each {@link Result}. The status is {@code applied}, or {@code refused} with a
     *     code and a detail.
     */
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
            String scope, @Nullable String key, @Nullable Long id, Supplier<ReviewService.Outcome> decision) {
        try {
            ReviewService.Outcome outcome = decision.get();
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

    /**
     * A refund, and the version of it that the operator saw.
     *
     * @param scope The caller's name.
     * @param operationKey The refund's key.
     * @param version The version that you saw.
     */
    record Target(String scope, String operationKey, String version) {

        Subject subject() {
            if (!Scope.isValid(scope) || !OperationKey.isValid(operationKey)) {
                throw StrictJson.invalid("refunds: each scope and operation_key must be as GET /reviews shows them");
            }
            return new Subject.OfRefund(ReviewController.key(scope, operationKey));
        }
    }

    /**
     * One decision about the listed refunds. There is no filter, because it could match one that the operator has not
     * seen.
     *
     * @param resolution One of {@code look_up_again}, {@code send_again} and {@code confirm_nothing_moved}.
     * @param evidence What you checked, in at most 500 characters.
     * @param reason Why, in at most 500 characters.
     * @param refunds From 1 to 500 refunds.
     */
    record BulkResolutionBody(
            @Nullable String resolution,
            @Nullable String evidence,
            @Nullable String reason,
            List<Target> refunds) {

        /** Validates the whole body, before anything is stored. */
        void check(String operator) {
            for (Target target : checked("refunds", refunds)) {
                ResolutionBody single = about(target);
                if (!single.wanted().isAllowedInBulk()) {
                    throw new ProblemException(
                            OperatorProblem.NOT_IN_BULK,
                            "resolution: " + resolution + " rests on facts of its own; decide each by itself");
                }
                single.proposal(target.subject(), operator);
            }
        }

        ResolutionBody about(Target target) {
            return ResolutionBody.plain(resolution, target.version(), evidence, reason);
        }
    }
}

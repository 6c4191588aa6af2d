package dev.refundfence.app.reviews;

import dev.refundfence.http.CallProblem;
import dev.refundfence.http.ProblemException;
import dev.refundfence.http.RequestReader;
import dev.refundfence.http.StrictJson;
import dev.refundfence.refund.OperationKey;
import dev.refundfence.refund.RefundKey;
import dev.refundfence.refund.Scope;
import dev.refundfence.store.database.PageCursor;
import dev.refundfence.store.query.RefundDetails;
import dev.refundfence.store.query.RefundQueries;
import dev.refundfence.store.review.Orphans.Orphan;
import dev.refundfence.store.review.Reviews;
import dev.refundfence.store.review.Reviews.OpenReview;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.security.Principal;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** The desk over HTTP. Who asks was settled before (see {@link OperatorApiConfiguration}); the name is the authenticated one, always. */
@RestController
@RequestMapping(path = "/operator/v1", produces = MediaType.APPLICATION_JSON_VALUE)
class ReviewController {

    private static final Logger LOG = LoggerFactory.getLogger(ReviewController.class);

    private final Reviews reviews;
    private final RefundQueries refunds;
    private final ReviewService desk;

    ReviewController(Reviews reviews, RefundQueries refunds, ReviewService desk) {
        this.reviews = reviews;
        this.refunds = refunds;
        this.desk = desk;
    }

    @GetMapping("/reviews")
    String list(
            @RequestParam @Nullable String reason,
            @RequestParam @Nullable String provider,
            @RequestParam(defaultValue = "50") String limit,
            @RequestParam @Nullable String cursor) {
        int most = OperatorPage.limit(limit);
        List<OpenReview> items = reviews.open(new Reviews.Page(reason, provider, OperatorPage.mark(cursor), most));
        return OperatorJson.write(
                OperatorPage.of(items, most, last -> OperatorPage.cursor(new PageCursor(last.since(), last.id()))));
    }

    @GetMapping("/refunds/{scope}/{operationKey}")
    String show(@PathVariable String scope, @PathVariable String operationKey) {
        RefundKey key = key(scope, operationKey);
        RefundDetails file = refunds.details(key);
        if (file == null) {
            throw new ProblemException(CallProblem.NOT_FOUND, "there is no refund " + key);
        }
        return OperatorJson.write(file);
    }

    @GetMapping("/orphans")
    String orphans(@RequestParam(defaultValue = "50") String limit, @RequestParam(defaultValue = "0") String cursor) {
        int most = OperatorPage.limit(limit);
        List<Orphan> items = reviews.orphans(OperatorPage.number("cursor", cursor), most);
        return OperatorJson.write(OperatorPage.of(items, most, last -> "" + last.id()));
    }

    /** Which orphans are explained, and by what. */
    record DismissBody(List<@Nullable Long> ids, @Nullable String reason) {}

    @PostMapping("/orphans/dismiss")
    String dismiss(HttpServletRequest request, Principal operator) {
        DismissBody body = RequestReader.readBody(request, DismissBody.class);
        List<Long> ids = body.ids().stream().filter(Objects::nonNull).toList();
        if (ids.isEmpty() || ids.size() > Reviews.LONGEST_PAGE) {
            throw StrictJson.invalid("ids must be 1 to " + Reviews.LONGEST_PAGE + " ids of orphans");
        }
        int dismissed = reviews.dismissOrphans(ids, operator.getName(), ResolutionBody.text("reason", body.reason()));
        LOG.info("{} orphans were dismissed by {}", dismissed, operator.getName());
        return OperatorJson.write(Map.of("dismissed", dismissed));
    }

    @PostMapping("/reviews/{scope}/{operationKey}/resolutions")
    ResponseEntity<String> resolve(
            @PathVariable String scope,
            @PathVariable String operationKey,
            HttpServletRequest request,
            Principal operator)
            throws IOException {
        ResolutionBody body = RequestReader.readBody(request, ResolutionBody.class);
        ReviewService.Outcome outcome = desk.resolve(key(scope, operationKey), body, operator.getName());
        LOG.info("Resolution {} about {}/{}: {}", outcome.id(), scope, operationKey, outcome.status());
        return ResponseEntity.status(HttpStatus.CREATED).body(OperatorJson.write(outcome));
    }

    /** {@code effect}: as it was shown with the proposal. */
    record ApprovalBody(String effect) {}

    @PostMapping("/resolutions/{id}/approve")
    String approve(@PathVariable String id, HttpServletRequest request, Principal operator) {
        String effect = RequestReader.readBody(request, ApprovalBody.class).effect();
        ReviewService.Outcome outcome = desk.approve(OperatorPage.number("id", id), effect, operator.getName());
        LOG.info("Resolution {}: {}", outcome.id(), outcome.status());
        return OperatorJson.write(outcome);
    }

    /** The refund of that path, stored or not; what cannot be a refund's name is not found. */
    static RefundKey key(String scope, String operationKey) {
        if (!Scope.isValid(scope) || !OperationKey.isValid(operationKey)) {
            throw new ProblemException(CallProblem.NOT_FOUND, "there is no refund of this name");
        }
        return new RefundKey(new Scope(scope), new OperationKey(operationKey));
    }
}

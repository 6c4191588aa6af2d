package dev.refundfence.app.reviews;

import dev.refundfence.app.operator.ApprovalService;
import dev.refundfence.core.RefundKey;
import dev.refundfence.http.ProblemException;
import dev.refundfence.http.RequestProblem;
import dev.refundfence.http.RequestReader;
import dev.refundfence.store.review.Approvals.Waiting;
import jakarta.servlet.http.HttpServletRequest;
import java.security.Principal;
import java.util.List;
import java.util.Map;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** The API of {@link ApprovalService}. {@link OperatorApiConfiguration} has already authenticated the operator and checked the role. */
@RestController
@RequestMapping(path = "/operator/v1", produces = MediaType.APPLICATION_JSON_VALUE)
class ApprovalsController {

    private final ApprovalService service;

    ApprovalsController(ApprovalService service) {
        this.service = service;
    }

    /** {@code dryRun} is required, so that a preview never becomes a request by a forgotten field. */
    record RefundsBody(boolean dryRun, List<ApprovalService.Line> refunds) {}

    record ApproveBody(String digest) {}

    record RejectBody(String digest, String reason) {}

    @PostMapping("/refunds")
    String request(HttpServletRequest request, Principal operator) {
        RefundsBody body = RequestReader.readBody(request, RefundsBody.class);
        return OperatorJson.write(service.request(body.refunds(), body.dryRun(), operator.getName()));
    }

    @GetMapping("/approvals")
    String list(@RequestParam(defaultValue = "50") String limit, @RequestParam(defaultValue = "0") String cursor) {
        int pageSize = OperatorPage.limit(limit);
        List<Waiting> items = service.waiting(OperatorPage.number("cursor", cursor), pageSize);
        return OperatorJson.write(OperatorPage.of(items, pageSize, last -> "" + last.id()));
    }

    @GetMapping("/approvals/{scope}/{operationKey}")
    String show(@PathVariable String scope, @PathVariable String operationKey) {
        RefundKey key = ReviewController.key(scope, operationKey);
        Waiting waiting = service.waiting(key);
        if (waiting == null) {
            throw new ProblemException(RequestProblem.NOT_FOUND, "no refund " + key + " waits for an approval");
        }
        return OperatorJson.write(waiting);
    }

    @PostMapping("/approvals/{scope}/{operationKey}/approve")
    String approve(
            @PathVariable String scope,
            @PathVariable String operationKey,
            HttpServletRequest request,
            Principal operator) {
        ApproveBody body = RequestReader.readBody(request, ApproveBody.class);
        service.approve(ReviewController.key(scope, operationKey), body.digest(), operator.getName());
        return OperatorJson.write(Map.of("status", "approved"));
    }

    @PostMapping("/approvals/{scope}/{operationKey}/reject")
    String reject(
            @PathVariable String scope,
            @PathVariable String operationKey,
            HttpServletRequest request,
            Principal operator) {
        RejectBody body = RequestReader.readBody(request, RejectBody.class);
        service.reject(ReviewController.key(scope, operationKey), body.digest(), body.reason(), operator.getName());
        return OperatorJson.write(Map.of("status", "rejected"));
    }
}

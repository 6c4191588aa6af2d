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

    /**
     * The refunds that an operator asks for.
     *
     * @param dryRun If true, nothing is stored and the reply is a preview. It is required, so that a forgotten field
     *     never turns a preview into a request.
     * @param refunds From 1 to 500 refunds.
     */
    record RefundsBody(boolean dryRun, List<ApprovalService.Line> refunds) {}

    /**
     * What the approver saw.
     *
     * @param digest The digest that was shown with the refund.
     */
    record ApproveBody(String digest) {}

    /**
     * The rejection of a refund.
     *
     * @param digest The digest that was shown with the refund.
     * @param reason Why, in at most 500 characters.
     */
    record RejectBody(String digest, String reason) {}

    /**
     * Asks for refunds in a caller's name. Each waits for another operator's approval, and a refusal of one does not
     * stop the others.
     *
     * @return 200 with {@link ApprovalService.Requested}. Each item is {@link ApprovalService.LineResult}, and its
     *     status is {@code accepted}, {@code already_accepted} or {@code refused}. A refusal has a code of the callers'
     *     API, or {@code operation_key_repeated} for a key's second line. The accepted amounts are summed by currency.
     */
    @PostMapping("/refunds")
    String request(HttpServletRequest request, Principal operator) {
        RefundsBody body = RequestReader.readBody(request, RefundsBody.class);
        return OperatorJson.write(service.request(body.refunds(), body.dryRun(), operator.getName()));
    }

    /**
     * Lists the refunds that wait for an approval, the oldest first.
     *
     * @param limit The size of the page, from 1 to 500.
     * @param cursor The {@code next_cursor} of the page before.
     * @return 200 with {@code {items, next_cursor}}. Each item is as in the next request.
     */
    @GetMapping("/approvals")
    String list(@RequestParam(defaultValue = "50") String limit, @RequestParam(defaultValue = "0") String cursor) {
        int pageSize = OperatorPage.limit(limit);
        List<Waiting> items = service.waiting(OperatorPage.number("cursor", cursor), pageSize);
        return OperatorJson.write(OperatorPage.of(items, pageSize, last -> "" + last.id()));
    }

    /**
     * Shows a refund that waits for an approval.
     *
     * @return 200 with {@link Waiting}. The payment's other refunds that are or may be paid are given as {@code {minor,
     *     newest_id, has_same_amount}}.
     */
    @GetMapping("/approvals/{scope}/{operationKey}")
    String show(@PathVariable String scope, @PathVariable String operationKey) {
        RefundKey key = ReviewController.key(scope, operationKey);
        Waiting waiting = service.waiting(key);
        if (waiting == null) {
            throw new ProblemException(RequestProblem.NOT_FOUND, "no refund " + key + " waits for an approval");
        }
        return OperatorJson.write(waiting);
    }

    /**
     * Approves a refund, so that it is sent. You cannot approve one that you asked for.
     *
     * @return 200 with {@code {"status": "approved"}}.
     */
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

    /**
     * Rejects a refund, which cancels it.
     *
     * @return 200 with {@code {"status": "rejected"}}.
     */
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

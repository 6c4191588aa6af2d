package dev.refundfence.app.reviews;

import dev.refundfence.app.operator.RefundRequestService;
import io.swagger.v3.oas.annotations.parameters.RequestBody;
import java.security.Principal;
import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** The API of {@link RefundRequestService}. {@link OperatorApiConfiguration} has authenticated the operator and checked the role. */
@RestController
@RequestMapping(path = "/operator/v1", produces = MediaType.APPLICATION_JSON_VALUE)
class RefundRequestsController {

    private final RefundRequestService service;

    RefundRequestsController(RefundRequestService service) {
        this.service = service;
    }

    /**
     * The refund that an operator asks for.
     *
     * @param dryRun If true, nothing is stored and the reply is a preview. It is required, so that a forgotten field
     *     never turns a preview into a request.
     * @param caller The caller that owns the payment.
     * @param operationKey The refund's idempotency key. It is in the same namespace as the keys that the caller itself uses.
     * @param paymentId The caller's id of the payment.
     * @param amountMinor The amount to refund.
     * @param currency The payment's currency.
     * @param reason Optional. A text for the approver.
     */
    record OperatorRefundBody(
            boolean dryRun,
            String caller,
            String operationKey,
            String paymentId,
            long amountMinor,
            String currency,
            @Nullable String reason) {}

    /** Asks for a refund in a caller's name. It is sent only after another operator has approved it. For many refunds, upload a batch. */
    @PostMapping("/refunds")
    RefundRequestService.RequestResult requestRefund(
            @RequestBody(required = true) OperatorRefundBody body, Principal operator) {
        var line = new RefundRequestService.OperatorRefund(
                body.caller(),
                body.operationKey(),
                body.paymentId(),
                body.amountMinor(),
                body.currency(),
                body.reason());
        return service.request(line, body.dryRun(), operator.getName());
    }
}

package dev.refundfence.app.operator.api;

import dev.refundfence.app.operator.CallerScoped;
import dev.refundfence.app.operator.RefundRequestService;
import dev.refundfence.http.OmittedButNeverNull;
import dev.refundfence.http.StrictJson;
import java.security.Principal;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** The API of {@link RefundRequestService}. */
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
     * @param dryRun If true, nothing is stored and the response is a preview. It is required, so that a forgotten field
     *     never turns a preview into a request.
     * @param caller The caller that owns the payment.
     * @param operationKey The refund's idempotency key. It is in the same namespace as the keys that the caller itself uses.
     * @param paymentId The caller's id of the payment.
     * @param amountMinor The amount to refund. It is required, unless {@code all} is true.
     * @param all Set it, instead of {@code amount_minor}, to refund all that is left of the payment. A dry run does not ask the provider.
     * @param seenRefundableMinor Optional. The refundable balance that you have seen. If it is another, the request is rejected.
     *     Without it, a refund always waits for an approval if money has left its payment or is reserved.
     * @param currency The payment's currency.
     * @param reason Optional. A text for the approver.
     * @param providerFields Optional. Fields for the payment's provider, such as Stripe's {@code reverse_transfer}.
     */
    record OperatorRefundBody(
            boolean dryRun,
            String caller,
            String operationKey,
            String paymentId,
            @Nullable Long amountMinor,
            @Nullable Boolean all,
            @OmittedButNeverNull @Nullable Long seenRefundableMinor,
            String currency,
            @Nullable String reason,
            @Nullable Map<String, Object> providerFields) {}

    /**
     * Asks for a refund in a caller's name. It is sent only after another operator has approved it, unless it is within the limits for
     * acting alone. For many refunds, upload a batch at the desk.
     */
    @PostMapping("/refunds")
    @PreAuthorize("hasRole('REVIEWER')")
    @CallerScoped
    RefundRequestService.RequestResult requestRefund(@RequestBody OperatorRefundBody body, Principal operator) {
        boolean all = Boolean.TRUE.equals(body.all());
        if (body.amountMinor() == null && !all) {
            throw StrictJson.invalid("amount_minor is missing: give the amount, or set all to true");
        }
        var line = new RefundRequestService.OperatorRefund(
                body.caller(),
                body.operationKey(),
                body.paymentId(),
                Objects.requireNonNullElse(body.amountMinor(), 0L),
                body.currency(),
                body.reason(),
                all,
                body.seenRefundableMinor(),
                body.providerFields());
        return service.request(line, body.dryRun(), operator.getName());
    }
}

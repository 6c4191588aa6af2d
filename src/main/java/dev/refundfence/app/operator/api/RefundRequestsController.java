package dev.refundfence.app.operator.api;

import dev.refundfence.app.operator.CallerScoped;
import dev.refundfence.app.operator.RefundRequestService;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.intake.RequestSource;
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
     * An operator's refund request.
     *
     * @param dryRun If true, nothing is stored and the response is a preview. This field is required, so that omitting it by mistake cannot
     *     create a refund.
     * @param caller The caller that owns the payment.
     * @param operationKey The refund's idempotency key. It shares a namespace with the caller's own keys.
     * @param paymentId The caller's ID for the payment.
     * @param amountMinor The amount to refund. Required unless {@code all} is true.
     * @param all Set to true, instead of providing {@code amount_minor}, to refund the entire refundable balance. A dry run does not check
     *     the balance with the provider.
     * @param seenRefundableMinor Optional. The refundable balance that you last saw. If the current balance differs, the request is
     *     rejected. If you omit this field and part of the payment is already refunded or reserved, the refund always needs approval.
     * @param currency The payment's currency.
     * @param reason Optional. A note for the approver.
     * @param providerFields Optional. Provider-specific fields, such as Stripe's {@code reverse_transfer}.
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
     * Requests a refund on behalf of a caller. The refund is sent only after another operator approves it, unless it is within the limits
     * that need no second approval. To request many refunds, upload a batch in the desk.
     */
    @PostMapping("/refunds")
    @PreAuthorize("hasRole('REVIEWER')")
    @CallerScoped
    RefundRequestService.RequestResult requestRefund(
            Scope scope, @RequestBody OperatorRefundBody body, Principal operator) {
        boolean all = Boolean.TRUE.equals(body.all());
        if (body.amountMinor() == null && !all) {
            throw StrictJson.invalid("amount_minor is missing: provide the amount, or set all to true");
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
        var source = RequestSource.operator(operator.getName());
        return body.dryRun() ? service.preview(scope, line, source) : service.request(scope, line, source);
    }
}

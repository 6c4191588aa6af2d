package dev.refundfence.app.operator;

import dev.refundfence.engine.db.VisibleCallers;
import dev.refundfence.engine.intake.RefundRequests;
import dev.refundfence.refund.AcceptAnswer;
import dev.refundfence.refund.ValidRefundRequest;
import dev.refundfence.workflow.contract.RefundRequest;
import dev.refundfence.workflow.contract.RefundRequestValidator;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Lets operators request single refunds (docs/how-to/reviews.md). The controller checks the role {@code reviewer}.
 * Requests are idempotent. Thread-safe.
 */
@Component
public final class RefundRequestService {
    private final RefundRequests requests;

    RefundRequestService(RefundRequests requests) {
        this.requests = requests;
    }

    /**
     * One refund that an operator requests in the name of a calling service. The approving operator reads its {@code reason}.
     * {@link RefundRequest} explains the other fields.
     */
    public record OperatorRefund(
            String caller,
            String operationKey,
            String paymentId,
            long amountMinor,
            String currency,
            @Nullable String reason,
            boolean all,
            @Nullable Long seenRefundableMinor,
            @Nullable Map<String, Object> providerFields) {

        /** Without provider fields. */
        public OperatorRefund(
                String caller,
                String operationKey,
                String paymentId,
                long amountMinor,
                String currency,
                @Nullable String reason,
                boolean all,
                @Nullable Long seenRefundableMinor) {
            this(caller, operationKey, paymentId, amountMinor, currency, reason, all, seenRefundableMinor, null);
        }
    }

    /** {@code status}: {@code accepted}, {@code already_accepted}, or {@code refused} with a code and its detail. */
    public record RequestResult(
            String caller,
            String operationKey,
            String status,
            @Nullable String code,
            @Nullable String detail) {}

    /** Requests the refund, which then waits for another operator's approval. A dry run stores nothing. */
    public RequestResult request(OperatorRefund refund, boolean dryRun, String operator) {
        if (!VisibleCallers.isVisible(refund.caller())) {
            throw CallerAccessInterceptor.accessDenied();
        }
        var refundRequest = new RefundRequest(
                refund.caller(),
                refund.operationKey(),
                refund.paymentId(),
                refund.amountMinor(),
                refund.currency(),
                refund.reason(),
                null,
                false,
                null,
                null,
                null,
                refund.all(),
                refund.seenRefundableMinor(),
                refund.providerFields());
        return switch (RefundRequestValidator.parse(refundRequest)) {
            case RefundRequestValidator.Refused wrong ->
                refused(refund, wrong.code().word(), wrong.message());
            case RefundRequestValidator.Parsed(ValidRefundRequest request) ->
                toRequestResult(
                        refund,
                        dryRun ? requests.intake().preview(request, operator) : requests.accept(request, operator));
        };
    }

    private static RequestResult toRequestResult(OperatorRefund refund, AcceptAnswer answer) {
        return switch (answer) {
            case AcceptAnswer.Accepted now ->
                new RequestResult(refund.caller(), refund.operationKey(), "accepted", null, null);
            case AcceptAnswer.AlreadyAccepted before ->
                new RequestResult(refund.caller(), refund.operationKey(), "already_accepted", null, null);
            case AcceptAnswer.Refused refusal -> refused(refund, refusal.code().word(), refusal.message());
            case AcceptAnswer.Conflict conflict ->
                refused(
                        refund,
                        "operation_key_conflict",
                        "operation_key was used for another refund; a new one needs its own");
        };
    }

    private static RequestResult refused(OperatorRefund refund, String code, String detail) {
        return new RequestResult(refund.caller(), refund.operationKey(), "refused", code, detail);
    }
}

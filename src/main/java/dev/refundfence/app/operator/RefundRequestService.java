package dev.refundfence.app.operator;

import com.fasterxml.jackson.annotation.JsonValue;
import dev.refundfence.core.LowerCaseEnum;
import dev.refundfence.engine.Refunds;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.intake.RequestSource;
import dev.refundfence.engine.review.Reviews;
import dev.refundfence.refund.IntakeResult;
import dev.refundfence.refund.RefundStatus;
import dev.refundfence.refund.ValidRefundRequest;
import dev.refundfence.workflow.contract.RefundRequest;
import dev.refundfence.workflow.contract.RefundRequestValidator;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Lets operators request single refunds (docs/how-to/reviews.md). The controller checks the role {@code reviewer}.
 * Requests are idempotent. Thread-safe.
 */
@Component
public final class RefundRequestService {
    private static final String KEY_CONFLICT = "operation_key_conflict";

    private final Refunds refunds;

    RefundRequestService(Refunds refunds) {
        this.refunds = refunds;
    }

    /**
     * One refund that an operator requests on behalf of a caller. The approving operator reads its {@code reason}.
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
            @Nullable Map<String, Object> providerFields) {}

    /**
     * The result of an operator's refund request.
     *
     * @param status {@code accepted}, {@code already_accepted} or {@code rejected}. A rejected request also has {@code code} and
     *     {@code detail}.
     * @param awaitsApproval Whether the refund is waiting for another operator's approval. False if it does not need a second approval.
     * @param refundableMinor The payment's refundable balance. Present only with the code {@code exceeds_refundable}.
     */
    public record RequestResult(
            String caller,
            String operationKey,
            Status status,
            boolean awaitsApproval,
            @Nullable String code,
            @Nullable String detail,
            @Nullable Long refundableMinor) {

        /** Whether the key was used before, for this request or for another. */
        public boolean wasSentBefore() {
            return status == Status.ALREADY_ACCEPTED || KEY_CONFLICT.equals(code);
        }
    }

    public enum Status implements LowerCaseEnum {
        ACCEPTED,
        ALREADY_ACCEPTED,
        REJECTED;

        @JsonValue
        @Override
        public String word() {
            return LowerCaseEnum.super.word();
        }
    }

    /** Requests the refund. It waits for a second approval, unless the approval limits exempt it. */
    public RequestResult request(Scope scope, OperatorRefund refund, RequestSource.Operator operator) {
        return validateAndRun(scope, refund, request -> refunds.request(request, operator));
    }

    /** A dry run of {@link #request}, which stores nothing. */
    public RequestResult preview(Scope scope, OperatorRefund refund, RequestSource.Operator operator) {
        return validateAndRun(scope, refund, request -> refunds.preview(request, operator));
    }

    private static RequestResult validateAndRun(
            Scope scope, OperatorRefund refund, Function<ValidRefundRequest, IntakeResult> action) {
        if (!scope.includes(refund.caller())) {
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
                refund.all(),
                refund.seenRefundableMinor(),
                refund.providerFields());
        return switch (RefundRequestValidator.parse(refundRequest)) {
            case RefundRequestValidator.Rejected wrong ->
                rejected(refund, wrong.code().word(), wrong.message(), null);
            case RefundRequestValidator.Parsed(ValidRefundRequest request) ->
                toRequestResult(refund, action.apply(request));
        };
    }

    private static RequestResult toRequestResult(OperatorRefund refund, IntakeResult answer) {
        return switch (answer) {
            case IntakeResult.Accepted now -> accepted(refund, Status.ACCEPTED, now.refund());
            case IntakeResult.AlreadyAccepted before -> accepted(refund, Status.ALREADY_ACCEPTED, before.refund());
            case IntakeResult.Rejected rejection ->
                rejected(refund, rejection.code().word(), rejection.message(), rejection.refundableMinor());
            case IntakeResult.Conflict conflict -> rejected(refund, KEY_CONFLICT, conflict.message(), null);
        };
    }

    private static RequestResult accepted(OperatorRefund refund, Status status, RefundStatus stored) {
        boolean awaitsApproval = Reviews.HELD_APPROVAL.equals(stored.waitsFor());
        return new RequestResult(refund.caller(), refund.operationKey(), status, awaitsApproval, null, null, null);
    }

    private static RequestResult rejected(
            OperatorRefund refund, String code, String detail, @Nullable Long refundableMinor) {
        return new RequestResult(
                refund.caller(), refund.operationKey(), Status.REJECTED, false, code, detail, refundableMinor);
    }
}

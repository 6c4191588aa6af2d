package dev.refundfence.app.operator;

import dev.refundfence.activity.RefundRequests;
import dev.refundfence.refund.AcceptAnswer;
import dev.refundfence.refund.RefundRequest;
import dev.refundfence.store.database.VisibleCallers;
import dev.refundfence.workflow.contract.RefundOrder;
import dev.refundfence.workflow.contract.RefundOrders;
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

    /** One refund that an operator requests on behalf of a caller. The approver reads its {@code reason}. */
    public record OperatorRefund(
            String scope,
            String operationKey,
            String paymentId,
            long amountMinor,
            String currency,
            @Nullable String reason) {}

    /** {@code status}: {@code accepted}, {@code already_accepted}, or {@code refused} with a code and its detail. */
    public record RequestResult(
            String scope,
            String operationKey,
            String status,
            @Nullable String code,
            @Nullable String detail) {}

    /** Requests the refund, which then waits for another operator's approval. A dry run stores nothing. */
    public RequestResult request(OperatorRefund line, boolean dryRun, String operator) {
        if (!VisibleCallers.isVisible(line.scope())) {
            throw CallerAccessInterceptor.refusal();
        }
        var order = new RefundOrder(
                line.scope(),
                line.operationKey(),
                line.paymentId(),
                line.amountMinor(),
                line.currency(),
                line.reason(),
                null);
        return switch (RefundOrders.parse(order)) {
            case RefundOrders.Refused wrong -> refused(line, wrong.code().word(), wrong.message());
            case RefundOrders.Parsed(RefundRequest request) ->
                result(
                        line,
                        dryRun ? requests.intake().preview(request, operator) : requests.accept(request, operator));
        };
    }

    private static RequestResult result(OperatorRefund line, AcceptAnswer answer) {
        return switch (answer) {
            case AcceptAnswer.Accepted now -> new RequestResult(line.scope(), line.operationKey(), "accepted", null, null);
            case AcceptAnswer.AlreadyAccepted before ->
                new RequestResult(line.scope(), line.operationKey(), "already_accepted", null, null);
            case AcceptAnswer.Refused refusal -> refused(line, refusal.code().word(), refusal.message());
            case AcceptAnswer.Conflict conflict ->
                refused(
                        line,
                        "operation_key_conflict",
                        "operation_key was used for another refund; a new one needs its own");
        };
    }

    private static RequestResult refused(OperatorRefund line, String code, String detail) {
        return new RequestResult(line.scope(), line.operationKey(), "refused", code, detail);
    }
}

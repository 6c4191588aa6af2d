package dev.refundfence.app.orders;

import dev.refundfence.core.OperationKey;
import dev.refundfence.core.RefundKey;
import dev.refundfence.core.Scope;
import dev.refundfence.refund.AcceptAnswer;
import dev.refundfence.refund.RefundRequest;
import dev.refundfence.refund.RefundState;
import dev.refundfence.refund.RefundStatus;
import dev.refundfence.store.query.RefundDetails;
import dev.refundfence.store.query.RefundQueries;
import dev.refundfence.workflow.contract.WorkflowIds;
import java.time.Instant;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A refund as its caller sees it. Null fields are omitted. {@code movedMinor} is the amount that actually moved, once
 * it is booked.
 */
record RefundAnswer(
        String operationKey,
        String scope,
        String paymentId,
        String provider,
        long amountMinor,
        @Nullable Long movedMinor,
        @Nullable String movedCurrency,
        String currency,
        @Nullable String reason,
        @Nullable Map<String, String> metadata,
        String state,
        @Nullable String nextAction,
        long attempt,
        @Nullable String pendingReason,
        @Nullable String reviewReason,
        @Nullable String failureCode,
        String providerKey,
        @Nullable String providerRefundId,
        @Nullable String bankReference,
        @Nullable Instant firstSentAt,
        @Nullable Instant nextRunAt,
        Instant createdAt,
        Instant updatedAt,
        @Nullable Instant closedAt,
        boolean replayed,
        String workflowId) {

    /** {@code replayed}: whether the request repeats one that was already accepted. */
    static RefundAnswer of(RefundQueries.Ordered ordered, boolean replayed) {
        RefundDetails.Refund refund = ordered.refund();
        boolean closed = RefundState.of(refund.state()).isClosed();
        return new RefundAnswer(
                refund.operationKey(),
                refund.scope(),
                refund.paymentId(),
                refund.provider(),
                refund.amountMinor(),
                refund.movedMinor(),
                refund.movedCurrency(),
                refund.currency(),
                ordered.extras().reason(),
                labels(ordered.extras()),
                refund.state(),
                closed ? null : refund.nextAction(),
                refund.attempt(),
                refund.pendingReason(),
                refund.reviewReason(),
                refund.failureCode(),
                refund.providerKey(),
                refund.providerRefundId(),
                refund.bankReference(),
                refund.firstSentAt(),
                closed ? null : refund.nextRunAt(),
                refund.createdAt(),
                refund.updatedAt(),
                refund.closedAt(),
                replayed,
                WorkflowIds.of(new RefundKey(new Scope(refund.scope()), new OperationKey(refund.operationKey()))));
    }

    /** Builds the response from the values that were just stored, without reading the row. */
    static RefundAnswer accepted(RefundRequest request, AcceptAnswer.Accepted accepted) {
        RefundKey key = request.key();
        RefundStatus refund = accepted.refund();
        return new RefundAnswer(
                key.operationKey().value(),
                key.scope().value(),
                refund.paymentId(),
                refund.provider(),
                refund.amount().minor(),
                null,
                null,
                refund.amount().currency(),
                request.extras().reason(),
                labels(request.extras()),
                refund.state().word(),
                refund.nextAction().word(),
                0,
                refund.reason(),
                null,
                null,
                accepted.providerKey(),
                null,
                null,
                null,
                refund.dueIn() == null ? null : accepted.at(),
                accepted.at(),
                accepted.at(),
                null,
                false,
                WorkflowIds.of(key));
    }

    private static @Nullable Map<String, String> labels(RefundRequest.Extras extras) {
        return extras.metadata().isEmpty() ? null : extras.metadata();
    }
}

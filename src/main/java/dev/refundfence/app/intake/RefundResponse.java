package dev.refundfence.app.intake;

import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.report.QueuePositions;
import dev.refundfence.engine.report.RefundDetails;
import dev.refundfence.engine.report.RefundQueries;
import dev.refundfence.refund.IntakeResult;
import dev.refundfence.refund.RefundState;
import dev.refundfence.refund.RefundStatus;
import dev.refundfence.refund.ValidPaymentRequest;
import dev.refundfence.refund.ValidRefundRequest;
import dev.refundfence.workflow.contract.WorkflowIds;
import java.time.Instant;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A refund as its caller sees it.
 *
 * @param operationKey The idempotency key of its request.
 * @param caller The caller's name.
 * @param paymentId The id under which its payment was first stored. It never changes.
 * @param secondPaymentId Your own id of its payment, if you registered that after the payment was stored under the provider's id or a
 *     file's. Otherwise it is absent.
 * @param provider The provider's name.
 * @param amountMinor The amount that was asked for.
 * @param movedMinor The amount that was paid. It differs from the requested one if the provider refunded another amount
 *     and an operator confirmed that.
 * @param movedCurrency The currency that was paid, if it is not the requested one.
 * @param currency The currency that was asked for.
 * @param reason The caller's reason for the refund, from the first request with this key.
 * @param metadata The caller's labels, from the first request with this key. Like the reason, they are absent once they have expired or
 *     were erased.
 * @param providerFields The fields for its provider, as they were requested. They are absent once they have expired or were erased.
 * @param withoutReversal True if operators have decided that it takes nothing back from the seller and gives no fee back, whatever its
 *     provider fields or the settings say. You then bear the refund. Otherwise it is absent.
 * @param bulk Whether the first request marked it as one of many that can wait, so that other refunds may overtake it.
 * @param batchId The batch (uploaded file) that it came from, if any.
 * @param state Where it stands (see docs/reference/state-machine.md).
 * @param nextAction What an open refund does next: {@code send} it to the provider, or {@code reconcile}: ask the provider what became of
 *     the send.
 * @param attempt How often a worker has claimed it, to send it or to ask the provider about it; 0 before the first claim.
 * @param pendingReason Why it waits.
 * @param reviewReason Why it went to manual review, in which an operator decides.
 * @param failureCode Why this request paid nothing. In the state {@code paid_another_way}, it says how the customer got the money:
 *     {@code already_paid}, {@code manual_payout} or {@code dispute_lost}.
 * @param refundableMinor What was left of the payment when this request was rejected with {@code exceeds_refundable}. Otherwise it is
 *     absent. The payment shows what is left now.
 * @param providerKey The idempotency key that we give the provider. It changes if a rejected refund is sent again and the provider would
 *     answer the old key by replaying the rejection.
 * @param providerRefundId The provider's id of the refund.
 * @param bankReference The bank's reference, for cards the ARN, once the provider has reported it.
 * @param firstSentAt When its first send began.
 * @param nextRunAt When an open refund's next action is due.
 * @param queuePosition Its place among your refunds that wait to be sent to this provider, with bulk and other refunds counted apart; 1 is
 *     next. Counting stops at 10,000. Only the GET of one refund has it.
 * @param expectedSendAt An estimate of when a queued refund is sent, from its place and the provider's rate limit.
 *     Other queues or a slow provider make the send later. It is missing while sends are paused.
 * @param createdAt When it was accepted.
 * @param updatedAt When it last changed.
 * @param closedAt When it ended.
 * @param replayed Whether this request repeated one that was already accepted.
 * @param workflowId The id of its workflow in Temporal. It is absent until the first attempt, because a queued refund may have no
 *     workflow. Temporal deletes a closed workflow when the namespace's retention has passed.
 */
record RefundResponse(
        String operationKey,
        String caller,
        String paymentId,
        @Nullable String secondPaymentId,
        String provider,
        long amountMinor,
        @Nullable Long movedMinor,
        @Nullable String movedCurrency,
        String currency,
        @Nullable String reason,
        @Nullable Map<String, String> metadata,
        @Nullable Map<String, Object> providerFields,
        @Nullable Boolean withoutReversal,
        boolean bulk,
        @Nullable Long batchId,
        String state,
        @Nullable String nextAction,
        long attempt,
        @Nullable String pendingReason,
        @Nullable String reviewReason,
        @Nullable String failureCode,
        @Nullable Long refundableMinor,
        String providerKey,
        @Nullable String providerRefundId,
        @Nullable String bankReference,
        @Nullable Instant firstSentAt,
        @Nullable Instant nextRunAt,
        @Nullable Long queuePosition,
        @Nullable Instant expectedSendAt,
        Instant createdAt,
        Instant updatedAt,
        @Nullable Instant closedAt,
        boolean replayed,
        @Nullable String workflowId) {

    static RefundResponse of(RefundQueries.RefundWithExtras stored, boolean replayed) {
        return of(stored, replayed, null);
    }

    /** Builds the response with the queue position. {@code place} is null unless the refund waits in the queue for sending. */
    static RefundResponse of(
            RefundQueries.RefundWithExtras stored, boolean replayed, QueuePositions.@Nullable QueuePosition place) {
        RefundDetails.Refund refund = stored.refund();
        boolean closed = RefundState.of(refund.state()).isClosed();
        return new RefundResponse(
                refund.operationKey(),
                refund.caller(),
                refund.paymentId(),
                stored.secondPaymentId(),
                refund.provider(),
                refund.amountMinor(),
                refund.movedMinor(),
                refund.movedCurrency(),
                refund.currency(),
                stored.extras().reason(),
                metadataOrNull(stored.extras()),
                providerFieldsOrNull(stored.extras()),
                refund.withoutReversal() ? true : null,
                stored.extras().bulk(),
                refund.batchId(),
                refund.state(),
                closed ? null : refund.nextAction(),
                refund.attempt(),
                refund.pendingReason(),
                refund.reviewReason(),
                refund.failureCode(),
                refund.refundableMinor(),
                refund.providerKey(),
                refund.providerRefundId(),
                refund.bankReference(),
                refund.firstSentAt(),
                closed ? null : refund.nextRunAt(),
                place == null ? null : place.position(),
                place == null ? null : place.expectedSendAt(),
                refund.createdAt(),
                refund.updatedAt(),
                refund.closedAt(),
                replayed,
                refund.attempt() > 0 ? WorkflowIds.forRefund(refund.key()) : null);
    }

    /** Builds the response from the values that were just stored, without reading the row. */
    static RefundResponse ofNewlyAccepted(ValidRefundRequest request, IntakeResult.Accepted accepted) {
        RefundKey key = request.key();
        RefundStatus refund = accepted.refund();
        ValidPaymentRequest carried = request.payment();
        boolean namesStoredOrProvidersId = request.paymentId().equals(refund.paymentId())
                || (carried != null
                        && request.paymentId().equals(carried.providerRef().providerPaymentId()));
        return new RefundResponse(
                key.operationKey().value(),
                key.caller().value(),
                refund.paymentId(),
                namesStoredOrProvidersId ? null : request.paymentId(),
                refund.provider(),
                refund.amount().minor(),
                null,
                null,
                refund.amount().currency(),
                request.extras().reason(),
                metadataOrNull(request.extras()),
                providerFieldsOrNull(request.extras()),
                null,
                request.extras().bulk(),
                null,
                refund.state().word(),
                refund.nextAction().word(),
                0,
                refund.reason(),
                null,
                null,
                null,
                accepted.providerKey(),
                null,
                null,
                null,
                refund.dueIn() == null ? null : accepted.at(),
                null,
                null,
                accepted.at(),
                accepted.at(),
                null,
                false,
                null);
    }

    private static @Nullable Map<String, String> metadataOrNull(ValidRefundRequest.Extras extras) {
        return extras.metadata().isEmpty() ? null : extras.metadata();
    }

    private static @Nullable Map<String, Object> providerFieldsOrNull(ValidRefundRequest.Extras extras) {
        return extras.providerFields().isEmpty() ? null : extras.providerFields();
    }
}

package dev.refundfence.app.intake;

import dev.refundfence.core.LowerCaseEnum;
import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.report.QueuePositions;
import dev.refundfence.engine.report.RefundDetails;
import dev.refundfence.engine.report.RefundQueries;
import dev.refundfence.refund.IntakeResult;
import dev.refundfence.refund.RefundStatus;
import dev.refundfence.refund.ValidPaymentRequest;
import dev.refundfence.refund.ValidRefundRequest;
import dev.refundfence.workflow.contract.WorkflowIds;
import java.time.Instant;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A refund.
 *
 * @param operationKey The idempotency key of the refund request.
 * @param caller The caller's name.
 * @param paymentId The ID under which the payment was first stored. It never changes.
 * @param secondPaymentId Your own ID for the payment. Present only if the payment was first stored under another ID, such as the
 *     provider's.
 * @param provider The provider's name.
 * @param amountMinor The requested amount.
 * @param movedMinor The amount that was refunded. It differs from the requested amount if the provider refunded a different amount and an
 *     operator confirmed it.
 * @param movedCurrency The currency that was refunded, if different from the requested currency.
 * @param currency The requested currency.
 * @param reason Your reason for the refund, from the first request with this key.
 * @param metadata Your key-value pairs, from the first request with this key. The metadata and the reason are absent after they expire or
 *     are erased.
 * @param providerFields The provider-specific fields from the request. Absent after they expire or are erased.
 * @param withoutReversal True if operators decided to refund without reversing the seller's transfer or refunding fees, regardless of the
 *     provider fields and settings. You then pay for the refund yourself. Otherwise absent.
 * @param bulk Whether the refund was requested with low priority, so that other refunds may be sent first.
 * @param batchId The batch (uploaded file) that created the refund, if any.
 * @param state The refund's state (see docs/reference/state-machine.md).
 * @param nextAction The next step for an open refund: {@code send} (submit it to the provider) or {@code reconcile} (check its status with
 *     the provider).
 * @param attempt How many times a worker has claimed the refund to send it or check its status. Starts at 0.
 * @param pendingReason Why the refund is waiting.
 * @param reviewReason Why the refund needs manual review by an operator.
 * @param failureCode Why this request paid nothing. In the {@code paid_another_way} state, it shows how the customer received the money:
 *     {@code already_paid}, {@code manual_payout} or {@code dispute_lost}.
 * @param refundableMinor The payment's refundable balance when this request was rejected with {@code exceeds_refundable}. Otherwise absent.
 *     Retrieve the payment for the current balance.
 * @param providerKey The idempotency key that we send to the provider. It changes if a declined refund is sent again to a provider that
 *     would replay the decline for the old key.
 * @param providerRefundId The provider's ID for the refund.
 * @param bankReference The bank's reference, once the provider reports it. For cards, this is the acquirer reference number (ARN).
 * @param firstSentAt When the refund was first sent to the provider.
 * @param nextRunAt When an open refund's next action is due.
 * @param queuePosition The refund's position among your refunds that are queued for this provider, where 1 is next. Bulk refunds are
 *     counted separately, and counting stops at 10,000. Returned only when you retrieve a single refund.
 * @param expectedSendAt The estimated time when a queued refund will be sent, based on its position and the provider's rate limit. Other
 *     queues or a slow provider can delay it. Absent while sending is paused.
 * @param createdAt When the refund was accepted.
 * @param updatedAt When the refund last changed.
 * @param closedAt When the refund reached a final state.
 * @param replayed Whether this request was a retry of a request that was already accepted.
 * @param workflowId The refund's workflow ID in Temporal. Absent until the first attempt, because a queued refund may not have a workflow
 *     yet. Temporal deletes a closed workflow after the namespace's retention period.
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
        boolean closed = refund.state().isClosed();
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
                refund.state().word(),
                closed ? null : refund.nextAction().word(),
                refund.attempt(),
                refund.pendingReason(),
                LowerCaseEnum.wordOrNull(refund.reviewReason()),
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
        boolean usesStoredOrProviderId = request.paymentId().equals(refund.paymentId())
                || (carried != null
                        && request.paymentId().equals(carried.providerRef().providerPaymentId()));
        return new RefundResponse(
                key.operationKey().value(),
                key.caller().value(),
                refund.paymentId(),
                usesStoredOrProviderId ? null : request.paymentId(),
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

package dev.refundfence.workflow.contract;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/**
 * The final outcome of a refund (docs/how-to/start-a-workflow.md). If the request was not stored, the workflow fails instead of returning a
 * result.
 *
 * @param state {@code succeeded}, {@code failed}, {@code returned}, {@code cancelled} or {@code paid_another_way}. After
 *     {@code paid_another_way}, do not request the refund again
 * @param message the outcome in English. After a rejection, it says which field is wrong and how to fix it
 * @param paymentId the ID under which the payment is stored
 * @param amountMinor the requested amount, in minor units of {@code currency}
 * @param movedMinor the amount that the customer received, in minor units; null unless the refund succeeded
 * @param movedCurrency the currency of {@code movedMinor}; null unless it differs from {@code currency}
 * @param providerRefundId the provider's refund ID; null if unknown
 * @param code our code or the provider's code for why the refund did not succeed; null if it succeeded or no reason was recorded. For
 *     {@code paid_another_way}, the code is {@code already_paid}, {@code manual_payout} or {@code dispute_lost}
 * @param refundableMinor the payment's refundable balance in minor units; null unless this run's request was rejected as
 *     {@code exceeds_refundable}
 * @param deskUrl the URL of the refund's page in the desk, for operators
 */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
public record RefundResult(
        String state,
        String message,
        String operationKey,
        String paymentId,
        long amountMinor,
        String currency,
        @Nullable Long movedMinor,
        @Nullable String movedCurrency,
        @Nullable String providerRefundId,
        @Nullable String code,
        @Nullable Long refundableMinor,
        @Nullable String deskUrl) {}

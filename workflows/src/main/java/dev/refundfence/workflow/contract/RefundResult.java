package dev.refundfence.workflow.contract;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/**
 * How a refund has ended (docs/how-to/start-a-workflow.md). A run whose request was not stored has no result, and fails.
 *
 * @param state {@code succeeded}, {@code failed}, {@code returned}, {@code cancelled} or {@code paid_another_way}. After the last one,
 *     do not request the money again
 * @param message the outcome in English; after a rejection, the field and the fix
 * @param paymentId the id under which the payment is stored
 * @param amountMinor the requested amount, in minor units of {@code currency}
 * @param movedMinor what the customer got, in minor units; null unless the refund has succeeded
 * @param movedCurrency the currency of {@code movedMinor}; null unless it differs from {@code currency}
 * @param providerRefundId the provider's id; null if none is known
 * @param code why it did not succeed, as our code or the provider's; null if it succeeded, or if no reason is recorded. For
 *     {@code paid_another_way} it is {@code already_paid}, {@code manual_payout} or {@code dispute_lost}
 * @param refundableMinor what was left of the payment, in minor units, if this run's request was rejected as {@code exceeds_refundable}; otherwise null
 * @param deskUrl the refund's page at the desk, for operators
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

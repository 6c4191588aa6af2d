package dev.refundfence.workflow.contract;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The input of {@link RefundWorkflow}, not yet validated (docs/reference/workflow.md). Create it with {@link #of}. Everything but
 * {@code encryptedText} is readable in Temporal's UI, so put no personal data into it, or let {@link RequestSigner#sign} encrypt that.
 *
 * @param caller the caller's name in Refund Fence's settings; {@code a-z 0-9 -}, at most 64 characters
 * @param operationKey the idempotency key, created when the refund was decided and stored before the first request
 * @param paymentId the caller's own id of the payment
 * @param amountMinor integer minor units, more than zero; null with {@code all}
 * @param currency upper-case ISO 4217 code, the payment's
 * @param reason the caller's free text; null if none
 * @param metadata the caller's labels; null means none
 * @param bulk true if the refund is one of many that can wait, so that single refunds overtake it; null means false
 * @param payment the payment, to be registered first; null if it is registered already
 * @param all true to request all that is left of the payment; null means false
 * @param seenRefundableMinor the refundable balance that a person saw, in minor units. A new key with another balance is rejected. Null for
 *     no such condition
 * @param providerFields fields for the payment's provider, by the provider's own names; null means none
 * @param note only for readers of Temporal's UI, and not stored; null if none
 * @param signature set by {@link RequestSigner#sign}, and never the secret itself; null if unsigned
 * @param encryptedText reason, metadata and provider fields, as {@link RequestSigner#sign} has encrypted them; null if there are none
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record RefundRequest(
        String caller,
        String operationKey,
        String paymentId,
        @Nullable Long amountMinor,
        String currency,
        @Nullable String reason,
        @Nullable Map<String, String> metadata,
        @Nullable Boolean bulk,
        @Nullable PaymentRequest payment,
        @Nullable Boolean all,
        @Nullable Long seenRefundableMinor,
        @Nullable Map<String, Object> providerFields,
        @Nullable String note,
        @Nullable String signature,
        @Nullable String encryptedText) {

    /** Creates an unsigned request with any of the optional fields. */
    public RefundRequest(
            String caller,
            String operationKey,
            String paymentId,
            @Nullable Long amountMinor,
            String currency,
            @Nullable String reason,
            @Nullable Map<String, String> metadata,
            @Nullable Boolean bulk,
            @Nullable PaymentRequest payment,
            @Nullable Boolean all,
            @Nullable Long seenRefundableMinor,
            @Nullable Map<String, Object> providerFields) {
        this(
                caller,
                operationKey,
                paymentId,
                amountMinor,
                currency,
                reason,
                metadata,
                bulk,
                payment,
                all,
                seenRefundableMinor,
                providerFields,
                null,
                null,
                null);
    }

    /** Creates an unsigned request for a registered payment. {@code amountMinor} is 3000 for 30.00 EUR. */
    public static RefundRequest of(
            String caller, String operationKey, String paymentId, long amountMinor, String currency) {
        return new RefundRequest(
                caller, operationKey, paymentId, amountMinor, currency, null, null, null, null, null, null, null);
    }

    /** A copy that registers {@code payment} first. */
    public RefundRequest withPayment(PaymentRequest payment) {
        return new RefundRequest(
                caller,
                operationKey,
                paymentId,
                amountMinor,
                currency,
                reason,
                metadata,
                bulk,
                payment,
                all,
                seenRefundableMinor,
                providerFields,
                note,
                signature,
                encryptedText);
    }

    /** Whether it only names a stored refund. A run with such an input waits for that refund, and requests no money. */
    @JsonIgnore
    public boolean isKeyOnly() {
        return paymentId == null && amountMinor == null && currency == null && all == null;
    }

    RefundRequest withSignature(@Nullable String signature) {
        return new RefundRequest(
                caller,
                operationKey,
                paymentId,
                amountMinor,
                currency,
                reason,
                metadata,
                bulk,
                payment,
                all,
                seenRefundableMinor,
                providerFields,
                note,
                signature,
                encryptedText);
    }

    RefundRequest withText(
            @Nullable String reason,
            @Nullable Map<String, String> metadata,
            @Nullable Map<String, Object> providerFields,
            @Nullable String encryptedText) {
        return new RefundRequest(
                caller,
                operationKey,
                paymentId,
                amountMinor,
                currency,
                reason,
                metadata,
                bulk,
                payment,
                all,
                seenRefundableMinor,
                providerFields,
                note,
                signature,
                encryptedText);
    }

    boolean asksForAll() {
        return Boolean.TRUE.equals(all);
    }

    /** Whether it has a field that may hold personal data. */
    boolean hasText() {
        return reason != null || (metadata != null && !metadata.isEmpty()) || providerFields != null;
    }
}

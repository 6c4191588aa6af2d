package dev.refundfence.workflow.contract;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The input of {@link RefundWorkflow}, before validation (docs/reference/workflow.md). Create it with {@link #of}.
 *
 * <p>Every field except {@code encryptedText} is readable in Temporal's UI. If the reason, metadata or provider fields contain personal
 * data, encrypt them with {@link RequestSigner#sign}. Do not put personal data in other fields.
 *
 * @param caller the caller's name in Refund Fence's settings; {@code a-z 0-9 -}, at most 64 characters
 * @param operationKey the idempotency key. Create it when you decide to refund, and store it before the first request
 * @param paymentId the caller's own payment ID
 * @param amountMinor the amount in minor units, greater than zero; null if {@code all} is true
 * @param currency the payment's currency, as an upper-case ISO 4217 code
 * @param reason the caller's free text; null if none
 * @param metadata the caller's labels; null means none
 * @param bulk true if the refund is part of a bulk job that can wait. Other refunds take priority over bulk refunds. Null means false
 * @param payment a payment to register first; null if the payment is already registered
 * @param all true to refund the payment's whole remaining balance; null means false
 * @param seenRefundableMinor the refundable balance that a user saw, in minor units. A new request is rejected if the actual balance
 *     differs. Null skips this check
 * @param providerFields provider-specific fields, using the provider's own names; null means none
 * @param note a note for readers of Temporal's UI, which is not stored in the database; null if none
 * @param signature the signature from {@link RequestSigner#sign}; null if unsigned. Never put the secret itself here
 * @param encryptedText the reason, metadata and provider fields, encrypted by {@link RequestSigner#sign}; null if there are none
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

    /** Returns a copy that registers {@code payment} before requesting the refund. */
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

    /**
     * Whether this input is only the key of an existing refund. A run with such an input continues that refund, and does not request a new
     * one.
     */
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

    boolean isForWholeBalance() {
        return Boolean.TRUE.equals(all);
    }

    /** Whether the request has a reason, metadata or provider fields, which may hold personal data. */
    boolean hasText() {
        return reason != null || (metadata != null && !metadata.isEmpty()) || providerFields != null;
    }
}

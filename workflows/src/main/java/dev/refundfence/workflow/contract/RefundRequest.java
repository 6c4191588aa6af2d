package dev.refundfence.workflow.contract;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A caller's refund request as it crosses Temporal, not yet validated. The activity that accepts it validates it, so a malformed request
 * is refused and cannot block a run. Everything but {@code encryptedText} is readable in the Temporal UI.
 *
 * @param caller the caller's name; {@code a-z 0-9 -}, at most 64 characters
 * @param operationKey the idempotency key, created when the refund was decided and stored before the first request
 * @param paymentId the caller's own id of the payment
 * @param amountMinor integer minor units, more than zero; zero with {@code all}
 * @param currency upper-case ISO 4217 code, the payment's
 * @param reason the caller's free text; null if none
 * @param metadata the caller's labels; null means none
 * @param bulk whether the refund is one of many that can wait, so that single refunds overtake it
 * @param payment the payment, to be registered first; null if it is registered already. It has this request's caller and payment id, and no
 *     signature of its own
 * @param signature see {@link RequestSigner}; {@link TemporalRefundClient} adds it; null if unsigned
 * @param encryptedText reason, metadata and provider fields, encrypted so that Temporal's history does not show them; {@link TemporalRefundClient} sets it;
 *     null if there are none
 * @param all true to ask for all that is left of the payment; null means false
 * @param seenRefundableMinor the refundable balance that the caller believes the payment to have, in minor units. A new key with another
 *     balance is refused. Null for no such condition
 * @param providerFields fields for the payment's provider, by the provider's own names; null means none
 */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
public record RefundRequest(
        String caller,
        String operationKey,
        String paymentId,
        long amountMinor,
        String currency,
        @Nullable String reason,
        @Nullable Map<String, String> metadata,
        boolean bulk,
        @Nullable PaymentRequest payment,
        @Nullable String signature,
        @Nullable String encryptedText,
        @Nullable Boolean all,
        @Nullable Long seenRefundableMinor,
        @Nullable Map<String, Object> providerFields) {

    /** Creates an unsigned request for a single refund of a registered payment. */
    public RefundRequest(
            String caller,
            String operationKey,
            String paymentId,
            long amountMinor,
            String currency,
            @Nullable String reason,
            @Nullable Map<String, String> metadata) {
        this(
                caller,
                operationKey,
                paymentId,
                amountMinor,
                currency,
                reason,
                metadata,
                false,
                null,
                null,
                null,
                null,
                null,
                null);
    }

    /** A copy with this signature, or an unsigned copy if {@code signature} is null. */
    public RefundRequest signed(@Nullable String signature) {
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
                signature,
                encryptedText,
                all,
                seenRefundableMinor,
                providerFields);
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
                signature,
                encryptedText,
                all,
                seenRefundableMinor,
                providerFields);
    }

    boolean asksForAll() {
        return Boolean.TRUE.equals(all);
    }

    /** Whether it has a field that may hold personal data. */
    boolean hasText() {
        return reason != null || (metadata != null && !metadata.isEmpty()) || providerFields != null;
    }

    /** Creates an unsigned request without reason or metadata. */
    public static RefundRequest of(
            String caller, String operationKey, String paymentId, long amountMinor, String currency) {
        return new RefundRequest(caller, operationKey, paymentId, amountMinor, currency, null, null);
    }

    /** A request that has only the refund's key. It names a stored refund, and asks for no money. */
    public static RefundRequest keyOnly(String caller, String operationKey) {
        return of(caller, operationKey, "", 0, "");
    }
}

package dev.refundfence.workflow.contract;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An order service's request, as it crosses Temporal: plain fields, not yet judged. Acceptance judges them and answers with a typed
 * refusal, so that a malformed order is an answer and never a failed workflow. Only reason and metadata are hidden: an order can be read
 * in the Temporal UI.
 *
 * @param scope the caller; {@code a-z 0-9 -}, at most 64 characters
 * @param operationKey the business identity of this refund, made when it was decided and stored before the first call
 * @param paymentId the caller's own id of the payment
 * @param amountMinor integer minor units, more than zero
 * @param currency upper-case ISO 4217 code, the payment's
 * @param reason the caller's words; null if none
 * @param priority 1 (first) to 5 (last), for people who look at it; it changes no order at the provider, where callers take turns; null means 3
 * @param metadata the caller's labels; null means none
 * @param signature see {@link OrderSigner}; {@link RefundClient} adds it; null if unsigned
 * @param encryptedText reason and metadata on their way through Temporal; {@link RefundClient} sets it; else null
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record RefundOrder(
        String scope,
        String operationKey,
        String paymentId,
        long amountMinor,
        String currency,
        @Nullable String reason,
        @Nullable Integer priority,
        @Nullable Map<String, String> metadata,
        @Nullable String signature,
        @Nullable String encryptedText) {

    /** Not signed yet. */
    public RefundOrder(
            String scope,
            String operationKey,
            String paymentId,
            long amountMinor,
            String currency,
            @Nullable String reason,
            @Nullable Integer priority,
            @Nullable Map<String, String> metadata) {
        this(scope, operationKey, paymentId, amountMinor, currency, reason, priority, metadata, null, null);
    }

    /** The same with that signature; null for none. */
    public RefundOrder signed(@Nullable String signature) {
        return new RefundOrder(
                scope,
                operationKey,
                paymentId,
                amountMinor,
                currency,
                reason,
                priority,
                metadata,
                signature,
                encryptedText);
    }

    RefundOrder withText(
            @Nullable String reason, @Nullable Map<String, String> metadata, @Nullable String encryptedText) {
        return new RefundOrder(
                scope,
                operationKey,
                paymentId,
                amountMinor,
                currency,
                reason,
                priority,
                metadata,
                signature,
                encryptedText);
    }

    boolean hasText() {
        return reason != null || (metadata != null && !metadata.isEmpty());
    }

    /** An order with nothing but its meaning. */
    public static RefundOrder of(
            String scope, String operationKey, String paymentId, long amountMinor, String currency) {
        return new RefundOrder(scope, operationKey, paymentId, amountMinor, currency, null, null, null);
    }

    /**
     * An order that asks for nothing new: it only names a refund, for whoever does not know any more what was ordered. The database answers
     * what is stored, or that nothing is.
     */
    public static RefundOrder stored(String scope, String operationKey) {
        return of(scope, operationKey, "", 0, "");
    }
}

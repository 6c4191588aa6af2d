package dev.refundfence.client;

import dev.refundfence.core.Money;
import dev.refundfence.core.Takeover;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The result of requesting a refund. */
public sealed interface Acceptance {

    /** The refund is stored, its amount is reserved, and it will be paid at most once. */
    record Accepted() implements Acceptance {}

    /**
     * The same refund was accepted earlier, possibly by an attempt whose response was lost. Also returned if the key was cancelled before
     * this request arrived. Call {@link RefundClient#status} for the refund's state.
     */
    record AlreadyAccepted() implements Acceptance {}

    /**
     * The refund cannot be accepted yet, for example because the payment is not registered, the provider is unavailable, or a daily limit
     * has been reached. Retry later with the same key, never with a new key.
     *
     * @param code a stable error code, such as {@code payment_unknown} (docs/reference/errors.md)
     * @param message what is wrong and how to fix it, in English
     */
    record Deferred(String code, String message) implements Acceptance {}

    /**
     * The request was rejected. If {@link RefundClient#status} shows a failed refund, that outcome is final for this key. Otherwise no
     * refund was stored, so correct the request and send it with the same key.
     *
     * <p>Do not retry after {@code operation_key_cancelled}, because a cancelled key is never paid.
     *
     * @param code a stable error code, such as {@code exceeds_refundable} (docs/reference/errors.md)
     * @param message what is wrong and how to fix it, in English
     * @param refundable the payment's refundable balance when the request was first rejected; null unless the code is
     *     {@code exceeds_refundable}
     */
    record Rejected(String code, String message, @Nullable Money refundable) implements Acceptance {

        /** Creates a rejection without a refundable balance. */
        public Rejected(String code, String message) {
            this(code, message, null);
        }

        /** Whether operators have {@linkplain Takeover taken the request over}, and may have refunded the customer under another key. */
        public boolean wasTakenOver() {
            return code.equals("operation_key_cancelled") && message.contains(Takeover.CODE);
        }
    }

    /**
     * The key was already used for a refund with a different payment, amount or provider fields, which indicates a bug in the caller.
     * Nothing was stored, but the existing refund may have been paid. {@code message} describes that refund and its state. Using a new key
     * would request a second refund.
     */
    record Conflict(String message) implements Acceptance {}

    /** Whether this is {@link Accepted} or {@link AlreadyAccepted}. */
    default boolean isAccepted() {
        return this instanceof Accepted || this instanceof AlreadyAccepted;
    }

    /**
     * Maps an error code to a result. An unknown code maps to {@link Deferred}, which is the safe choice: after {@link Rejected}, a caller
     * might request the refund again with a new key.
     */
    static Acceptance fromErrorCode(String code, String message) {
        return fromErrorCode(code, message, null);
    }

    /** Like {@link #fromErrorCode(String, String)}, with the value for {@link Rejected#refundable}. */
    static Acceptance fromErrorCode(String code, String message, @Nullable Money refundable) {
        if (code.equals("operation_key_conflict")) {
            return new Conflict(message);
        }
        Set<String> permanent = Set.of(
                "idempotency_key_invalid",
                "operation_key_cancelled",
                "body_invalid",
                "body_too_large",
                "payment_conflict",
                "history_invalid",
                "currency_invalid",
                "currency_mismatch",
                "amount_invalid",
                "balance_changed",
                "exceeds_refundable");
        return permanent.contains(code) ? new Rejected(code, message, refundable) : new Deferred(code, message);
    }
}

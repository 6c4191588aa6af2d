package dev.refundfence.client;

import dev.refundfence.core.Money;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The result of requesting a refund. */
public sealed interface Acceptance {

    /** The refund is stored, its amount is reserved, and it will be paid at most once. */
    record Accepted() implements Acceptance {}

    /**
     * The same refund was accepted earlier, perhaps by a first try of this call whose response was lost. Or its key was cancelled before
     * this request arrived. {@link RefundClient#status} shows what became of it.
     */
    record AlreadyAccepted() implements Acceptance {}

    /**
     * The refund is not accepted yet, for example because the payment is not registered, its provider does not answer, or a daily limit on
     * refunds is reached. Repeat the request later with the same key, and never with a new one.
     *
     * @param code a stable error code, such as {@code payment_unknown} (docs/reference/errors.md)
     * @param message says in English what is wrong and how to fix it
     */
    record Deferred(String code, String message) implements Acceptance {}

    /**
     * The request cannot be accepted as it is. If {@link RefundClient#status} shows the refund as failed, that is its
     * outcome. Otherwise no refund was stored, so correct the request and send it under the same key. After the code {@code operation_key_cancelled},
     * stop: the key was cancelled, and is never paid.
     *
     * @param code a stable error code, such as {@code exceeds_refundable} (docs/reference/errors.md)
     * @param message says in English what is wrong and how to fix it
     * @param refundable what was left of the payment when the key was first rejected; null unless the code is {@code exceeds_refundable}
     */
    record Rejected(String code, String message, @Nullable Money refundable) implements Acceptance {

        /** A rejection that names no balance. */
        public Rejected(String code, String message) {
            this(code, message, null);
        }
    }

    /**
     * The key was already used for a refund of another payment or amount, or with other fields for the provider, which may have been paid. That is a bug in the caller. Nothing
     * was stored. {@code message} names the stored refund and its state. A new key requests a second refund.
     */
    record Conflict(String message) implements Acceptance {}

    /** Whether this is {@link Accepted} or {@link AlreadyAccepted}. */
    default boolean isAccepted() {
        return this instanceof Accepted || this instanceof AlreadyAccepted;
    }

    /**
     * Maps one of the service's error codes to a result. An unknown code gives {@link Deferred}, which is safer: after {@link Rejected} a
     * caller might request the money again under a new key.
     */
    static Acceptance fromErrorCode(String code, String message) {
        return fromErrorCode(code, message, null);
    }

    /** As above, with {@link Rejected#refundable}. */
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

package dev.refundfence.client;

import java.util.Set;

/** The result of requesting a refund. */
public sealed interface Acceptance {

    /** The refund is stored, its amount is reserved, and it will be paid at most once. */
    record Accepted() implements Acceptance {}

    /** The same refund was stored before, perhaps by this very call before a reply was lost. Its status says what became of it. */
    record AlreadyAccepted() implements Acceptance {}

    /**
     * Not accepted yet, for example because the payment is not registered, its provider does not answer, or today's limit is reached. Ask
     * again later with the same key, and never with a new one.
     *
     * @param code a stable word, such as {@code payment_unknown} (docs/reference/errors.md)
     * @param message names the field and the fix
     */
    record Deferred(String code, String message) implements Acceptance {}

    /**
     * It cannot be accepted as it is. It has failed only if its status says so; otherwise nothing was stored, so correct it under the same key.
     *
     * @param code a stable word, such as {@code exceeds_refundable} (docs/reference/errors.md)
     * @param message names the field and the fix
     */
    record Refused(String code, String message) implements Acceptance {}

    /** The key already names a refund of another payment or amount, which may be paid. That is a bug in the caller. Nothing was stored. */
    record Conflict(String message) implements Acceptance {}

    /** The result for one of the service's refusal codes. An unknown code defers, because a caller may replace a refund that is refused. */
    static Acceptance ofRefusal(String code, String message) {
        if (code.equals("operation_key_conflict")) {
            return new Conflict(message);
        }
        Set<String> permanent = Set.of(
                "idempotency_key_invalid",
                "body_invalid",
                "body_too_large",
                "payment_conflict",
                "history_invalid",
                "currency_invalid",
                "currency_mismatch",
                "amount_invalid",
                "payment_disputed",
                "exceeds_refundable");
        return permanent.contains(code) ? new Refused(code, message) : new Deferred(code, message);
    }
}

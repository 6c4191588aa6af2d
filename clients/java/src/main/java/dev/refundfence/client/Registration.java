package dev.refundfence.client;

/** The result of registering a payment. */
public sealed interface Registration {

    /** The payment is now registered. */
    record Registered() implements Registration {}

    /** The payment was already registered. Any higher captured amount and any new earlier refunds have been recorded. */
    record AlreadyRegistered() implements Registration {}

    /**
     * The registration was rejected, and nothing was stored. Do not request refunds for this payment until you have corrected the
     * registration. After {@code payment_conflict}, the ID may refer to a different payment. After {@code history_invalid}, Refund Fence
     * does not know what other systems have already refunded.
     *
     * @param code a stable error code, such as {@code provider_unknown} (docs/reference/errors.md)
     * @param message what is wrong and how to fix it, in English
     */
    record Rejected(String code, String message) implements Registration {}

    /**
     * Maps an error code to a result.
     *
     * @throws NoResponseException for {@code provider_unavailable}, because the registration is not at fault and a retry may succeed
     */
    static Registration fromErrorCode(String code, String message) {
        if (code.equals("provider_unavailable")) {
            throw new NoResponseException(code + ": " + message, null);
        }
        return new Rejected(code, message);
    }
}

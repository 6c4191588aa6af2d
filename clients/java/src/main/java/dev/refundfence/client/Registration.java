package dev.refundfence.client;

/** The result of registering a payment. */
public sealed interface Registration {

    /** The payment is now registered. */
    record Registered() implements Registration {}

    /** The payment was registered before. A higher captured amount, or newly listed refunds of other systems, have been recorded. */
    record AlreadyRegistered() implements Registration {}

    /**
     * Nothing was stored. Request no refund of this payment until the registration is corrected: after {@code payment_conflict} the id may
     * name another payment, and after {@code history_invalid} the service does not know what other systems have already refunded.
     *
     * @param code a stable error code, such as {@code provider_unknown} (docs/reference/errors.md)
     * @param message says in English what is wrong and how to fix it
     */
    record Rejected(String code, String message) implements Registration {}

    /**
     * Maps one of the service's error codes to a result.
     *
     * @throws NoResponseException for {@code provider_unavailable}, because nothing is wrong with the payment and a
     *     repeat may succeed
     */
    static Registration fromErrorCode(String code, String message) {
        if (code.equals("provider_unavailable")) {
            throw new NoResponseException(code + ": " + message, null);
        }
        return new Rejected(code, message);
    }
}

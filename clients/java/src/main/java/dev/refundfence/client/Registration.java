package dev.refundfence.client;

/** The result of registering a payment. */
public sealed interface Registration {

    /** The payment is now registered. */
    record Registered() implements Registration {}

    /** The same payment was registered before. */
    record Same() implements Registration {}

    /**
     * Nothing was stored. After {@code payment_conflict} the id may name another payment, so request no refund under it.
     *
     * @param code a stable word, such as {@code provider_unknown} (docs/reference/errors.md)
     * @param message names the field and the fix
     */
    record Refused(String code, String message) implements Registration {}
}

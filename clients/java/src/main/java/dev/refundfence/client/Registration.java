package dev.refundfence.client;

/** The result of registering a payment. */
public sealed interface Registration {

    /** The payment is now registered. */
    record Registered() implements Registration {}

    /** The payment was registered before. A higher amount and further earlier refunds have been added to it. */
    record Same() implements Registration {}

    /**
     * Nothing was stored. After {@code payment_conflict} the id may name another payment, and after {@code history_invalid} its earlier
     * refunds are unknown to the service, so request no refund under it.
     *
     * @param code a stable word, such as {@code provider_unknown} (docs/reference/errors.md)
     * @param message names the field and the fix
     */
    record Refused(String code, String message) implements Registration {}

    /**
     * The result for one of the service's refusal codes.
     *
     * @throws NoAnswerException for {@code provider_unavailable}, because nothing is wrong with the payment and a repeat may succeed
     */
    static Registration ofRefusal(String code, String message) {
        if (code.equals("provider_unavailable")) {
            throw new NoAnswerException(code + ": " + message, null);
        }
        return new Refused(code, message);
    }
}

package dev.refundfence.simulator;

/**
 * Why the {@link Checker} accepts something that would otherwise break an invariant. Each exemption is a documented limit of the failure
 * model, and depends only on the {@link Truth}. A bug in the product is never one.
 */
enum Exemption {
    TIER_3("the payment is in tier 3, so only that tier's invariants apply"),
    BELOW_THRESHOLD("a customer was overpaid by less than half of the refund"),
    UNKNOWN_AT_SEND("the product could not know of an external refund at the send, so a case must open afterward"),
    CONTRACT_CANNOT_DECIDE(
            "a person was needed in tier 1, because the provider's contract gives no way to learn the outcome"),
    LONG_OUTAGE("a person was needed in tier 1, because an outage or a stall outlasted the provider's time limits"),
    UNVERIFIABLE_REGISTRATION(
            "the shop registered a wrong payment or an ambiguous history, which the product cannot check");

    final String description;

    Exemption(String description) {
        this.description = description;
    }
}

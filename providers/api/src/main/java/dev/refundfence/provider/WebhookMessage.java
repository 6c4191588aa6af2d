package dev.refundfence.provider;

/** The result of reading an incoming webhook. */
public sealed interface WebhookMessage {

    /**
     * The signature or its time is invalid. The message is not stored, because its id could block the genuine one.
     *
     * @param why for the log; contains nothing from the message
     */
    record Forged(String why) implements WebhookMessage {}

    /** Authentic, about a refund. */
    record Authentic(ProviderEvent event) implements WebhookMessage {}

    /** Authentic, about a chargeback. */
    record Disputed(Dispute dispute) implements WebhookMessage {}

    /** Authentic. It says that money may have left a payment, but names no refund or dispute. */
    record Hinted(PaymentHint hint) implements WebhookMessage {}

    /** Authentic, but irrelevant to refunds. It is not stored. */
    record Ignored() implements WebhookMessage {}
}

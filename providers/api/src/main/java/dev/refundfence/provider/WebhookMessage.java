package dev.refundfence.provider;

import java.util.List;
import java.util.stream.Stream;

/** The result of reading an incoming webhook. */
public sealed interface WebhookMessage {

    /**
     * The signature or its time is invalid. The message is not stored, because its id could block the genuine one.
     *
     * @param why for the log; contains nothing from the message
     */
    record Forged(String why) implements WebhookMessage {}

    /**
     * It cannot be verified now, for example without the provider's certificate. The provider is asked to repeat it.
     *
     * @param why for the log; contains nothing from the message
     */
    record Unverifiable(String why) implements WebhookMessage {}

    /** Authentic, about a refund. */
    record Authentic(ProviderEvent event) implements WebhookMessage {}

    /** Authentic, about a chargeback. */
    record Disputed(Dispute dispute) implements WebhookMessage {}

    /** Authentic. It says that money may have left a payment, but names no refund or dispute. */
    record Hinted(PaymentHint hint) implements WebhookMessage {}

    /** Authentic, with several messages, which are stored in this order. If one of them is forged, the reader must refuse the whole. */
    record Batch(List<WebhookMessage> messages) implements WebhookMessage {

        /** Takes a copy, in which no message is a batch. Throws {@link IllegalArgumentException} for a forged message. */
        public Batch {
            messages = messages.stream()
                    .flatMap(message -> message instanceof Batch inner ? inner.messages().stream() : Stream.of(message))
                    .toList();
            if (messages.stream().anyMatch(message -> message instanceof Forged || message instanceof Unverifiable)) {
                throw new IllegalArgumentException("a batch must hold only authentic messages");
            }
        }
    }

    /** Authentic, but irrelevant to refunds. It is not stored. */
    record Ignored() implements WebhookMessage {}
}

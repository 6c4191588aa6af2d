package dev.refundfence.provider;

import dev.refundfence.core.Money;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The result of reading an incoming webhook. Every result but a {@link Rejected} one is acknowledged, and the provider then never repeats
 * it. So a reader must understand a webhook, keep it whole with {@link ProviderEvent#unreadable}, or reject it.
 */
public sealed interface WebhookMessage {

    /** Nothing is stored, and the provider gets an error, so that it repeats the webhook. */
    sealed interface Rejected extends WebhookMessage {

        /** For the log: the one cause, and the setting that fixes it. Contains nothing from the webhook. */
        String why();
    }

    /** The signature or its time is invalid. The message is not stored, because its id could block the genuine one. */
    record Forged(String why) implements Rejected {}

    /** It cannot be verified now, for example without the provider's certificate. */
    record Unverifiable(String why) implements Rejected {}

    /** It comes from the provider, but in a format in which we cannot check its signature. The sender is told {@code why} too. */
    record WrongFormat(String why) implements Rejected {}

    /** Authentic, about a refund. */
    record Authentic(ProviderEvent event) implements WebhookMessage {}

    /** Authentic, about a chargeback. */
    record Disputed(Dispute dispute) implements WebhookMessage {}

    /** Authentic. It says that money may have left a payment, but names no refund or dispute. */
    record Hinted(PaymentHint hint) implements WebhookMessage {}

    /**
     * Authentic. It says that the customer was never charged, for example because the authorisation was cancelled. Only for a provider
     * whose payments cannot be read.
     *
     * @param providerPaymentId at most 255 characters
     * @param eventType the provider's name of the event, for operators; at most 50 characters
     * @param amount what was cancelled or has expired. A payment that is registered with another amount was captured in part, and
     *     only its rest has ended. Null if the event counts whatever is registered
     * @param wasAuthorised false for a declined payment. Those are many, so they are not remembered until a registration
     */
    record Uncollected(
            String providerPaymentId,
            String eventType,
            @Nullable Money amount,
            boolean wasAuthorised) implements WebhookMessage {}

    /** Authentic. It says that the money of the {@link Uncollected} message with these two values was collected after all. */
    record Collected(String providerPaymentId, String eventType) implements WebhookMessage {}

    /** Several messages, which are stored in this order. If one of them is forged, the reader must reject the whole. */
    record Batch(List<WebhookMessage> messages) implements WebhookMessage {

        /** Takes a copy, in which no message is a batch. Throws {@link IllegalArgumentException} for a rejected message. */
        public Batch {
            messages = messages.stream()
                    .flatMap(message -> message instanceof Batch inner ? inner.messages().stream() : Stream.of(message))
                    .toList();
            if (messages.stream().anyMatch(Rejected.class::isInstance)) {
                throw new IllegalArgumentException("a batch must hold no rejected message");
            }
        }
    }

    /**
     * Irrelevant to refunds, and not stored. Rejecting it would only hold up the provider's queue.
     *
     * @param warning for the log: why it could not be verified, and the setting that fixes that; null if it is authentic
     */
    record Ignored(@Nullable String warning) implements WebhookMessage {

        /** An authentic one. */
        public Ignored() {
            this(null);
        }
    }
}

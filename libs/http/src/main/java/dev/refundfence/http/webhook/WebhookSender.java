package dev.refundfence.http.webhook;

import java.time.Duration;

/** Makes one attempt to deliver an event. Called with no transaction open and no lock held. Must be thread-safe. */
public interface WebhookSender {

    /** The longest that one try takes. */
    Duration TIMEOUT = Duration.ofSeconds(10);

    /** Posts the event to the receiver. Returns within {@link #TIMEOUT}. */
    DeliveryResult send(Webhook webhook, DueEvent event);

    sealed interface DeliveryResult {}

    /** The receiver responded with 2xx. */
    record Delivered() implements DeliveryResult {}

    /** Any result but a 2xx; the event may still have arrived. {@code error} is a short description for operators. */
    record Failed(String error) implements DeliveryResult {}
}

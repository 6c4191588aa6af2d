package dev.refundfence.ledger.fault;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.http.webhook.DueEvent;
import dev.refundfence.http.webhook.Webhook;
import dev.refundfence.http.webhook.WebhookSender;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class FaultyWebhookSenderTest {

    @Test
    void response_can_be_delayed_until_the_webhook_is_delivered() throws InterruptedException {
        FaultyWebhookSender sender = new FaultyWebhookSender((webhook, event) -> new WebhookSender.Delivered());
        sender.setFault("refund-1", FaultKind.WEBHOOK_FIRST);
        Thread response = Thread.ofPlatform().start(() -> sender.awaitDeliveryIfWebhookFirst("refund-1"));
        while (response.getState() != Thread.State.TIMED_WAITING) {
            Thread.onSpinWait();
        }
        sender.send(
                Webhook.of(URI.create("http://shop/hook"), new byte[32]),
                new DueEvent("1", "refund.succeeded", Instant.EPOCH, "{\"tx_id\":\"refund-1\"}", 1, Duration.ZERO));
        Duration wellBefore = WebhookSender.TIMEOUT.dividedBy(2);
        assertThat(response.join(wellBefore)).isTrue();
    }
}

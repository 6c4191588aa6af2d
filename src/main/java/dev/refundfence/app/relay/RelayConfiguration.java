package dev.refundfence.app.relay;

import dev.refundfence.app.RefundsProperties;
import dev.refundfence.http.webhook.HttpWebhookSender;
import dev.refundfence.http.webhook.Relay;
import dev.refundfence.http.webhook.Relays;
import dev.refundfence.http.webhook.WebhookSender;
import dev.refundfence.store.outbox.Outbox;
import java.time.Clock;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Runs the relay in every instance. Without a receiver nothing is sent, and old events are forgotten all the same. */
@Configuration(proxyBeanMethods = false)
class RelayConfiguration {

    @Bean
    Relays relays(RefundsProperties properties, Outbox outbox) {
        WebhookSender courier = new HttpWebhookSender(Clock.systemUTC(), WebhookSender.AT_MOST);
        return new Relays(
                properties.events().webhook().receiver().stream()
                        .map(receiver -> new Relay("refunds", receiver, new OutboxSource(outbox), courier))
                        .toList(),
                outbox::prune);
    }
}

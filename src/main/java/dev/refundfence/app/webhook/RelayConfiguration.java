package dev.refundfence.app.webhook;

import dev.refundfence.app.settings.RefundsProperties;
import dev.refundfence.core.Caller;
import dev.refundfence.engine.books.outbox.EventOutbox;
import dev.refundfence.http.task.TaskWatch;
import dev.refundfence.http.webhook.DueEvent;
import dev.refundfence.http.webhook.EventSource;
import dev.refundfence.http.webhook.HttpWebhookSender;
import dev.refundfence.http.webhook.Relay;
import dev.refundfence.http.webhook.Relays;
import dev.refundfence.http.webhook.WebhookSender;
import dev.refundfence.sql.CommitUnknownException;
import dev.refundfence.sql.DatabaseFailedException;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/**
 * Delivers our events as webhooks: every instance runs one relay (delivery loop) for each caller with a configured receiver URL. Other
 * callers are sent nothing, but their old events are still pruned.
 */
@Configuration(proxyBeanMethods = false)
class RelayConfiguration {

    @Bean
    Relays relays(RefundsProperties properties, EventOutbox outbox, TaskWatch watch) {
        WebhookSender sender = new HttpWebhookSender(Clock.systemUTC(), WebhookSender.TIMEOUT);
        return new Relays(
                properties.callers().entrySet().stream()
                        .flatMap(caller -> caller.getValue().events().toWebhook().stream()
                                .map(receiver -> new Relay(
                                        caller.getKey(),
                                        receiver,
                                        new OutboxSource(outbox, new Caller(caller.getKey())),
                                        sender)))
                        .toList(),
                outbox::prune,
                watch);
    }

    record OutboxSource(EventOutbox outbox, Caller caller) implements EventSource {

        @Override
        public List<DueEvent> takeDue(int atMost, Duration hold) {
            return outbox.takeDue(caller, atMost, hold).stream()
                    .map(event -> new DueEvent(
                            event.id(), event.type(), event.happenedAt(), event.payload(), event.tries(), event.age()))
                    .toList();
        }

        @Override
        public void markDelivered(DueEvent event) {
            outbox.markDelivered(event.id());
        }

        @Override
        public void retryLater(DueEvent event, String error, Duration delay) {
            outbox.retryLater(new EventOutbox.DeliveryTry(event.id(), event.tries()), error, delay);
        }

        @Override
        public void markDead(DueEvent event, String error) {
            outbox.markUndeliverable(new EventOutbox.DeliveryTry(event.id(), event.tries()), error);
        }

        @Override
        public boolean isOutage(RuntimeException failure) {
            return failure instanceof DatabaseFailedException || failure instanceof CommitUnknownException;
        }
    }
}

package dev.refundfence.ledger.fault;

import dev.refundfence.http.webhook.DueEvent;
import dev.refundfence.http.webhook.Webhook;
import dev.refundfence.http.webhook.WebhookSender;
import java.util.Optional;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.context.annotation.Primary;
import org.springframework.context.annotation.Profile;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;

/** Wraps the real webhook sender, and drops, repeats or delays the webhooks of chosen refunds. */
@Component
@Primary
@Profile({"dev", "test"})
class FaultyWebhookSender implements WebhookSender {

    private static final JsonMapper JSON = new JsonMapper();

    private final WebhookSender real;
    private final WebhookFaults webhookFaults;

    FaultyWebhookSender(@Qualifier("webhookSender") WebhookSender real, WebhookFaults webhookFaults) {
        this.real = real;
        this.webhookFaults = webhookFaults;
    }

    @Override
    public Tried send(Webhook webhook, DueEvent event) {
        String key = JSON.readTree(event.data()).path("tx_id").asString();
        Tried tried = send(webhook, event, webhookFaults.fault(key));
        if (tried instanceof Arrived) {
            webhookFaults.arrived(key);
        }
        return tried;
    }

    private Tried send(Webhook webhook, DueEvent event, Optional<FaultKind> fault) {
        if (fault.isEmpty()) {
            return real.send(webhook, event);
        }
        return switch (fault.get()) {
            // Reported as delivered, so it is never retried.
            case WEBHOOK_NEVER -> new Arrived();
            case WEBHOOK_TWICE -> {
                Tried once = real.send(webhook, event);
                yield once instanceof Arrived ? real.send(webhook, event) : once;
            }
            // Failing the first try lets later events overtake this one.
            case WEBHOOK_LATE ->
                event.tries() == 1 ? new Failed("held back by a fault on request") : real.send(webhook, event);
            default -> throw new IllegalStateException("not a webhook fault: " + fault.get());
        };
    }
}

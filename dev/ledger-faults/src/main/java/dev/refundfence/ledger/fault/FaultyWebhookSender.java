package dev.refundfence.ledger.fault;

import dev.refundfence.http.webhook.DueEvent;
import dev.refundfence.http.webhook.Webhook;
import dev.refundfence.http.webhook.WebhookSender;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.context.annotation.Primary;
import org.springframework.context.annotation.Profile;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;

/** Wraps the real webhook sender, and drops, repeats or delays the webhooks of chosen refunds. Thread-safe. */
@Component
@Primary
@Profile({"dev", "test"})
class FaultyWebhookSender implements WebhookSender {

    private static final JsonMapper JSON = new JsonMapper();

    private final WebhookSender real;
    private final Map<String, FaultKind> faultsByRefundKey = new ConcurrentHashMap<>();
    private final Map<String, CountDownLatch> awaitedDeliveries = new ConcurrentHashMap<>();
    private final Map<String, CountDownLatch> releasesByRefundKey = new ConcurrentHashMap<>();

    FaultyWebhookSender(@Qualifier("webhookSender") WebhookSender real) {
        this.real = real;
    }

    /**
     * Sets the fault for this refund's webhooks. Call it before the refund is stored, because a webhook may leave right after that commit.
     */
    void setFault(String key, FaultKind fault) {
        if (fault == FaultKind.WEBHOOK_FIRST) {
            awaitedDeliveries.put(key, new CountDownLatch(1));
        } else {
            faultsByRefundKey.put(key, fault);
        }
    }

    /** If the refund's fault is to send its webhook before its response, waits for that delivery, at most for the webhook timeout. */
    void awaitDeliveryIfWebhookFirst(String key) {
        CountDownLatch waiting = awaitedDeliveries.get(key);
        if (waiting != null) {
            try {
                var unused = waiting.await(WebhookSender.TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
            } catch (InterruptedException stopping) {
                Thread.currentThread().interrupt();
            }
            // The latch stays in the map during the wait, so that send() can find it and release it.
            awaitedDeliveries.remove(key, waiting);
        }
    }

    /** Delivers none of this refund's webhooks before {@code release} opens. Call it before the refund is stored. */
    void holdUntil(String key, CountDownLatch release) {
        releasesByRefundKey.put(key, release);
    }

    /** Waits at most for the webhook timeout, like a slow receiver, so that a hold that nobody ends does not stop other webhooks. */
    private boolean awaitRelease(String key) {
        CountDownLatch release = releasesByRefundKey.get(key);
        try {
            return release == null || release.await(WebhookSender.TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    @Override
    public DeliveryResult send(Webhook webhook, DueEvent event) {
        String key = JSON.readTree(event.data()).path("tx_id").asString();
        if (!awaitRelease(key)) {
            return new Failed("held back by an injected fault");
        }
        DeliveryResult result = sendWithFault(webhook, event, faultsByRefundKey.get(key));
        CountDownLatch waiting = awaitedDeliveries.get(key);
        if (result instanceof Delivered && waiting != null) {
            waiting.countDown();
        }
        return result;
    }

    private DeliveryResult sendWithFault(Webhook webhook, DueEvent event, @Nullable FaultKind fault) {
        return switch (fault) {
            case null -> real.send(webhook, event);
            // Nothing is sent, but the ledger takes the webhook as delivered and never retries it.
            case WEBHOOK_NEVER -> new Delivered();
            case WEBHOOK_TWICE -> {
                DeliveryResult first = real.send(webhook, event);
                yield first instanceof Delivered ? real.send(webhook, event) : first;
            }
            // Failing the first try lets later events overtake this one.
            case WEBHOOK_LATE ->
                event.tries() == 1 ? new Failed("held back by an injected fault") : real.send(webhook, event);
            default -> throw new IllegalStateException("not a webhook fault: " + fault);
        };
    }
}

package dev.refundfence.ledger.fault;

import dev.refundfence.http.webhook.WebhookSender;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.springframework.context.annotation.Profile;
import org.springframework.stereotype.Component;

/** The webhook faults of individual refunds. Thread-safe. */
@Component
@Profile({"dev", "test"})
class WebhookFaults {

    private final Map<String, FaultKind> faults = new ConcurrentHashMap<>();
    private final Map<String, CountDownLatch> awaited = new ConcurrentHashMap<>();

    /** Call before the refund is booked, because its event may be sent as soon as that commits. */
    void choose(String key, FaultKind fault) {
        if (fault == FaultKind.WEBHOOK_FIRST) {
            awaited.put(key, new CountDownLatch(1));
        } else {
            faults.put(key, fault);
        }
    }

    Optional<FaultKind> fault(String key) {
        return Optional.ofNullable(faults.get(key));
    }

    void arrived(String key) {
        CountDownLatch waiting = awaited.get(key);
        if (waiting != null) {
            waiting.countDown();
        }
    }

    /** For {@code webhook_first}, waits until the refund's webhook is delivered, at most as long as one try may take. */
    void awaitArrival(String key) {
        CountDownLatch waiting = awaited.get(key);
        if (waiting != null) {
            try {
                var unused = waiting.await(WebhookSender.AT_MOST.toMillis(), TimeUnit.MILLISECONDS);
            } catch (InterruptedException stopping) {
                Thread.currentThread().interrupt();
            }
            // Removed only now, so that a delivery during the wait finds it.
            awaited.remove(key, waiting);
        }
    }
}

package dev.refundfence.http.webhook;

import dev.refundfence.http.webhook.WebhookSender.Delivered;
import dev.refundfence.http.webhook.WebhookSender.Failed;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Delivers the webhook events of one receiver, a page at a time. Every instance of the service runs a relay for each receiver, and the
 * first to take an event sends it. {@code receiver} is the name used in logs. Thread-safe.
 */
public record Relay(String receiver, Webhook webhook, EventSource events, WebhookSender sender) {

    /** How many events are sent concurrently. */
    public static final int PAGE_SIZE = 20;

    /**
     * How long an event is hidden from other relays while this one delivers it, and so the longest delay if a relay dies. The events of a
     * page are sent concurrently, so this need only cover one try plus the wait for a thread and a connection.
     */
    public static final Duration LEASE = WebhookSender.TIMEOUT.multipliedBy(3);

    private static final Logger LOG = LoggerFactory.getLogger(Relay.class);

    /**
     * Sends at most one page of due events and waits for the results. Returns true if it tried any, since more may then be due. If the
     * events cannot be read, logs that and returns false.
     */
    public boolean deliverPage() {
        try {
            List<DueEvent> page = events.takeDue(PAGE_SIZE, LEASE);
            List<Future<?>> deliveries = new ArrayList<>();
            try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
                page.forEach(event -> deliveries.add(threads.submit(() -> deliver(event))));
            }
            for (Future<?> delivery : deliveries) {
                // Rethrow an Error from a delivery thread, so that TaskWatch notices it.
                if (delivery.state() == Future.State.FAILED && delivery.exceptionNow() instanceof Error error) {
                    throw error;
                }
            }
            return !page.isEmpty();
        } catch (RuntimeException failure) {
            logFailure("Webhook events for " + receiver + " could not be loaded", failure);
            return false;
        }
    }

    private void deliver(DueEvent event) {
        try {
            switch (sender.send(webhook, event)) {
                case Delivered arrived -> events.markDelivered(event);
                case Failed failed -> retryOrGiveUp(event, failed.error());
            }
        } catch (RuntimeException failure) {
            // The delivery's result was not stored, so the event is due again after LEASE, even if it arrived.
            logFailure("Webhook event " + event.id() + " for " + receiver + " will be sent again", failure);
        }
    }

    /** An outage of the event storage is logged without a stack trace, because it would be repeated every second. */
    private void logFailure(String what, RuntimeException failure) {
        if (events.isOutage(failure)) {
            LOG.warn("{}: {}", what, failure.getMessage());
        } else {
            LOG.error(what, failure);
        }
    }

    private void retryOrGiveUp(DueEvent event, String error) {
        Optional<Duration> delay = Backoff.nextDelay(event.tries(), event.age());
        if (delay.isPresent()) {
            events.retryLater(event, error, delay.get());
            LOG.warn(
                    "Webhook event {} for {} was not delivered (attempt {}): {}; retrying in {}",
                    event.id(),
                    receiver,
                    event.tries(),
                    error,
                    delay.get());
        } else {
            events.markDead(event, error);
            LOG.error(
                    "Webhook event {} for {} is undeliverable after {} attempts: {}",
                    event.id(),
                    receiver,
                    event.tries(),
                    error);
        }
    }

    static final class Backoff {

        /** How long an event is retried; covers a receiver that is down over a weekend. */
        static final Duration MAX_RETRY_AGE = Duration.ofDays(3);

        private static final Duration FIRST_DELAY = Duration.ofSeconds(5);
        private static final Duration MAX_DELAY = Duration.ofHours(1);

        // 5 s doubled ten times is more than an hour; more doublings would only overflow.
        private static final int MAX_DOUBLINGS = 10;

        private Backoff() {}

        /**
         * The delay before the next try: 5 s, doubling up to an hour. Empty if the event's age would then exceed {@link #MAX_RETRY_AGE}.
         */
        static Optional<Duration> nextDelay(int tries, Duration age) {
            Duration doubled = FIRST_DELAY.multipliedBy(1L << Math.min(tries - 1, MAX_DOUBLINGS));
            Duration delay = doubled.compareTo(MAX_DELAY) < 0 ? doubled : MAX_DELAY;
            return age.plus(delay).compareTo(MAX_RETRY_AGE) <= 0 ? Optional.of(delay) : Optional.empty();
        }
    }
}

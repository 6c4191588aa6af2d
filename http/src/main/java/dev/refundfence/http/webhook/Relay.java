package dev.refundfence.http.webhook;

import dev.refundfence.http.webhook.WebhookSender.Arrived;
import dev.refundfence.http.webhook.WebhookSender.Failed;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Carries the events of one receiver, a page at a time. Every instance has one: whoever takes an event first tries it. Thread-safe. */
public final class Relay {

    /** So many are sent at once. */
    public static final int PAGE = 20;

    /**
     * How long an event that was taken is kept from the other relays. A page is sent all at once, so one try is all that it must outlast,
     * with the waiting for a thread and a connection around it. A relay that dies costs no more than this.
     */
    public static final Duration HOLD = WebhookSender.AT_MOST.multipliedBy(3);

    private static final Logger LOG = LoggerFactory.getLogger(Relay.class);

    private final String receiver;
    private final Webhook webhook;
    private final EventSource events;
    private final WebhookSender courier;

    /** {@code receiver}: its name in logs. */
    public Relay(String receiver, Webhook webhook, EventSource events, WebhookSender courier) {
        this.receiver = receiver;
        this.webhook = webhook;
        this.events = events;
        this.courier = courier;
    }

    /**
     * Tries what is due, a page at most, and returns when it knows what became of it. True if it tried any: then there may be more, or what
     * had to wait for these. While the events are out of reach it says so and is false.
     */
    public boolean round() {
        try {
            List<DueEvent> page = events.take(PAGE, HOLD);
            try (ExecutorService together = Executors.newVirtualThreadPerTaskExecutor()) {
                page.forEach(event -> together.execute(() -> carry(event)));
            }
            return !page.isEmpty();
        } catch (RuntimeException failure) {
            report("Webhook events of " + receiver + " cannot be read now", failure);
            return false;
        }
    }

    private void carry(DueEvent event) {
        try {
            switch (courier.send(webhook, event)) {
                case Arrived arrived -> events.delivered(event);
                case Failed failed -> failed(event, failed.trouble());
            }
        } catch (RuntimeException failure) {
            // Whether it arrived or not, it is due again after the hold.
            report("Webhook event " + event.id() + " of " + receiver + " will be sent again", failure);
        }
    }

    /** An outage needs no stack trace, each second anew. */
    private void report(String what, RuntimeException failure) {
        if (events.isOutage(failure)) {
            LOG.warn("{}: {}", what, failure.getMessage());
        } else {
            LOG.error(what, failure);
        }
    }

    private void failed(DueEvent event, String trouble) {
        Optional<Duration> delay = Backoff.after(event.tries(), event.age());
        if (delay.isPresent()) {
            events.later(event, trouble, delay.get());
            LOG.warn(
                    "Webhook event {} of {} not delivered (try {}): {}; again in {}",
                    event.id(),
                    receiver,
                    event.tries(),
                    trouble,
                    delay.get());
        } else {
            events.dead(event, trouble);
            LOG.error(
                    "Webhook event {} of {} given up after {} tries: {}", event.id(), receiver, event.tries(), trouble);
        }
    }
}

package dev.refundfence.http.webhook;

import java.time.Duration;
import java.time.Instant;

/**
 * A stored webhook event that a sending thread ({@link Relay}) has claimed for delivery.
 *
 * @param id the webhook-id, the same in every try
 * @param type the event type, as receivers see it
 * @param data the payload, JSON
 * @param tries how many times a relay has taken it for delivery, including this time
 * @param age how long it has awaited delivery, by the clock of the {@link EventSource}
 */
public record DueEvent(String id, String type, Instant happenedAt, String data, int tries, Duration age) {

    /** The body of the webhook: the same bytes in every try. */
    public String body() {
        return "{\"type\":\"" + type + "\",\"timestamp\":\"" + happenedAt + "\",\"data\":" + data + "}";
    }
}

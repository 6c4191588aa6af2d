package dev.refundfence.http.webhook;

import java.time.Duration;
import java.util.List;

/**
 * The stored webhook events for one receiver. Several relays (sending threads), in one process or many, may share them. Must be
 * thread-safe.
 */
public interface EventSource {

    /** Takes due events and hides them from other relays for {@code lease}, after which they are due again. Empty if none is due. */
    List<DueEvent> takeDue(int atMost, Duration lease);

    /** Marks the event as delivered, even if another relay has taken it since. */
    void markDelivered(DueEvent event);

    /** Schedules a retry after {@code delay}, unless another relay has meanwhile taken or delivered the event. */
    void retryLater(DueEvent event, String error, Duration delay);

    /** Gives up on the event, unless another relay has meanwhile taken or delivered it. */
    void markDead(DueEvent event, String error);

    /** Whether an exception from one of these methods means only that the storage is temporarily unavailable. */
    boolean isOutage(RuntimeException failure);
}

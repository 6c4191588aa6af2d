package dev.refundfence.store.outbox;

import java.time.Duration;
import java.time.Instant;

/**
 * An event that was taken from the outbox in order to tell it.
 *
 * @param id the same in every try
 * @param type what it tells, as receivers see it
 * @param happened when it became true; the events of one refund are in this order
 * @param refund the refund as it stood then, JSON
 * @param tries how often it was taken, this time included
 * @param age how long ago its first try began, by the database's clock
 */
public record OutgoingEvent(String id, String type, Instant happened, String refund, int tries, Duration age) {}

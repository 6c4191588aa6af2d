package dev.refundfence.store.outbox;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * An event that has not arrived, as the desk lists it.
 *
 * @param id its row
 * @param eventId its webhook-id
 * @param type what it tells
 * @param scope whose refund it tells of
 * @param operationKey which one
 * @param happenedAt when it became true
 * @param tries how often it was tried; since it was sent once more, if it was
 * @param trouble why the last try failed; null if none did
 * @param nextTryAt when it is due; null if it is dead
 * @param deadAt when it was given up; null if it is still tried
 * @param redrivenBy who had it sent once more; null if nobody did, and so the two after it
 * @param redrivenAt when
 * @param redriveReason why
 */
public record UndeliveredEvent(
        long id,
        String eventId,
        String type,
        String scope,
        String operationKey,
        Instant happenedAt,
        int tries,
        @Nullable String trouble,
        @Nullable Instant nextTryAt,
        @Nullable Instant deadAt,
        @Nullable String redrivenBy,
        @Nullable Instant redrivenAt,
        @Nullable String redriveReason) {}

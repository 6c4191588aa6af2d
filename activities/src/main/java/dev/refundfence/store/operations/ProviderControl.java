package dev.refundfence.store.operations;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * How a provider is switched.
 *
 * @param provider its configured name
 * @param sendsPaused whether no refund is sent to it; look-ups go on
 * @param pauseReason why, in the words of whoever paused; null while sends are not paused
 * @param callsPerSecond its budget as an operator set it; null: as configured
 * @param changedBy who paused or resumed sends last, or switched anything first; null if nobody ever did
 * @param changedAt when; null if nobody ever did
 */
public record ProviderControl(
        String provider,
        boolean sendsPaused,
        @Nullable String pauseReason,
        @Nullable Double callsPerSecond,
        @Nullable String changedBy,
        @Nullable Instant changedAt) {

    /** Nobody ever switched anything. */
    public static ProviderControl untouched(String provider) {
        return new ProviderControl(provider, false, null, null, null, null);
    }

    /**
     * What is wanted.
     *
     * @param sendsPaused null: as it is
     * @param callsPerSecond more than zero; null: as it is
     */
    public record Change(
            @Nullable Boolean sendsPaused, @Nullable Double callsPerSecond) {}

    /**
     * Who wants it and why, for the record.
     *
     * @param who at most 128 characters
     * @param why at most 500 characters
     */
    public record By(String who, String why) {}
}

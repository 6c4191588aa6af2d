package dev.refundfence.refund;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * What a claim answers.
 *
 * @param refund where it stands now; null only for {@code NOT_FOUND}
 * @param fence to be shown before the call and to the write; null unless {@code CLAIMED}
 */
public record ClaimAnswer(
        Result result,
        @Nullable RefundStatus refund,
        @Nullable Fence fence) {

    /** Whether the refund was claimed, or why not. */
    public enum Result {
        /** This claim holds the refund. */
        CLAIMED,
        /** This claim id was used, and that claim has ended. */
        SPENT,
        /** Another claim holds the refund. */
        BUSY,
        /** The next call is not due yet. */
        NOT_DUE,
        /** Sends to the provider are paused, or this process is configured for another account. */
        PAUSED,
        /** A call is due and the provider's budget has no room: wait at its gate. */
        NEEDS_GATE,
        /** A person must decide. */
        IN_REVIEW,
        /** Nothing is left to do. */
        CLOSED,
        /** This database has no such refund. */
        NOT_FOUND;

        /** The word that is counted and logged. */
        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }
}

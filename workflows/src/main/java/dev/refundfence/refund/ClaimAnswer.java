package dev.refundfence.refund;

import dev.refundfence.core.Worded;
import org.jspecify.annotations.Nullable;

/**
 * The result of a claim.
 *
 * @param refund the current status; null only for {@code NOT_FOUND}
 * @param fence required by begin-call and by the write; null unless {@code CLAIMED}
 * @param permits what the refund's admission has reserved for the call; never null if {@code CLAIMED}
 */
public record ClaimAnswer(
        Result result,
        @Nullable RefundStatus refund,
        @Nullable Fence fence,
        @Nullable Permits permits) {

    /** Whether the refund was claimed, or why not. */
    public enum Result implements Worded {
        /** This claim holds the refund. */
        CLAIMED,
        /** This claim id was used, and that claim has ended. */
        SPENT,
        /** Another claim holds the refund. */
        BUSY,
        /** The next call is not due yet. */
        NOT_DUE,
        /** Sends to the provider are paused, the account is locked out, or this process is configured for another account. */
        PAUSED,
        /** A call is due, but the dispatcher has not admitted the refund yet. It wakes the workflow when it has. */
        QUEUED,
        /** The refund may not be sent yet: see {@code Hold}. */
        HELD,
        /** An operator must decide. */
        IN_REVIEW,
        /** Nothing is left to do. */
        CLOSED,
        /** This database has no such refund. */
        NOT_FOUND
    }
}

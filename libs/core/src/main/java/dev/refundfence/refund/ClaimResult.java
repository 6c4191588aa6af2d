package dev.refundfence.refund;

import dev.refundfence.core.LowerCaseEnum;
import org.jspecify.annotations.Nullable;

/**
 * The result of trying to claim a refund. A claim is the right to make one provider call and write its result.
 *
 * @param refund the current status; null only for {@code NOT_FOUND}
 * @param fence the token that the provider call and the write of its result must present; null unless {@code CLAIMED}
 * @param permits the share of the rate limit that is reserved for the call; never null if {@code CLAIMED}
 * @param deskUrl the refund's page at the desk, which the activity adds for Temporal's UI; null before that
 */
public record ClaimResult(
        Result result,
        @Nullable RefundStatus refund,
        @Nullable Fence fence,
        @Nullable Permits permits,
        @Nullable String deskUrl) {

    public ClaimResult(Result result, @Nullable RefundStatus refund, @Nullable Fence fence, @Nullable Permits permits) {
        this(result, refund, fence, permits, null);
    }

    public ClaimResult withDeskUrl(String url) {
        return new ClaimResult(result, refund, fence, permits, url);
    }

    public enum Result implements LowerCaseEnum {
        CLAIMED,
        /** The request repeats the id of a claim that has already ended. An id is good for one claim only. */
        SPENT,
        /** Another claim holds the refund. */
        BUSY,
        /** The next call is not due yet. */
        NOT_DUE,
        /** Sends to the provider are paused, or this process lacks the refund's merchant account. */
        PAUSED,
        /** A call is due, but waits for the provider's rate limit. The dispatcher wakes the workflow when the limit has room. */
        QUEUED,
        /** The refund waits without a time limit, for example for an approval or the end of a dispute. */
        HELD,
        /** An operator must decide. */
        IN_REVIEW,
        CLOSED,
        /** This database has no such refund. */
        NOT_FOUND
    }
}

package dev.refundfence.refund;

import dev.refundfence.core.LowerCaseEnum;
import org.jspecify.annotations.Nullable;

/**
 * The result of trying to claim a refund. A claim is the right to make one provider call and write its result.
 *
 * @param refund the refund's current status; null only for {@code NOT_FOUND}
 * @param fence the token that is required to call the provider and write the result; null unless {@code CLAIMED}
 * @param permits the share of the rate limit that is reserved for the call; never null if {@code CLAIMED}
 * @param deskUrl the URL of the refund's page in the desk, for display in Temporal's UI; null until the activity adds it
 */
public record ClaimResult(
        Status result,
        @Nullable RefundStatus refund,
        @Nullable Fence fence,
        @Nullable Permits permits,
        @Nullable String deskUrl) {

    public ClaimResult(Status result, @Nullable RefundStatus refund, @Nullable Fence fence, @Nullable Permits permits) {
        this(result, refund, fence, permits, null);
    }

    public ClaimResult withDeskUrl(String url) {
        return new ClaimResult(result, refund, fence, permits, url);
    }

    /** Whether the refund was claimed and, if not, why. */
    public enum Status implements LowerCaseEnum {
        /** The claim succeeded, so the worker may call the provider. */
        CLAIMED,
        /** This claim ID belongs to a claim that has already ended. Each ID can be used for only one claim. */
        SPENT,
        /** Another worker has claimed the refund. */
        BUSY,
        /** The refund's next provider call is not due yet. */
        NOT_DUE,
        /** Sends to the provider are paused, or the refund's merchant account is not configured in this process. */
        PAUSED,
        /** A provider call is due, but the rate limit has no capacity. The dispatcher wakes the workflow when there is capacity. */
        QUEUED,
        /** The refund is on hold indefinitely, for example until it is approved or a dispute ends. */
        HELD,
        /** The refund is in manual review, waiting for an operator's decision. */
        IN_REVIEW,
        /** The refund is in a final state. */
        CLOSED,
        /** The refund does not exist in this database. */
        NOT_FOUND
    }
}

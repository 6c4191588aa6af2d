package dev.refundfence.store.review;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** The result of proposing, approving or rejecting a resolution. {@code id} is the resolution's. */
public sealed interface ResolutionAnswer extends DecisionStep {

    /** The resolution is applied. {@code before}: by an earlier request, which this one repeats. */
    record Applied(long id, boolean alreadyApplied) implements ResolutionAnswer {}

    /** Valid, and waiting for a second operator. */
    record AwaitingApproval(long id) implements ResolutionAnswer {}

    /** It will never be applied. */
    record Rejected(long id) implements ResolutionAnswer {}

    /** Nothing was decided. {@code detail} says why and what to do, for people. {@code retryAfter} is null unless waiting helps. */
    record Refused(
            Obstacle obstacle, String detail, @Nullable Duration retryAfter) implements ResolutionAnswer {

        Refused(Obstacle obstacle, String detail) {
            this(obstacle, detail, null);
        }
    }

    /** Why a decision is refused. The names are the codes of the operator API. */
    enum Obstacle {
        NOT_FOUND,
        ROLE_MISSING,
        /** Operators cannot approve their own proposals, or the refunds that they asked for. */
        OWN_RESOLUTION,
        /** The proposal's author is no longer a reviewer. This voids the proposals of a stolen account once that is disabled. */
        AUTHOR_REMOVED,
        /** The facts have changed since the operator saw them, or evidence has not been evaluated yet. */
        REVIEW_CHANGED,
        /** The resolution does not apply to the refund, outflow or case as it is. */
        NOT_APPLICABLE,
        NOT_IN_BULK,
        /** The resolution assumes that the refund is unpaid, but an outflow says that the provider has paid it. */
        OUTFLOW_COUNTS,
        /** Other money may have paid the same debt. */
        MAY_BE_PAID,
        PAYMENT_DISPUTED,
        /** The payment must be read at its provider before a transfer, and the read failed or contradicts the registration. */
        PAYMENT_UNREAD,
        /** A failover may have lost webhooks about the payment, and the provider cannot be asked instead. */
        WEBHOOK_GAP,
        /** The refund's caller has cancelled it. */
        CANCEL_REQUESTED,
        /** A send may still be carried out, or a refund must be looked up before it is rejected. */
        TOO_EARLY,
        /** The provider has not been asked since a send could have been carried out. */
        LOOK_UP_FIRST,
        /** The approved refund would take its caller over the daily limit. */
        DAILY_LIMIT_EXCEEDED,
        /** The provider may have forgotten the key: a send now could be a second refund. */
        KEY_TOO_OLD,
        /** The provider's refund of that id belongs to another refund or payment. */
        PROVIDER_REFUND_ID_TAKEN,
        /** The provider says that another amount moved. */
        MOVED_MINOR_INVALID,
        /** The refund's provider is not configured here, so its contract cannot be checked. */
        PROVIDER_UNKNOWN
    }
}

package dev.refundfence.engine.review.rules;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** The result of proposing, approving or rejecting an operator's decision. {@code id} is its row in {@code review_resolutions}. */
public sealed interface ResolutionResult extends DecisionStep {

    /** The decision has taken effect. {@code alreadyApplied}: whether an earlier request applied it, which this one only repeats. */
    record Applied(long id, boolean alreadyApplied) implements ResolutionResult {}

    record AwaitingApproval(long id) implements ResolutionResult {}

    record ProposalRejected(long id) implements ResolutionResult {}

    /** Nothing was decided. {@code detail} says why and what to do, for people. {@code retryAfter} is null unless waiting helps. */
    record Rejected(
            Obstacle obstacle, String detail, @Nullable Duration retryAfter) implements ResolutionResult {

        public Rejected(Obstacle obstacle, String detail) {
            this(obstacle, detail, null);
        }
    }

    /** Why a decision is rejected. The names are the codes of the operator API. */
    enum Obstacle {
        NOT_FOUND,
        ROLE_MISSING,
        /** Operators cannot approve their own proposals or their own refund requests. */
        SELF_APPROVAL,
        /** The proposal's author is no longer a reviewer. This voids the proposals of a stolen account once that is disabled. */
        AUTHOR_REMOVED,
        /** The facts have changed since the operator saw them, or a new report of the provider has not been evaluated yet. */
        REVIEW_CHANGED,
        /** The decision does not fit the present state of the refund or payment, or of the item that it names. */
        NOT_APPLICABLE,
        BULK_NOT_SUPPORTED,
        /** The decision assumes that the refund is unpaid, but our records have a provider's refund or a bank transfer that pays it. */
        PAYOUT_RECORDED,
        /** Another refund, a chargeback or a transfer may already have paid the customer for the same thing. */
        MAY_BE_PAID,
        PAYMENT_DISPUTED,
        /**
         * The payment must be fetched from its provider before a manual payout. The fetch failed, or contradicts what the caller
         * registered.
         */
        PAYMENT_UNREAD,

        /** The provider may still process our last request, or the refund must be looked up before it can be rejected. */
        TOO_EARLY,
        /** The refund must be looked up first, because the provider may have processed our request since the last lookup. */
        LOOK_UP_FIRST,
        /** The approved refund would take its caller over the daily limit. */
        DAILY_LIMIT_EXCEEDED,
        /** The provider may have forgotten our idempotency key, so sending the refund again could pay it twice. */
        PROVIDER_KEY_EXPIRED,
        /** The provider's refund id that the operator gave belongs to another refund or payment. */
        PROVIDER_REFUND_ID_TAKEN,
        /** The amount that the operator gave as paid differs from the one that the provider reports. */
        MOVED_MINOR_INVALID,
        /** The refund's provider is not configured on this instance, so we cannot tell which decisions are safe with that provider. */
        PROVIDER_UNKNOWN
    }
}

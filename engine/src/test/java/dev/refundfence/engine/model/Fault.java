package dev.refundfence.engine.model;

/** The faults that a search can combine. Slowness is not one: in every search any step may be late and any lease may end. */
enum Fault {
    /** A worker dies at any point, and its workflow task may run again. */
    CRASH,
    /** A COMMIT is not acknowledged. */
    LOST_COMMIT,
    /** Temporal runs a workflow task twice, or times out a step that is still running. */
    COPY,
    /** A run is lost, or misses a wake-up. */
    LOST_WAKE_UP,
    /** A worker hangs and keeps its workflow task open. */
    STUCK_WORKER,
    /** Seconds pass between a claim and its call. */
    OLD_CLAIM,
    /** The provider rate-limits a request with a Retry-After. */
    THROTTLE,
    /** The provider is unreachable. */
    UNREACHABLE,
    /** A request is lost. */
    LOST_REQUEST,
    /** The provider executes a request and its response is lost. */
    LOST_RESPONSE,
    /** A request is delayed and arrives later. */
    DELAY,
    /** A refund does not show in lookups for a while. */
    HIDE,
    /** The provider forgets its idempotency keys. */
    FORGET,
    /** The provider rejects a request. */
    REJECT,
    /** The provider accepts a refund, which later succeeds or fails. */
    PENDING,
    /** A successful refund is returned. */
    RETURN,
    /** Webhooks that are proof arrive early, late or repeatedly. */
    WEBHOOK,
    /** Webhooks that are only hints arrive, and may be stale or false. */
    HINT,
    /** An operator resolves a review using information that may be stale. */
    OPERATOR,
    /** A customer cancels. */
    CANCEL
}

package dev.refundfence.engine.model;

/** The faults that a search can combine. Slowness is not one: in every search any step may be late and any lease may end. */
enum Fault {
    CRASH("a worker dies at any point, and its workflow task may run again"),
    LOST_COMMIT("a COMMIT is not acknowledged"),
    COPY("Temporal runs a workflow task twice, or times out a step that is still running"),
    LOST_WAKE_UP("a run is lost, or misses a wake-up"),
    STUCK_WORKER("a worker hangs and keeps its workflow task open"),
    OLD_CLAIM("seconds pass between a claim and its call"),
    THROTTLE("the provider rate-limits a request with a Retry-After"),
    UNREACHABLE("the provider is unreachable"),
    LOST_REQUEST("a request is lost"),
    LOST_RESPONSE("the provider executes a request and its response is lost"),
    DELAY("a request is delayed and arrives later"),
    HIDE("a refund does not show in lookups for a while"),
    FORGET("the provider forgets its idempotency keys"),
    REJECT("the provider rejects a request"),
    PENDING("the provider accepts a refund, which later succeeds or fails"),
    RETURN("a successful refund is returned"),
    WEBHOOK("webhooks that are proof arrive early, late or repeatedly"),
    HINT("webhooks that are only hints arrive, and may be stale or false"),
    OPERATOR("an operator resolves a review using information that may be stale"),
    CANCEL("a customer cancels");

    final String description;

    Fault(String description) {
        this.description = description;
    }
}

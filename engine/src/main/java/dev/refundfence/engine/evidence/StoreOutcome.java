package dev.refundfence.engine.evidence;

/** What became of the result of a provider call when it was stored. */
public enum StoreOutcome {
    /** The worker still held the claim when its result was stored. */
    IN_TIME,
    /** The call's claim had already ended, so the result was applied like a webhook or any other evidence. */
    LATE,
    DUPLICATE,
    /** The refund is missing from the database. */
    REFUND_LOST
}

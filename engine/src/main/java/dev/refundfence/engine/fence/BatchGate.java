package dev.refundfence.engine.fence;

import dev.refundfence.core.LowerCaseEnum;

/** Whether a refund's batch lets the refund be sent. Checked when the refund is queued, when a worker takes it, and before its send. */
public enum BatchGate implements LowerCaseEnum {
    /** The refund has no batch, or its batch lets it be sent. */
    OPEN,
    /**
     * The batch is paused (other than for the daily limit), or a database failover may have lost its pause or cancel. Its refunds wait,
     * except those whose earlier send may have paid the customer: they may be resent to get an outcome.
     */
    PAUSED,
    /** The batch is cancelled. Its unsent refunds are cancelled, and those whose sends have paid nothing fail. */
    CANCELLED;

    /**
     * SQL that yields the lower-case name of a batch's gate, where {@code b} is {@code batches} and {@code i} is {@code database_identity}.
     */
    public static final String STATE_SQL = "CASE WHEN b.state = 'cancelled' THEN 'cancelled'"
            + " WHEN b.pause <> 'daily_limit' OR (b.state <> 'finished' AND i.epoch > b.epoch) THEN 'paused' ELSE 'open' END";
}

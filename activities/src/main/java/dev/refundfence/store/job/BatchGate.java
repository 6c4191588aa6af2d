package dev.refundfence.store.job;

import dev.refundfence.core.Worded;

/** Whether a refund's batch lets the refund be sent. The dispatcher, the claim and begin-call all read this from the batch's row. */
public enum BatchGate implements Worded {
    /** The refund has no batch, or its batch lets it be sent. */
    OPEN,
    /**
     * The batch is paused, or a failover may have lost its pause or cancel. Only a refund whose earlier send may have paid is sent again.
     */
    PAUSED,
    /** The batch is cancelled. Its unsent refunds are cancelled, and those whose sends have paid nothing fail. */
    CANCELLED;

    /** SQL for the gate's word, where {@code b} is {@code batches} and {@code i} is {@code database_identity}. */
    static final String SQL = "CASE WHEN b.state = 'cancelled' THEN 'cancelled'"
            + " WHEN b.pause <> 'daily_limit' OR (b.state <> 'finished' AND i.epoch > b.epoch) THEN 'paused' ELSE 'open' END";
}

package dev.refundfence.store.job;

import dev.refundfence.core.Worded;

/** What a refund's batch says about its send. The dispatcher, the claim and begin-call all read this from the batch's row. */
public enum BatchGate implements Worded {
    /** The refund has no batch, or its batch lets it be sent. */
    OPEN,
    /** No send begins, unless an earlier one may have paid. That also holds after a loss of commits, which may include a pause or a cancel. */
    PAUSED,
    /** A refund that was never sent is cancelled, and one whose sends have paid nothing fails. */
    CANCELLED;

    /** SQL for the gate's word, where {@code b} is {@code batches} and {@code i} is {@code database_identity}. */
    static final String SQL = "CASE WHEN b.state = 'cancelled' THEN 'cancelled'"
            + " WHEN b.pause <> 'daily_limit' OR (b.state <> 'finished' AND i.epoch > b.epoch) THEN 'paused' ELSE 'open' END";
}

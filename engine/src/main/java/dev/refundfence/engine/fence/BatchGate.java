package dev.refundfence.engine.fence;

import static dev.refundfence.engine.schema.Tables.BATCHES;

import dev.refundfence.core.LowerCaseEnum;
import dev.refundfence.engine.types.BatchPauseReason;
import dev.refundfence.engine.types.BatchState;
import org.jooq.Field;
import org.jooq.impl.DSL;

/** Whether a refund's batch lets the refund be sent. Checked when the refund is queued, when a worker takes it, and before its send. */
public enum BatchGate implements LowerCaseEnum {
    /** The refund has no batch, or its batch lets it be sent. */
    OPEN,
    /**
     * The batch is paused (other than for the daily limit). Its refunds wait, except those whose earlier send may have paid the customer:
     * they may be resent to get an outcome.
     */
    PAUSED,
    /** The batch is cancelled. Its unsent refunds are cancelled, and those whose sends have paid nothing fail. It resends only where no look-up can decide. */
    CANCELLED;

    /** The gate of the selected row of {@code batches}, as its lower-case word. */
    public static final Field<String> OF_BATCH = DSL.when(
                    BATCHES.STATE.eq(BatchState.CANCELLED), DSL.inline(CANCELLED.word()))
            .when(BATCHES.PAUSE.ne(BatchPauseReason.DAILY_LIMIT), DSL.inline(PAUSED.word()))
            .otherwise(DSL.inline(OPEN.word()));
}

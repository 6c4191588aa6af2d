package dev.refundfence.engine.db;

import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;

import dev.refundfence.core.Takeover;
import dev.refundfence.refund.RefundState;
import org.jooq.Field;
import org.jooq.impl.DSL;

/**
 * The failure code that callers see. It is the stored one, or {@link Takeover#CODE}. That code is never stored, because a file may retry a
 * refund that was cancelled with a code.
 */
public final class ReportedFailureCode {

    /** Select this from {@code refund_jobs}, instead of its {@code failure_code}. */
    public static final Field<String> FIELD = DSL.when(
                    REFUND_JOBS.TAKEN_OVER.isTrue().and(REFUND_JOBS.STATE.eq(RefundState.CANCELLED)),
                    DSL.inline(Takeover.CODE))
            .otherwise(REFUND_JOBS.FAILURE_CODE)
            .as(REFUND_JOBS.FAILURE_CODE);

    private ReportedFailureCode() {}
}

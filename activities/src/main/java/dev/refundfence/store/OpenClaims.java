package dev.refundfence.store;

import static dev.refundfence.schema.Tables.REFUND_ATTEMPTS;
import static dev.refundfence.schema.Tables.REFUND_JOBS;

import dev.refundfence.refund.RefundState;

/** The claims that one process took and that have not ended. Thread-safe. */
public final class OpenClaims {

    private final Transactions transactions;
    private final Claims.Holder holder;

    /** Those of {@code holder}. */
    public OpenClaims(Transactions transactions, Claims.Holder holder) {
        this.transactions = transactions;
        this.holder = holder;
    }

    /** How many refunds run under them at this moment. */
    public int count() {
        return transactions.read(sql -> sql.fetchCount(sql.selectOne()
                .from(REFUND_ATTEMPTS)
                .join(REFUND_JOBS)
                .on(REFUND_JOBS.ID.eq(REFUND_ATTEMPTS.JOB_ID))
                .and(REFUND_JOBS.ATTEMPT.eq(REFUND_ATTEMPTS.ATTEMPT))
                .where(REFUND_ATTEMPTS.ENDED_AS.isNull())
                .and(REFUND_ATTEMPTS.WORKER.eq(holder.worker()))
                .and(REFUND_JOBS.STATE.eq(RefundState.RUNNING.word()))
                .asTable("counted")));
    }
}

package dev.refundfence.engine.refund;

import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;

import dev.refundfence.core.NextAction;
import dev.refundfence.engine.db.DatabaseClock;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.schema.tables.records.RefundJobsRecord;
import dev.refundfence.engine.types.Lane;
import java.time.Duration;
import java.util.List;

/** Chooses the queue ({@link Lane}) in which a refund waits for the dispatcher. No decision about money reads the lane. */
public final class Lanes {

    private Lanes() {}

    /** Admits queued refunds whose rows the dispatcher has locked. An admission expires unless a worker claims the refund in time. */
    public static void admit(Tx tx, List<Long> ids, int permitsEach, Duration timeout) {
        Jobs.update(tx)
                .set(REFUND_JOBS.LANE, Lane.ADMITTED)
                .set(REFUND_JOBS.WAKE_AT, DatabaseClock.nowPlus(timeout))
                .set(REFUND_JOBS.PERMITS, permitsEach)
                .where(REFUND_JOBS.ID.in(ids))
                .execute();
    }

    static Lane forNextStep(LockedRefund refund) {
        RefundJobsRecord row = refund.row;
        if (Schedule.claimableAt(row) == null || refund.history().hasUnevaluatedFinalOutcome()) {
            return Lane.NO_CALL;
        }
        if (row.getClaimId() != null) {
            return Lane.LOOKUP;
        }
        if (row.getNextAction() == NextAction.SEND) {
            if (refund.history().mayCurrentKeyHavePaid()) {
                return Lane.RESEND;
            }
            return row.getBulk() ? Lane.BULK : Lane.SINGLE;
        }
        return row.getProviderRefundId() != null && refund.history().unread().isEmpty() ? Lane.POLL : Lane.LOOKUP;
    }
}

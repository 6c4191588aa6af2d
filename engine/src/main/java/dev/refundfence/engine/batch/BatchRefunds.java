package dev.refundfence.engine.batch;

import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;

import dev.refundfence.core.NextAction;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.intake.Cancellations;
import dev.refundfence.engine.refund.Refund;
import dev.refundfence.engine.types.WaitsFor;
import dev.refundfence.provider.ReviewReason;
import dev.refundfence.provider.StopReason;
import dev.refundfence.refund.CancellationResult;
import dev.refundfence.refund.RefundState;
import java.util.List;
import java.util.stream.Stream;
import org.jooq.Condition;
import org.jooq.Table;
import org.jooq.impl.DSL;

/**
 * Selects the refunds that a batch has requested, by the index on {@code refund_jobs.batch_status}. That column holds a closed refund's
 * state, what an open refund waits for, or one of the two words below.
 */
final class BatchRefunds {

    /** The refund was cancelled on its own, and not with its batch. */
    static final String WITHDRAWN = "withdrawn";

    /** The provider has accepted the refund, and has not reported its outcome yet. */
    static final String PENDING = "pending";

    /** The failure code of a refund that was cancelled because its batch was. */
    private static final String BATCH_CANCELLED = "batch_cancelled";

    static final Table<?> BY_STATUS = REFUND_JOBS.forceIndex("ix_refund_jobs_batch");

    private static final int CANCELS_PER_STEP = 300;

    private static final List<String> CLOSED = Stream.concat(
                    Stream.of(RefundState.values())
                            .filter(RefundState::isClosed)
                            .map(RefundState::word),
                    Stream.of(WITHDRAWN))
            .toList();

    // These stops are about the provider or about us. The others, such as a missing capture, are about one payment.
    private static final List<String> WAITING_FOR_PROVIDER = Stream.concat(
                    Stream.of(WaitsFor.Simple.PROVIDER.word()),
                    Stream.of(
                                    StopReason.UNREACHABLE,
                                    StopReason.ASKED_TO_WAIT,
                                    StopReason.CREDENTIALS_REJECTED,
                                    StopReason.PAUSED,
                                    StopReason.WRONG_ACCOUNT,
                                    StopReason.STALLED,
                                    StopReason.LOOK_UP_FIRST,
                                    StopReason.NO_LOOKUP)
                            .map(StopReason::word))
            .toList();

    private BatchRefunds() {}

    static boolean wasCancelledWithBatch(Refund refund) {
        return BATCH_CANCELLED.equals(refund.failureCode());
    }

    static Condition isOpen(long batchId) {
        return REFUND_JOBS.BATCH_ID.eq(batchId).and(REFUND_JOBS.BATCH_STATUS.notIn(CLOSED));
    }

    static Condition isClosed(long batchId) {
        return REFUND_JOBS.BATCH_ID.eq(batchId).and(REFUND_JOBS.BATCH_STATUS.in(CLOSED));
    }

    /** The refunds that are queued, being sent or being retried, and that the provider has not accepted yet. */
    static Condition isInFlight(long batchId) {
        return REFUND_JOBS.BATCH_ID.eq(batchId).and(REFUND_JOBS.BATCH_STATUS.in(WAITING_FOR_PROVIDER));
    }

    static boolean isInFlight(String status) {
        return WAITING_FOR_PROVIDER.contains(status);
    }

    /** Whether the refund waits for something about its own payment, such as a dispute, and not for the provider or an operator. */
    static boolean isOnHold(String status) {
        return LineResult.Outcome.of(status) == LineResult.Outcome.WAITING
                && !PENDING.equals(status)
                && !isInFlight(status);
    }

    /**
     * Cancels some of the refunds that cannot have been paid, and returns whether it cancelled any. The newest come first, because the
     * dispatcher sends the oldest first. In the same order, a slow cancel would arrive at each refund just after its send.
     */
    static boolean cancel(Transactions transactions, Cancellations cancellations, long batchId) {
        // Only leaves out refunds that are not worth a try. The core decides, under each payment's lock.
        List<Long> candidates = transactions.read(tx -> tx.select(REFUND_JOBS.ID)
                .from(BY_STATUS)
                .where(isOpen(batchId), REFUND_JOBS.BATCH_STATUS.ne(PENDING))
                .and(DSL.or(
                        REFUND_JOBS.FIRST_SENT_AT.isNull(),
                        REFUND_JOBS.NEXT_ACTION.eq(NextAction.SEND),
                        REFUND_JOBS.REVIEW_REASON.ne(ReviewReason.OUTCOME_UNKNOWN)))
                .orderBy(REFUND_JOBS.ID.desc())
                .fetch(REFUND_JOBS.ID));

        int cancelled = 0;
        for (long id : candidates) {
            CancellationResult result = cancellations.cancelById(id, "batch " + batchId, BATCH_CANCELLED);
            if (result instanceof CancellationResult.Cancelled && ++cancelled == CANCELS_PER_STEP) {
                break;
            }
        }
        return cancelled > 0;
    }
}

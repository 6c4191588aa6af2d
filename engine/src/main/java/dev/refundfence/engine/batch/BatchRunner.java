package dev.refundfence.engine.batch;

import static dev.refundfence.engine.schema.Tables.BATCHES;
import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;

import dev.refundfence.core.NextAction;
import dev.refundfence.engine.db.DatabaseClock;
import dev.refundfence.engine.db.RecoveryMode;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.fence.CancelRule;
import dev.refundfence.engine.fence.LockedRefund;
import dev.refundfence.engine.fence.Transitions;
import dev.refundfence.engine.intake.RefundIntake;
import dev.refundfence.engine.schema.tables.records.BatchesRecord;
import dev.refundfence.engine.types.BatchState;
import dev.refundfence.refund.RefundState;
import dev.refundfence.sql.TransactionResult;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Predicate;
import org.jooq.Condition;
import org.jooq.impl.DSL;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Does the background work of all open batches, one bounded step of each in turn (docs/explanation/batches.md). It
 * remembers nothing between steps. A step commits only if no other runner has handled its lines meanwhile. So
 * a process may die at any point, and any number may run at once. A failed step is retried, and
 * {@link BatchReports#stuckBatchIds} reports a batch whose steps keep failing. Thread-safe.
 */
public final class BatchRunner {
    private static final Logger LOG = LoggerFactory.getLogger(BatchRunner.class);
    private static final int CANCELS_PER_STEP = 300;
    private static final Duration PREVIEW_LIFETIME = Duration.ofDays(7);
    private static final Condition IS_EXPIRED_PREVIEW = BATCHES.STATE
            .eq(BatchState.CHECKED)
            .and(BATCHES.CHANGED_AT.lt(DatabaseClock.nowPlus(PREVIEW_LIFETIME.negated())));

    private final Transactions transactions;
    private final RefundIntake intake;
    private final ProviderAccess providers;
    private final Duration lease;
    private final String runnerId = UUID.randomUUID().toString();

    /** Other runners leave a batch alone for {@code lease} after this one has advanced it. That saves work; safety does not need it. */
    public BatchRunner(Transactions transactions, RefundIntake intake, ProviderAccess providers, Duration lease) {
        this.transactions = transactions;
        this.intake = intake;
        this.providers = providers;
        this.lease = lease;
    }

    /**
     * Checks one chunk of each uploaded batch, deletes one chunk of each abandoned upload, and cancels old previews. May wait for providers.
     * Returns whether any batch made progress, so that the next call should follow at once. Throws only if the batches
     * cannot be listed.
     */
    public boolean checkUploadedBatches() {
        return stepEachBatch(
                BATCHES.STATE
                        .in(BatchState.UPLOADING, BatchState.CHECKING)
                        .and(BATCHES.CHECK_RETRY_AT.isNull().or(BATCHES.CHECK_RETRY_AT.le(DatabaseClock.NOW)))
                        .or(IS_EXPIRED_PREVIEW),
                batch -> switch (batch.getState()) {
                    case CHECKING ->
                        batch.getSourceLine() == null
                                ? new BatchCheck(transactions, intake, providers, batch).checkChunk()
                                : stepUnpaidLines(batch, UnpaidLines::copyChunk);
                    case CHECKED -> cancelExpiredPreview(batch.getId());
                    default -> new BatchUploads(transactions).deleteChunkIfAbandoned(batch.getId());
                });
    }

    /**
     * Its lines stay in the inbox if they waited for an approver, or were to be checked again. A caller hears of the cancel by the event {@code batch.finished}.
     */
    private boolean cancelExpiredPreview(long id) {
        return transactions.run(sql -> {
            BatchesRecord row = Objects.requireNonNull(BatchRows.lock(sql, id));
            if (row.getState() != BatchState.CHECKED) {
                return TransactionResult.rollBack(false);
            }
            if (row.getNeedsApproval() || row.getSourceId() != null) {
                new UnpaidLines(sql, row).beginCount();
            }
            String note = "nobody has started it within " + PREVIEW_LIFETIME.toDays() + " days";
            BatchRows.changeToCancelled(sql, row, Transitions.SYSTEM_ACTOR, note);
            return TransactionResult.commit(true);
        });
    }

    /**
     * Gives each started batch a due state change, or accepts or cancels some lines, and counts some unpaid lines. Calls no provider. True if
     * any batch made progress.
     */
    public boolean advanceStartedBatches() {
        boolean moved = stepEachBatch(
                BATCHES.STATE.in(BatchState.RUNNING, BatchState.PAUSED, BatchState.CANCELLED),
                this::advanceStartedBatch);
        List<BatchesRecord> counting = transactions.read(
                sql -> sql.fetch(BATCHES.forceIndex("ix_batches_recount"), BATCHES.RECOUNT_LINE.isNotNull()));
        return stepEach(counting, batch -> stepUnpaidLines(batch, UnpaidLines::countChunk)) || moved;
    }

    private boolean stepUnpaidLines(BatchesRecord batch, Predicate<UnpaidLines> step) {
        return transactions.write(sql ->
                step.test(new UnpaidLines(sql, Objects.requireNonNull(BatchRows.lock(sql, batch.getId())))));
    }

    private boolean stepEachBatch(Condition which, Predicate<BatchesRecord> step) {
        List<BatchesRecord> open = transactions.read(sql -> sql.selectFrom(BATCHES.forceIndex("ix_batches_open"))
                .where(BATCHES.ENDED_AT.isNull(), which)
                .and(DSL.or(
                        BATCHES.RUNNER.isNull(),
                        BATCHES.RUNNER.eq(runnerId),
                        BATCHES.RUNNER_UNTIL.le(DatabaseClock.NOW)))
                .fetch());
        return stepEach(open, step);
    }

    private boolean stepEach(List<BatchesRecord> batches, Predicate<BatchesRecord> step) {
        boolean moved = false;
        for (BatchesRecord batch : batches) {
            try {
                if (step.test(batch)) {
                    moved = true;
                    takeLease(batch);
                }
            } catch (RuntimeException e) {
                // One batch must not stop the others.
                LOG.warn("a step of batch {} failed, and will be repeated", batch.getId(), e);
            }
        }
        return moved;
    }

    private boolean advanceStartedBatch(BatchesRecord batch) {
        if (transactions.read(sql -> sql.fetchValue(RecoveryMode.IS_ON))) {
            return false;
        }
        boolean changed = transactions.run(sql -> {
            BatchesRecord row = Objects.requireNonNull(BatchRows.lock(sql, batch.getId()));
            boolean hasNewState = new BatchStateMonitor(sql, row).applyDueChange();
            return new UnpaidLines(sql, row).beginCountIfDue() || hasNewState
                    ? TransactionResult.commit(true)
                    : TransactionResult.rollBack(false);
        });
        if (changed) {
            return true;
        }
        if (!BatchRows.hasLinesToAcceptOrCancel(batch)) {
            return false;
        }
        if (batch.getState() == BatchState.CANCELLED) {
            return cancelOpenRefunds(batch);
        }
        return BatchRows.maySend(batch) && new BatchAcceptance(transactions, intake, providers, batch).step();
    }

    /**
     * Cancels the batch's refunds that cannot have been paid, each under its payment's lock, so no worker can start to send it
     * meanwhile. They are few, unless many are held or in review. Returns whether anything has changed.
     */
    private boolean cancelOpenRefunds(BatchesRecord batch) {
        List<Long> candidates = transactions.read(sql -> sql.select(REFUND_JOBS.ID)
                .from(REFUND_JOBS.forceIndex("ix_refund_jobs_batch"))
                .where(BatchReports.isOpenRefundOf(batch.getId()))
                .and(DSL.or(
                        REFUND_JOBS.FIRST_SENT_AT.isNull(),
                        REFUND_JOBS.NEXT_ACTION.eq(NextAction.SEND),
                        REFUND_JOBS.STATE.eq(RefundState.MANUAL_REVIEW)))
                .fetch(REFUND_JOBS.ID));
        int cancelled = 0;
        for (long id : candidates) {
            if (transactions.write(sql -> CancelRule.cancelWithBatch(LockedRefund.lock(sql, id)))
                    && ++cancelled == CANCELS_PER_STEP) {
                return true;
            }
        }
        return transactions.write(sql -> sql.update(BATCHES)
                        .set(BATCHES.CANCELLED_LINES, batch.getLineCount())
                        .where(BATCHES.ID.eq(batch.getId()), BATCHES.CANCELLED_LINES.lt(batch.getLineCount()))
                        .and(BATCHES.ACCEPTED_LINES.eq(batch.getAcceptedLines()))
                        .execute())
                == 1;
    }

    // Called only after a step has made progress, so that a runner whose steps fail does not keep others from trying.
    private void takeLease(BatchesRecord batch) {
        transactions.write(sql -> sql.update(BATCHES)
                .set(BATCHES.RUNNER, runnerId)
                .set(BATCHES.RUNNER_UNTIL, DatabaseClock.nowPlus(lease))
                .where(BATCHES.ID.eq(batch.getId()))
                .execute());
    }
}

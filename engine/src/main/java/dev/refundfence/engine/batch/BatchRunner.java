package dev.refundfence.engine.batch;

import static dev.refundfence.engine.schema.Tables.BATCHES;

import dev.refundfence.engine.db.DatabaseClock;
import dev.refundfence.engine.db.RecoveryMode;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.intake.Cancellations;
import dev.refundfence.engine.intake.LineIntake;
import dev.refundfence.engine.intake.PaymentIntake;
import dev.refundfence.engine.refund.Transitions;
import dev.refundfence.engine.schema.tables.records.BatchesRecord;
import dev.refundfence.engine.types.BatchState;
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

    private static final Duration PREVIEW_LIFETIME = Duration.ofDays(7);
    private static final Condition IS_EXPIRED_PREVIEW = BATCHES.STATE
            .eq(BatchState.CHECKED)
            .and(BATCHES.CHANGED_AT.lt(DatabaseClock.nowPlus(PREVIEW_LIFETIME.negated())));

    private final Transactions transactions;
    private final LineIntake intake;
    private final PaymentIntake paymentIntake;
    private final Cancellations cancellations;
    private final BatchUploads uploads;
    private final BatchProviders providers;
    private final Duration lease;
    private final String runnerId = UUID.randomUUID().toString();

    /** Other runners leave a batch alone for {@code lease} after this one has advanced it. That saves work; safety does not need it. */
    public BatchRunner(
            Transactions transactions,
            LineIntake intake,
            PaymentIntake paymentIntake,
            Cancellations cancellations,
            BatchUploads uploads,
            BatchProviders providers,
            Duration lease) {
        this.paymentIntake = paymentIntake;
        this.cancellations = cancellations;
        this.uploads = uploads;
        this.transactions = transactions;
        this.intake = intake;
        this.providers = providers;
        this.lease = lease;
    }

    /**
     * Checks one chunk of each uploaded batch, deletes one chunk of each abandoned upload, and updates or cancels previews. May wait for
     * providers. Returns whether any batch made progress, so that the next call should follow at once. Throws only if the batches cannot be
     * listed.
     */
    public boolean checkUploadedBatches() {
        return stepEachBatch(
                BATCHES.STATE
                        .in(BatchState.UPLOADING, BatchState.CHECKING)
                        .and(BATCHES.CHECK_RETRY_AT.isNull().or(BATCHES.CHECK_RETRY_AT.le(DatabaseClock.NOW)))
                        .or(IS_EXPIRED_PREVIEW)
                        .or(BATCHES.STATE.eq(BatchState.CHECKED).and(BATCHES.UPDATED_LINES.isNotNull())),
                batch -> switch (batch.getState()) {
                    case CHECKING ->
                        batch.getSourceLine() == null
                                ? new BatchCheck(transactions, intake, providers, batch).checkChunk()
                                : Rechecks.copyChunk(transactions, batch);
                    case CHECKED ->
                        batch.getUpdatedLines() == null
                                ? cancelExpiredPreview(batch.getId())
                                : PreviewUpdates.updateChunk(transactions, batch.getId());
                    default -> uploads.deleteChunkIfAbandoned(batch.getId());
                });
    }

    /**
     * Cancels a preview that was never started. If it was waiting for an approver, its lines go to the inbox. The caller is notified by the
     * event {@code batch.finished}.
     */
    private boolean cancelExpiredPreview(long id) {
        return transactions.run(tx -> {
            BatchesRecord row = Objects.requireNonNull(BatchRows.lock(tx, id));
            if (row.getState() != BatchState.CHECKED) {
                return TransactionResult.rollBack(false);
            }
            row.setNeedsCount(row.getNeedsApproval());
            String note = "the batch was not started within " + PREVIEW_LIFETIME.toDays() + " days";
            BatchRows.changeToCancelled(tx, row, Transitions.SYSTEM_ACTOR, note);
            return TransactionResult.commit(true);
        });
    }

    /**
     * Advances each started batch by one step: changes its state, submits some lines, or cancels some refunds. Calls no provider. Returns
     * whether any batch made progress.
     */
    public boolean advanceStartedBatches() {
        return stepEachBatch(
                BATCHES.STATE.in(BatchState.RUNNING, BatchState.PAUSED, BatchState.CANCELLED),
                this::advanceStartedBatch);
    }

    /**
     * Counts the {@link UnpaidLines} of each batch that submits no more lines, until it has neither those nor open refunds. Reads all lines
     * of those batches, which takes seconds for 100,000. Returns whether any count has changed.
     */
    public boolean countUnpaidLines() {
        List<BatchesRecord> counted = transactions.read(tx -> tx.selectFrom(BATCHES)
                .where(BATCHES.NEEDS_COUNT.isTrue().or(BATCHES.ID.in(LinesOwedAgain.findBatches(tx))))
                .orderBy(BATCHES.ID.desc())
                .fetch());
        return stepEach(counted, batch -> !BatchRows.hasLinesToSubmit(batch) && countUnpaidLines(batch));
    }

    private boolean countUnpaidLines(BatchesRecord batch) {
        UnpaidLines.Count count = new UnpaidLines(transactions, batch).count();
        boolean mayChange = count.lines() > 0 || count.hasOpenRefund();
        if (mayChange == batch.getNeedsCount() && count.lines() == batch.getUnhandledLines()) {
            return false;
        }
        return transactions.write(tx -> {
            BatchesRecord row = Objects.requireNonNull(BatchRows.lock(tx, batch.getId()));
            if (!Objects.equals(row.getHandledUntil(), batch.getHandledUntil())) {
                return false;
            }
            row.setUnhandledLines(count.lines());
            row.setNeedsCount(mayChange);
            row.update();
            return true;
        });
    }

    private boolean stepEachBatch(Condition which, Predicate<BatchesRecord> step) {
        List<BatchesRecord> open = transactions.read(tx -> tx.selectFrom(BATCHES.forceIndex("ix_batches_open"))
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
                LOG.warn("a step of batch {} failed, and will be retried", batch.getId(), e);
            }
        }
        return moved;
    }

    private boolean advanceStartedBatch(BatchesRecord batch) {
        if (transactions.read(tx -> tx.fetchValue(RecoveryMode.IS_ON))) {
            return false;
        }
        if (batch.getReplacedBy() != null && BatchRows.hasLinesToSubmit(batch)) {
            return transactions.write(tx -> Corrections.rejectWaitingChunk(tx, batch.getId()));
        }
        boolean hasNewState = transactions.run(tx -> {
            BatchesRecord row = Objects.requireNonNull(BatchRows.lock(tx, batch.getId()));
            return new BatchStateMonitor(tx, row).applyDueChange()
                    ? TransactionResult.commit(true)
                    : TransactionResult.rollBack(false);
        });
        if (hasNewState) {
            return true;
        }
        if (batch.getState() == BatchState.CANCELLED) {
            return BatchRefunds.cancel(transactions, cancellations, batch.getId());
        }
        return BatchRows.hasLinesToSubmit(batch)
                && BatchRows.maySubmit(batch)
                && new BatchAcceptance(transactions, intake, paymentIntake, providers, batch).step();
    }

    // Called only after a step has made progress, so that a runner whose steps fail does not keep others from trying.
    private void takeLease(BatchesRecord batch) {
        transactions.write(tx -> tx.update(BATCHES)
                .set(BATCHES.RUNNER, runnerId)
                .set(BATCHES.RUNNER_UNTIL, DatabaseClock.nowPlus(lease))
                .where(BATCHES.ID.eq(batch.getId()))
                .execute());
    }
}

package dev.refundfence.engine.batch;

import static dev.refundfence.engine.schema.Tables.BATCHES;
import static dev.refundfence.engine.schema.Tables.BATCH_VERDICTS;

import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.schema.tables.records.BatchVerdictsRecord;
import dev.refundfence.engine.schema.tables.records.BatchesRecord;
import dev.refundfence.engine.types.BatchState;
import dev.refundfence.engine.types.LineVerdict;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * Takes a line out of a preview once its submission is certain to be stopped. For example, Ann cancels a customer's line in Monday's file
 * for a voucher, while Tuesday's file with the same payment awaits approval. That preview must no longer promise the refund.
 *
 * <p>No money depends on this. {@code batches.updated_lines} is the cursor of a preview's update, and null if none is due.
 */
final class PreviewUpdates {

    private static final int LINES_PER_CHUNK = 500;

    private PreviewUpdates() {}

    /** Restarts the update of each of the caller's previews. Call it after the commit that has withdrawn or handled a line. */
    static void request(Transactions transactions, String caller) {
        List<Long> previews = transactions.read(tx -> tx.select(BATCHES.ID)
                .from(BATCHES.forceIndex("ix_batches_open"))
                .where(BATCHES.ENDED_AT.isNull(), BATCHES.CALLER.eq(caller))
                .and(BATCHES.STATE.in(BatchState.CHECKING, BatchState.CHECKED))
                .fetch(BATCHES.ID));
        for (long id : previews) {
            transactions.write(tx -> tx.update(BATCHES)
                    .set(BATCHES.UPDATED_LINES, 0)
                    .where(BATCHES.ID.eq(id))
                    .execute());
        }
    }

    /** Updates the next lines, under the batch's lock, so that a new request waits. Returns false if there is nothing to do any more. */
    static boolean updateChunk(Transactions transactions, long batchId) {
        return transactions.write(tx -> {
            BatchesRecord batch = Objects.requireNonNull(BatchRows.lock(tx, batchId));
            Integer after = batch.getUpdatedLines();
            if (after == null || batch.getState() != BatchState.CHECKED) {
                return false;
            }
            List<CheckedLine> waiting = CheckedLine.readPage(tx, batchId, null, after, LINES_PER_CHUNK).stream()
                    .filter(line -> line.checked().getWaitingAt() != null)
                    .toList();
            Map<String, SuccessorKeys.Latest> byKey =
                    SuccessorKeys.findLatest(tx, batch.getCaller(), CheckedLine.refundKeys(waiting));
            LateWithdrawals late = LateWithdrawals.read(tx, batch, waiting);
            for (CheckedLine line : waiting) {
                Consumer<Tx> rejection = late.findRejection(line);
                if (Objects.requireNonNull(byKey.get(line.refundKey())).isWithdrawn()) {
                    markWithdrawn(tx, batch, line.checked());
                } else if (rejection != null && line.stopWaiting(tx)) {
                    rejection.accept(tx);
                    subtract(batch, line.checked());
                }
            }
            int next = after + LINES_PER_CHUNK;
            batch.setUpdatedLines(next < batch.getLineCount() ? Integer.valueOf(next) : null);
            batch.update();
            return true;
        });
    }

    /** Shows a waiting or rejected line of this locked batch as withdrawn. The key's tombstone is what keeps it from being paid. */
    static boolean markWithdrawn(Tx tx, BatchesRecord batch, BatchVerdictsRecord line) {
        boolean wasWaiting =
                tx.fetchExists(BATCH_VERDICTS, CheckedLine.is(line), BATCH_VERDICTS.WAITING_AT.isNotNull());
        int rows = tx.update(BATCH_VERDICTS)
                .set(BATCH_VERDICTS.VERDICT, LineVerdict.WITHDRAWN)
                .setNull(BATCH_VERDICTS.WAITING_AT)
                .setNull(BATCH_VERDICTS.CODE)
                .setNull(BATCH_VERDICTS.MESSAGE)
                .where(CheckedLine.is(line))
                .and(BATCH_VERDICTS.WAITING_AT.isNotNull().or(BATCH_VERDICTS.VERDICT.eq(LineVerdict.REJECTED)))
                .execute();
        if (wasWaiting && batch.getState() == BatchState.CHECKED) {
            subtract(batch, line);
        }
        return rows == 1;
    }

    private static void subtract(BatchesRecord batch, BatchVerdictsRecord line) {
        batch.setTotals(BatchRows.toJson(BatchRows.totals(batch).stream()
                .map(total -> total.withoutLine(line))
                .toList()));
        batch.update();
    }
}

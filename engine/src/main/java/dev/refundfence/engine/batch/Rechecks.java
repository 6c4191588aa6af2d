package dev.refundfence.engine.batch;

import static dev.refundfence.engine.schema.Tables.BATCHES;

import dev.refundfence.engine.db.Inserts;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.refund.Transitions;
import dev.refundfence.engine.schema.tables.records.BatchLinesRecord;
import dev.refundfence.engine.schema.tables.records.BatchesRecord;
import dev.refundfence.engine.types.BatchState;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jooq.Condition;
import org.jspecify.annotations.Nullable;

/** Makes a new batch of the lines that another has left unpaid, its <em>source</em>. The new batch is then checked like an upload. */
final class Rechecks {

    private Rechecks() {}

    /** A preview that was never started gives its lines back to its own source. */
    private static long sourceIdFor(BatchesRecord batch) {
        return batch.getStartedAt() == null && batch.getSourceId() != null ? batch.getSourceId() : batch.getId();
    }

    /** Selects the batches that were made by checking the lines of this one again. */
    static Condition isRecheckOf(BatchesRecord batch) {
        return BATCHES.ID.gt(batch.getId()).and(BATCHES.SOURCE_ID.eq(sourceIdFor(batch)));
    }

    /** The newest such batch that is started or can still be; null if there is none. */
    static @Nullable BatchesRecord findLast(Tx tx, BatchesRecord batch) {
        return tx.selectFrom(BATCHES.forceIndex("ix_batches_caller"))
                .where(BATCHES.CALLER.eq(batch.getCaller()), isRecheckOf(batch))
                .and(BATCHES.STARTED_AT.isNotNull().or(BATCHES.STATE.ne(BatchState.CANCELLED)))
                .orderBy(BATCHES.ID.desc())
                .limit(1)
                .fetchOne();
    }

    /** Stores the new batch without its lines. It takes over the file's hash, so that the same file leads to the new preview. */
    static BatchesRecord insert(Tx tx, BatchesRecord locked, Batches.Actor actor) {
        Batch old = Batch.of(locked);
        // Lines that no second operator has approved keep their author, who must not approve them.
        String uploader = old.uploadedBy() != null && old.approvedBy() == null ? old.uploadedBy() : actor.operator();
        BatchesRecord row = BatchUploads.newRow(
                tx,
                new BatchUploads.FileInfo(
                        old.caller(), uploader, old.name(), old.header(), old.format(), old.export(), null));
        row.setState(BatchState.CHECKING);
        row.setSha256(locked.getSha256());
        row.setSourceId(sourceIdFor(locked));
        row.setSourceLine(0);
        if (old.startedAt() != null) {
            row.setWaitingFile(null);
        }
        locked.setSha256(null);
        if (locked.getState() == BatchState.CHECKED) {
            BatchRows.changeToCancelled(
                    tx, locked, actor.name(), "the lines were moved to a new batch to be checked again");
        } else {
            locked.update();
        }
        if (old.correctsId() != null
                && old.startedAt() == null
                && Corrections.lockNewestVersion(tx, old.correctsId()).getId().equals(old.correctsId())) {
            Corrections.attach(tx, row, old.correctsId());
        }
        row.insert();
        return tx.fetchSingle(BATCHES, BATCHES.ID.eq(row.getId()));
    }

    /** Copies the next chunk of the source's unpaid lines. Returns false if another runner has done so, or the batch is cancelled. */
    static boolean copyChunk(Transactions transactions, BatchesRecord recheck) {
        int after = recheck.getSourceLine();
        BatchesRecord source = transactions.read(tx -> tx.fetchSingle(BATCHES, BATCHES.ID.eq(recheck.getSourceId())));
        List<UnpaidLines.Unpaid> unpaid = new UnpaidLines(transactions, source).readAfter(after);
        int next = after + UnpaidLines.LINES_PER_CHUNK;
        return transactions.write(tx -> {
            BatchesRecord row = Objects.requireNonNull(BatchRows.lock(tx, recheck.getId()));
            if (row.getState() != BatchState.CHECKING || !Objects.equals(row.getSourceLine(), after)) {
                return false;
            }
            List<BatchLinesRecord> copies = new ArrayList<>();
            for (UnpaidLines.Unpaid each : unpaid) {
                copies.add(copy(each.line().uploaded(), row.getId(), row.getLineCount() + copies.size() + 1));
            }
            Inserts.all(tx, copies);
            row.setLineCount(row.getLineCount() + copies.size());
            row.setSourceLine(next < source.getLineCount() ? Integer.valueOf(next) : null);
            if (row.getSourceLine() == null && row.getLineCount() == 0) {
                String note = "batch " + source.getId() + " has no unpaid lines";
                BatchRows.changeToCancelled(tx, row, Transitions.SYSTEM_ACTOR, note);
            } else {
                row.update();
            }
            return true;
        });
    }

    /** The copy keeps the cells, the key and the line number of the file. */
    private static BatchLinesRecord copy(BatchLinesRecord line, long batchId, int position) {
        BatchLinesRecord copy = new BatchLinesRecord();
        copy.from(line);
        copy.setBatchId(batchId);
        copy.setLine(position);
        if (copy.getRequest() == null && copy.getErrorCode() == null) {
            copy.setErrorCode(LineResult.LINE_ERASED);
            copy.setErrorMessage(
                    "this line's content was erased; if the refund is still owed, upload the line again with the same key");
        }
        return copy;
    }
}

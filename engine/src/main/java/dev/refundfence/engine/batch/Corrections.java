package dev.refundfence.engine.batch;

import static dev.refundfence.engine.schema.Tables.BATCHES;
import static dev.refundfence.engine.schema.Tables.BATCH_VERDICTS;

import dev.refundfence.engine.db.OperatorActions;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.schema.tables.records.BatchesRecord;
import dev.refundfence.engine.types.BatchPauseReason;
import dev.refundfence.engine.types.BatchState;
import dev.refundfence.engine.types.LineVerdict;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jooq.Condition;
import org.jooq.Record1;
import org.jooq.Select;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/**
 * Links a corrected file to the batch that it corrects, and replaces that batch when the correction is approved.
 *
 * <p>The versions of a file form a chain, because a correction always attaches to the newest version. For example, Ann corrects batch 1
 * twice. Batch 3 then corrects batch 2, which can no longer be approved, and approving batch 3 replaces both. A batch that checks the
 * lines of another again is a version too. Each method runs in an open transaction, and locks newer batches before older ones.
 */
final class Corrections {

    private static final int LINES_PER_STEP = 5_000;
    static final String REPLACED_MESSAGE =
            "operation_key: a corrected file replaced this batch before the line was submitted; see batch ";

    private static final Condition IS_PENDING = DSL.and(
            BATCHES.ENDED_AT.isNull(),
            BATCHES.STATE.in(BatchState.CHECKING, BatchState.CHECKED),
            BATCHES.CORRECTS_ID.isNotNull());

    /** The ids of the batches whose own correction is pending. */
    static final Select<Record1<Long>> AWAITING_CORRECTION =
            DSL.select(BATCHES.CORRECTS_ID).from(BATCHES).where(IS_PENDING);

    private Corrections() {}

    /** Whether a correction of this batch can still be approved. The batch must then not start, resume or be checked again. */
    static boolean isPending(Tx tx, BatchesRecord locked) {
        return findPending(tx, locked) != null;
    }

    /** The newest correction that would replace this batch. The versions between them may have been cancelled, or have expired. */
    static @Nullable BatchesRecord findPending(Tx tx, BatchesRecord batch) {
        return tx
                .selectFrom(BATCHES.forceIndex("ix_batches_open"))
                .where(IS_PENDING, BATCHES.CALLER.eq(batch.getCaller()))
                .orderBy(BATCHES.ID.desc())
                .fetch()
                .stream()
                .filter(correction -> readOlderVersions(tx, correction).stream()
                        .anyMatch(older -> older.getId().equals(batch.getId())))
                .findFirst()
                .orElse(null);
    }

    /**
     * Makes {@code correction} correct the newest version of a batch, without storing it, and pauses the versions that have lines to
     * submit. They stay paused if the correction is cancelled or expires, because somebody has said that they are wrong. For the same reason, a preview now needs an approval.
     */
    static void attach(Tx tx, BatchesRecord correction, long correctedId) {
        BatchesRecord newest = lockNewestVersion(tx, correctedId);
        String operator = correction.getUploadedBy();
        if (operator == null || !newest.getCaller().equals(correction.getCaller())) {
            throw new IllegalArgumentException(
                    "a correction needs an operator, and the caller of the batch that it corrects");
        }
        correction.setCorrectsId(newest.getId());
        for (BatchesRecord version : readOlderVersions(tx, correction)) {
            BatchesRecord older = Objects.requireNonNull(BatchRows.lock(tx, version.getId()));
            if (older.getStartedAt() != null && BatchRows.hasLinesToSubmit(older)) {
                BatchRows.changeToPaused(tx, older, BatchPauseReason.OPERATOR, operator, null);
                Batches.auditIfByOperator(
                        tx, older, operator, OperatorActions.Kind.PAUSE_BATCH, "a corrected file was uploaded");
            } else if (older.getStartedAt() == null && !older.getNeedsApproval()) {
                older.setNeedsApproval(true);
                older.update();
            }
        }
    }

    static BatchesRecord lockNewestVersion(Tx tx, long id) {
        BatchesRecord version = tx.fetchSingle(BATCHES, BATCHES.ID.eq(id));
        Long next = findNextVersion(tx, version);
        if (next == null) {
            version = Objects.requireNonNull(BatchRows.lock(tx, id));
            next = findNextVersion(tx, version);
        }
        return next == null ? version : lockNewestVersion(tx, next);
    }

    private static @Nullable Long findNextVersion(Tx tx, BatchesRecord batch) {
        if (batch.getReplacedBy() != null) {
            return batch.getReplacedBy();
        }
        BatchesRecord next = findPending(tx, batch);
        if (next == null) {
            next = Rechecks.findLast(tx, batch);
        }
        return next == null ? null : next.getId();
    }

    /** The batches that approving this correction replaces, the newest first. */
    static List<BatchesRecord> readOlderVersions(Tx tx, BatchesRecord correction) {
        List<BatchesRecord> versions = new ArrayList<>();
        Long id = correction.getCorrectsId();
        while (id != null) {
            BatchesRecord older = tx.fetchSingle(BATCHES, BATCHES.ID.eq(id));
            if (older.getReplacedBy() != null) {
                break;
            }
            versions.add(older);
            id = older.getCorrectsId() == null ? older.getSourceId() : older.getCorrectsId();
        }
        return versions;
    }

    /** The earlier versions that another correction has already replaced, and whose dropped lines may still be in the inbox. */
    static List<BatchesRecord> readReplacedVersionsInInbox(Tx tx, BatchesRecord correction) {
        return tx.selectFrom(BATCHES)
                .where(BATCHES.ID.in(readEarlierIds(tx, correction)))
                .and(BATCHES.REPLACED_BY.ne(correction.getId()))
                .and(BATCHES.NEEDS_COUNT.isTrue())
                .fetch();
    }

    /** Whether the batch is a correction or was replaced by one, or checks the lines of such a batch again. */
    static boolean hasOtherVersions(Tx tx, BatchesRecord batch) {
        return batch.getCorrectsId() != null
                || batch.getReplacedBy() != null
                || (batch.getSourceId() != null
                        && hasOtherVersions(tx, tx.fetchSingle(BATCHES, BATCHES.ID.eq(batch.getSourceId()))));
    }

    /** All batches that this one corrects or checks again, directly or not, even those that are already replaced. */
    static List<Long> readEarlierIds(Tx tx, BatchesRecord batch) {
        Long id = batch.getCorrectsId() == null ? batch.getSourceId() : batch.getCorrectsId();
        return id == null
                ? List.of()
                : Stream.concat(Stream.of(id), readEarlierIds(tx, tx.fetchSingle(BATCHES, BATCHES.ID.eq(id))).stream())
                        .toList();
    }

    /** The newest correction of this batch that was cancelled, or has expired; null if there is none. */
    static @Nullable BatchesRecord findAbandoned(Tx tx, BatchesRecord batch) {
        return tx.selectFrom(BATCHES.forceIndex("ix_batches_caller"))
                .where(
                        BATCHES.CALLER.eq(batch.getCaller()),
                        BATCHES.ID.gt(batch.getId()),
                        BATCHES.CORRECTS_ID.eq(batch.getId()))
                .and(BATCHES.STATE.eq(BatchState.CANCELLED))
                .and(BATCHES.STARTED_AT.isNull())
                .orderBy(BATCHES.ID.desc())
                .limit(1)
                .fetchOne();
    }

    /** False for a preview that somebody has cancelled, or whose lines were moved to a new batch. */
    static boolean hasLinesThatMayBeOwed(BatchesRecord batch) {
        return batch.getStartedAt() != null || batch.getState() != BatchState.CANCELLED || batch.getNeedsCount();
    }

    /**
     * Stops the older versions from submitting any more lines. Their refunds continue, because the correction has skipped those lines.
     *
     * @param areDroppedLinesConfirmed whether the approver has confirmed that nothing is owed for the lines that the correction lacks
     */
    static void replace(
            Tx tx,
            BatchesRecord correction,
            CorrectionComparison comparison,
            String approver,
            boolean areDroppedLinesConfirmed) {
        for (BatchesRecord version : readOlderVersions(tx, correction)) {
            BatchesRecord older = Objects.requireNonNull(BatchRows.lock(tx, version.getId()));
            if (!hasLinesThatMayBeOwed(older)) {
                continue;
            }
            String note = "replaced by batch " + correction.getId();
            older.setNeedsCount(true);
            older.setReplacedBy(correction.getId());
            storeFixedLines(tx, older, comparison);
            Instant unpaidUntil = comparison.lastUnpaidAt(older.getId());
            if (areDroppedLinesConfirmed && unpaidUntil != null) {
                older.setHandledUntil(Collections.max(
                        List.of(unpaidUntil, Objects.requireNonNullElse(older.getHandledUntil(), unpaidUntil))));
                Batches.auditIfByOperator(
                        tx,
                        older,
                        approver,
                        OperatorActions.Kind.HANDLE_BATCH,
                        note + "; the dropped lines are not owed: "
                                + comparison.summarize().dropped().digest());
            }
            if (older.getState() == BatchState.CHECKED) {
                // The file's hash stays, so that uploading the wrong file again leads to this batch.
                older.setOnTrial(false);
                BatchRows.changeState(tx, older, BatchState.CANCELLED, approver, note);
            } else if (older.getStartedAt() != null && BatchRows.hasLinesToSubmit(older)) {
                // Its pause ends, because the runner now only rejects its waiting lines.
                BatchRows.changeState(tx, older, BatchState.RUNNING, approver, null);
            } else {
                older.update();
            }
        }
        readReplacedVersionsInInbox(tx, correction).forEach(older -> storeFixedLines(tx, older, comparison));
    }

    private static void storeFixedLines(Tx tx, BatchesRecord older, CorrectionComparison comparison) {
        comparison
                .fixedLines(older.getId())
                .forEach((line, fixedIn) -> tx.update(BATCH_VERDICTS)
                        .set(BATCH_VERDICTS.FIXED_IN_BATCH, fixedIn.batchId())
                        .set(BATCH_VERDICTS.FIXED_IN_LINE, fixedIn.line())
                        .where(BATCH_VERDICTS.BATCH_ID.eq(older.getId()), BATCH_VERDICTS.LINE.eq(line))
                        .execute());
    }

    /** Rejects some of the lines that still wait in a replaced batch. Returns whether the row was written. */
    static boolean rejectWaitingChunk(Tx tx, long id) {
        BatchesRecord row = Objects.requireNonNull(BatchRows.lock(tx, id));
        int until = Math.min(row.getAcceptedLines() + LINES_PER_STEP, row.getLineCount());
        tx.update(BATCH_VERDICTS)
                .set(BATCH_VERDICTS.VERDICT, LineVerdict.REJECTED)
                .set(BATCH_VERDICTS.CODE, LineResult.REPLACED)
                .set(BATCH_VERDICTS.MESSAGE, REPLACED_MESSAGE + row.getReplacedBy())
                .setNull(BATCH_VERDICTS.WAITING_AT)
                .where(BATCH_VERDICTS.BATCH_ID.eq(id), BATCH_VERDICTS.LINE.between(row.getAcceptedLines() + 1, until))
                .and(BATCH_VERDICTS.WAITING_AT.isNotNull())
                .execute();
        row.setAcceptedLines(until);
        row.setOnTrial(false);
        return row.update() == 1;
    }
}

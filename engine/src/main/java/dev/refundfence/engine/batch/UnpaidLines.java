package dev.refundfence.engine.batch;

import static dev.refundfence.engine.schema.Tables.BATCHES;
import static dev.refundfence.engine.schema.Tables.BATCH_LINES;
import static dev.refundfence.engine.schema.Tables.BATCH_VERDICTS;
import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;

import dev.refundfence.core.OperationKey;
import dev.refundfence.engine.books.PaymentTables;
import dev.refundfence.engine.db.DatabaseClock;
import dev.refundfence.engine.db.Inserts;
import dev.refundfence.engine.fence.Transitions;
import dev.refundfence.engine.schema.tables.records.BatchLinesRecord;
import dev.refundfence.engine.schema.tables.records.BatchVerdictsRecord;
import dev.refundfence.engine.schema.tables.records.BatchesRecord;
import dev.refundfence.engine.schema.tables.records.RefundJobsRecord;
import dev.refundfence.engine.types.BatchState;
import dev.refundfence.engine.types.LineVerdict;
import dev.refundfence.refund.RefundState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jooq.DSLContext;
import org.jspecify.annotations.Nullable;

/**
 * Counts the lines that a batch has left unpaid, for the inbox, and copies them into the batch that checks them again. Both go a chunk at a
 * time (docs/explanation/batches.md).
 *
 * <p>For example, a batch of 300 lines is cancelled after 40, and the inbox says that 260 are unpaid. A corrected file takes over 250 of
 * their keys, and the inbox then says 10.
 *
 * @param row the batch's row, locked in the transaction of {@code sql}
 */
record UnpaidLines(DSLContext sql, BatchesRecord row) {
    private static final int LINES_PER_CHUNK = 500;

    /** {@code predecessor}: the refund whose successor key the line gets; null if the line keeps its key. */
    private record Unpaid(BatchLinesRecord line, @Nullable RefundJobsRecord predecessor) {}

    /**
     * Begins a count when the batch has no more lines to accept, and again when further refunds have ended unpaid. Returns whether it has
     * changed the row.
     */
    boolean beginCountIfDue() {
        Integer counted = row.getCountedFailures();
        boolean letsCountFinish = counted != null && row.getRecountLine() != null && row.getEndedAt() == null;
        if (row.getStartedAt() == null || BatchRows.hasLinesToAcceptOrCancel(row) || letsCountFinish) {
            return false;
        }
        if (!noteFailures()) {
            return false;
        }
        if (row.getCountedFailures() > 0 || row.getState() == BatchState.CANCELLED || hasRefusedLine()) {
            beginCount();
        }
        row.update();
        return true;
    }

    /** Returns whether this is the first time, or the number of refunds that have ended unpaid has changed. */
    private boolean noteFailures() {
        Integer before = row.getCountedFailures();
        row.setCountedFailures(sql.fetchCount(
                REFUND_JOBS.forceIndex("ix_refund_jobs_batch"),
                REFUND_JOBS.BATCH_ID.eq(row.getId()),
                REFUND_JOBS.BATCH_STATUS.in(RefundState.FAILED.word(), RefundState.CANCELLED.word())));
        if (before == null) {
            recountEarlierBatches();
        }
        return !row.getCountedFailures().equals(before);
    }

    boolean hasRefusedLine() {
        return sql.fetchExists(
                BATCH_VERDICTS.forceIndex("ix_batch_verdicts_verdict"),
                BATCH_VERDICTS.BATCH_ID.eq(row.getId()),
                BATCH_VERDICTS.VERDICT.eq(LineVerdict.REFUSED));
    }

    /** This batch may be their corrected file. Only older rows are locked, so two batches never wait for each other. */
    private void recountEarlierBatches() {
        List<Long> earlier = sql.select(BATCHES.ID)
                .from(BATCHES)
                .where(BATCHES.UNHANDLED_LINES.gt(0).or(BATCHES.RECOUNT_LINE.isNotNull()))
                .and(BATCHES.CALLER.eq(row.getCaller()))
                .and(BATCHES.ID.lt(row.getId()))
                .orderBy(BATCHES.ID.desc())
                .fetch(BATCHES.ID);
        for (long id : earlier) {
            BatchesRecord other = Objects.requireNonNull(BatchRows.lock(sql, id));
            if (other.getUnhandledLines() > 0 || other.getRecountLine() != null) {
                new UnpaidLines(sql, other).beginCount();
                other.update();
            }
        }
    }

    /**
     * Puts the lines that this batch was to check again back into the inbox, because it is cancelled unstarted. A preview that was never
     * in the inbox stays out.
     */
    void returnToSource() {
        BatchesRecord source = row.getSourceId() == null ? null : BatchRows.lock(sql, row.getSourceId());
        if (source != null
                && (source.getStartedAt() != null
                        || source.getSourceId() != null
                        || source.getChangedBy().equals(Transitions.SYSTEM_ACTOR))) {
            new UnpaidLines(sql, source).beginCount();
            source.update();
        }
    }

    /** Changes the row only in memory. */
    void beginCount() {
        row.setRecountLine(0);
        row.setRecountUnpaid(0);
        // A count that stands still from now on is reported as stuck.
        row.setRunnerUntil(DatabaseClock.read(sql));
    }

    /** Takes the lines that are unpaid now out of the inbox. Changes the row only in memory. */
    void leaveInbox() {
        if (row.getStartedAt() != null) {
            noteFailures();
        }
        row.setUnhandledLines(0);
        row.setRecountLine(null);
    }

    /** Counts the next chunk. Returns false if no count is under way. */
    boolean countChunk() {
        Integer after = row.getRecountLine();
        if (after == null) {
            return false;
        }
        row.setRecountUnpaid(row.getRecountUnpaid() + readChunk(row, after).size());
        row.setRecountLine(nextCursor(row, after));
        if (row.getRecountLine() == null) {
            row.setUnhandledLines(row.getRecountUnpaid());
        }
        row.update();
        return true;
    }

    /** Copies the next chunk of its source's unpaid lines into this batch. Returns false if it is complete or cancelled. */
    boolean copyChunk() {
        Integer after = row.getSourceLine();
        if (after == null || row.getState() != BatchState.CHECKING) {
            return false;
        }
        BatchesRecord source = sql.fetchSingle(BATCHES, BATCHES.ID.eq(row.getSourceId()));
        List<BatchLinesRecord> copies = new ArrayList<>();
        for (Unpaid unpaid : readChunk(source, after)) {
            copies.add(copy(unpaid, row.getLineCount() + copies.size() + 1));
        }
        Inserts.all(sql, copies);
        row.setLineCount(row.getLineCount() + copies.size());
        row.setSourceLine(nextCursor(source, after));
        if (row.getSourceLine() == null && row.getLineCount() == 0) {
            String note = "no line of batch " + source.getId() + " is left unpaid";
            BatchRows.changeToCancelled(sql, row, Transitions.SYSTEM_ACTOR, note);
        } else {
            row.update();
        }
        return true;
    }

    /** The copy keeps the cells and the line number of the file, so its result shows the key that the uploader knows. */
    private BatchLinesRecord copy(Unpaid unpaid, int position) {
        BatchLinesRecord copy = new BatchLinesRecord();
        copy.from(unpaid.line());
        copy.setBatchId(row.getId());
        copy.setLine(position);
        if (copy.getRequest() == null && copy.getErrorCode() == null) {
            copy.setErrorCode(LineResult.LINE_ERASED);
            copy.setErrorMessage(
                    "the line's content was erased; if it is still owed, upload it again with the same key");
        } else if (copy.getRequest() != null && unpaid.predecessor() != null) {
            var key = new OperationKey(SuccessorKeys.after(unpaid.predecessor().getOperationKey()));
            copy.setOperationKey(key.value());
            copy.setRequest(BatchRows.toJson(BatchRows.parseJson(copy.getRequest(), BatchLine.Request.class)
                    .withKey(key)));
        }
        return copy;
    }

    private static @Nullable Integer nextCursor(BatchesRecord batch, int after) {
        return after + LINES_PER_CHUNK < batch.getLineCount() ? Integer.valueOf(after + LINES_PER_CHUNK) : null;
    }

    private List<Unpaid> readChunk(BatchesRecord batch, int after) {
        List<CheckedLine> lines = CheckedLine.readPage(sql, batch.getId(), null, after, LINES_PER_CHUNK);
        List<String> keys =
                lines.stream().flatMap(line -> Stream.ofNullable(line.key())).toList();
        Map<String, RefundJobsRecord> refunds = SuccessorKeys.findLatest(sql, batch.getCaller(), keys);
        Set<String> corrected = readKeysInLaterBatches(batch, keys, refunds);
        Map<Long, Instant> handledAt = readHandledAt(refunds.values());
        List<Unpaid> unpaid = new ArrayList<>();
        for (CheckedLine line : lines) {
            RefundJobsRecord refund = refunds.get(line.key());
            if (!line.verdict().mayBeOwed()
                    || corrected.contains(line.key())
                    || (refund != null && isLeftToEarlierBatch(refund, line, batch))
                    || isHandled(batch.getHandledAt(), refund)
                    || (refund != null
                            && SuccessorKeys.hasEndedUnpaid(refund)
                            && isHandled(handledAt.get(refund.getBatchId()), refund))) {
                continue;
            }
            if (refund == null || SuccessorKeys.hasEndedUnpaid(refund)) {
                unpaid.add(new Unpaid(line.uploaded(), refund));
            } else if (!isTakenOverBy(refund, line, batch.getCreatedAt())) {
                // Example: the key has paid 4.50, and the line asks for all. The other 40.50 cannot be too much.
                boolean asksForRest = asksForAll(line) && isOfSamePayment(refund, line);
                unpaid.add(new Unpaid(line.uploaded(), asksForRest ? refund : null));
            }
        }
        return unpaid;
    }

    /**
     * The newest started file that has a key answers for it. Otherwise a wrong file's 45.00 would be offered beside the corrected 4.50. A
     * file that has skipped the key, or has left its line to this batch's refund, does not: it would not notice if that refund failed later.
     */
    private Set<String> readKeysInLaterBatches(
            BatchesRecord batch, List<String> keys, Map<String, RefundJobsRecord> refunds) {
        var laterLines = sql.select(BATCH_LINES, BATCH_VERDICTS, BATCHES.ID, BATCHES.CREATED_AT, BATCHES.STARTED_AT)
                .from(BATCHES.forceIndex("ix_batches_caller"))
                .straightJoin(BATCH_LINES.forceIndex("ix_batch_lines_key"))
                .on(BATCH_LINES.BATCH_ID.eq(BATCHES.ID), BATCH_LINES.OPERATION_KEY.in(keys))
                .straightJoin(BATCH_VERDICTS.forceIndex("PRIMARY"))
                .on(BATCH_VERDICTS.BATCH_ID.eq(BATCHES.ID), BATCH_VERDICTS.LINE.eq(BATCH_LINES.LINE))
                .where(BATCHES.CALLER.eq(batch.getCaller()), BATCHES.ID.gt(batch.getId()))
                .and(BATCH_VERDICTS.VERDICT.notIn(LineVerdict.KNOWN, LineVerdict.DUPLICATE))
                .and(BATCHES.STARTED_AT.isNotNull())
                .fetch();
        Set<String> answeredFor = new HashSet<>();
        for (var later : laterLines) {
            var line = new CheckedLine(later.value1(), later.value2());
            RefundJobsRecord refund = refunds.get(line.key());
            boolean isLeftToThisBatch = refund != null
                    && batch.getId().equals(refund.getBatchId())
                    && isLeftToEarlierBatch(
                            refund,
                            line,
                            later.into(BATCHES.ID, BATCHES.CREATED_AT, BATCHES.STARTED_AT)
                                    .into(BATCHES));
            if (!isLeftToThisBatch) {
                answeredFor.add(line.key());
            }
        }
        return answeredFor;
    }

    /**
     * Whether an earlier batch's refund pays this line, and was still open when the line's batch started. Only that earlier batch shows
     * the line if the refund fails. For example, a file with 15.00 is uploaded twice, and the first upload's refund is cancelled later.
     */
    private static boolean isLeftToEarlierBatch(RefundJobsRecord refund, CheckedLine line, BatchesRecord batch) {
        Instant startedAt = batch.getStartedAt();
        return refund.getBatchId() != null
                && refund.getBatchId() < batch.getId()
                && startedAt != null
                && (refund.getClosedAt() == null || refund.getClosedAt().isAfter(startedAt))
                && isTakenOverBy(refund, line, batch.getCreatedAt());
    }

    /** By the id of each refund's own batch, when that was marked as handled. The same key may have come again in another file. */
    private Map<Long, Instant> readHandledAt(Collection<RefundJobsRecord> refunds) {
        List<Long> ids = refunds.stream()
                .flatMap(refund -> Stream.ofNullable(refund.getBatchId()))
                .distinct()
                .toList();
        return sql.select(BATCHES.ID, BATCHES.HANDLED_AT)
                .from(BATCHES)
                .where(BATCHES.ID.in(ids))
                .fetchMap(BATCHES.ID, BATCHES.HANDLED_AT);
    }

    /** Operators may have paid a line that they have marked as handled. Only a refund that has ended since then is news. */
    private static boolean isHandled(@Nullable Instant handledAt, @Nullable RefundJobsRecord refund) {
        Instant endedAt = refund == null ? null : refund.getClosedAt();
        return handledAt != null && (endedAt == null || endedAt.isBefore(handledAt));
    }

    /**
     * Whether the refund under the line's key is the line's own, or its correction. For example, a cancelled line of 4.50 is paid as 45.00
     * by a single request. But a line of 45.00 that was refused, because its key had paid 4.50, stays unpaid.
     */
    private static boolean isTakenOverBy(RefundJobsRecord refund, CheckedLine line, Instant uploadedAt) {
        BatchVerdictsRecord checked = line.checked();
        boolean isSame = isOfSamePayment(refund, line)
                && (asksForAll(line)
                        ? PaymentTables.asksForAll(refund)
                        : refund.getAmountMinor().equals(checked.getAmountMinor()));
        boolean isLater = refund.getBatchId() == null
                ? refund.getCreatedAt().isAfter(uploadedAt)
                : refund.getBatchId() > checked.getBatchId();
        boolean wasKeyTaken = LineResult.KEY_CONFLICT.equals(checked.getCode())
                || LineResult.KEY_ENDED_UNPAID.equals(checked.getCode());
        return isSame || (isLater && !wasKeyTaken);
    }

    private static boolean isOfSamePayment(RefundJobsRecord refund, CheckedLine line) {
        return refund.getPaymentId().equals(line.checked().getPaymentId());
    }

    /** False for a line that is invalid or erased. */
    private static boolean asksForAll(CheckedLine line) {
        String request = line.uploaded().getRequest();
        return request != null
                && BatchRows.parseJson(request, BatchLine.Request.class).amountMinor() == null;
    }
}

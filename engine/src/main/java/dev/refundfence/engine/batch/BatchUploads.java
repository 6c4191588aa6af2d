package dev.refundfence.engine.batch;

import static dev.refundfence.engine.schema.Tables.BATCHES;
import static dev.refundfence.engine.schema.Tables.BATCH_LINES;

import dev.refundfence.core.Caller;
import dev.refundfence.core.Sha256;
import dev.refundfence.core.Truncate;
import dev.refundfence.engine.db.DatabaseClock;
import dev.refundfence.engine.db.Inserts;
import dev.refundfence.engine.db.OperatorActions;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.refund.Transitions;
import dev.refundfence.engine.schema.tables.records.BatchLinesRecord;
import dev.refundfence.engine.schema.tables.records.BatchesRecord;
import dev.refundfence.engine.types.BatchState;
import dev.refundfence.engine.types.LineVerdict;
import dev.refundfence.sql.DuplicateKeyException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/**
 * Stores uploaded files as batches, a chunk of lines at a time, so that memory does not grow with the file. Nothing is checked or paid
 * before the last line is stored. Thread-safe.
 */
public record BatchUploads(Transactions transactions) {
    /** The most lines that a file may have, without its header. */
    public static final int MAX_LINES = 1_000_000;

    /** The most characters that all cells of one line may have together. */
    public static final int MAX_LINE_LENGTH = 8_000;

    private static final int LINES_PER_CHUNK = 500;
    private static final int MAX_NAME_LENGTH = 200;
    private static final int MAX_ORDER_NUMBER_LENGTH = 128;
    private static final int MAX_CUSTOMER_LENGTH = 254;
    private static final Duration ABANDONED_AFTER = Duration.ofHours(1);

    /**
     * What is known of a file before its lines.
     *
     * @param operator the uploader, whose role is already checked; null if the caller itself uploads
     * @param header the cells of the first row
     * @param format the column separator, which the result file reuses
     * @param export null for a file in our own format
     * @param correctsId the batch of the same caller that the file corrects; null for none. Only an operator can correct a batch
     */
    public record FileInfo(
            Caller caller,
            @Nullable String operator,
            String name,
            List<String> header,
            String format,
            @Nullable Export export,
            @Nullable Long correctsId) {

        /** For a file in our own format that corrects no batch. */
        public FileInfo(Caller caller, @Nullable String operator, String name, List<String> header, String format) {
            this(caller, operator, name, header, format, null, null);
        }
    }

    /**
     * How an export was read. It is stored permanently, so it must hold no personal data.
     *
     * @param mapping the selected columns, in a form that only the file's parser reads
     * @param waitingFile the id of the {@linkplain PendingUploads waiting file}; null if it was not uploaded at the desk. A second batch of
     *     that file takes the place of the first, because the uploader has gone back to change a column
     */
    public record Export(
            String occasion, String mapping, @Nullable String waitingFile) {}

    /** {@code isNew} is false if the caller had already uploaded an identical file; {@code batch} is then that earlier batch, or the one that checks it again. */
    public record Uploaded(Batch batch, boolean isNew) {}

    /**
     * Stores the lines, and leaves the batch to be checked in the background. If {@code lines} or the database throws,
     * the upload never becomes a batch, and can simply be repeated.
     *
     * @param lines 1 to {@link #MAX_LINES} lines of at most {@link #MAX_LINE_LENGTH} characters
     * @param fileHash the SHA-256 of the file's bytes and, for an export, of how it was read; in lower-case hex
     */
    public Uploaded upload(FileInfo file, Iterator<BatchLine> lines, String fileHash) {
        // A file that was first uploaded on its own can still become a correction.
        String sha256 = file.correctsId() == null ? fileHash : Sha256.hex(fileHash + " corrects " + file.correctsId());
        Optional<Uploaded> earlier = findByFileHash(file.caller(), sha256);
        if (earlier.isPresent() && !releaseFileHash(earlier.get().batch().id())) {
            return earlier.get();
        }
        long id = transactions.write(tx -> {
            BatchesRecord row = newRow(tx, file);
            row.insert();
            return row.getId();
        });
        int stored = 0;
        while (lines.hasNext()) {
            List<BatchLinesRecord> chunk = new ArrayList<>();
            while (chunk.size() < LINES_PER_CHUNK && lines.hasNext()) {
                chunk.add(toLineRow(file, id, stored + chunk.size() + 1, lines.next()));
            }
            stored = appendLines(id, stored, chunk);
        }
        try {
            return finishUpload(id, stored, sha256, file.correctsId());
        } catch (DuplicateKeyException uploadedMeanwhile) {
            return findByFileHash(file.caller(), sha256).orElseThrow(() -> uploadedMeanwhile);
        }
    }

    /**
     * Releases the file's hash if its batch can pay nothing more and has unpaid lines, so that the same file can be uploaded as a new
     * batch. For example, ten payments were unknown, so the caller registers them and uploads the file again. The caller should then get a
     * new preview, not the old rejections.
     */
    private boolean releaseFileHash(long id) {
        return transactions.write(tx -> {
            BatchesRecord row = Objects.requireNonNull(BatchRows.lock(tx, id));
            Map<LineResult.Outcome, Integer> outcomes =
                    BatchReports.progress(tx, row).lines();
            boolean hasUnpaidLines = Stream.of(
                            LineResult.Outcome.REJECTED, LineResult.Outcome.FAILED, LineResult.Outcome.CANCELLED)
                    .anyMatch(outcome -> outcomes.getOrDefault(outcome, 0) > 0);
            boolean isEmptyPreview = row.getState() == BatchState.CHECKED && BatchRows.countPayableLines(row) == 0;
            // A script that uploads a replaced file again must not pay the lines that the correction has dropped.
            if (!hasUnpaidLines
                    || row.getReplacedBy() != null
                    || Corrections.isPending(tx, row)
                    || !(isEmptyPreview || row.getEndedAt() != null)) {
                return false;
            }

            if (isEmptyPreview) {
                BatchRows.changeToCancelled(tx, row, Transitions.SYSTEM_ACTOR, "the same file was uploaded again");
            } else {
                row.setSha256(null);
                row.update();
            }
            return true;
        });
    }

    private Optional<Uploaded> findByFileHash(Caller caller, String sha256) {
        return transactions
                .read(tx -> tx.fetchOptional(BATCHES, BATCHES.CALLER.eq(caller.value()), BATCHES.SHA256.eq(sha256)))
                .map(first -> new Uploaded(Batch.of(first), false));
    }

    /** A batch without lines, not inserted yet. */
    static BatchesRecord newRow(Tx tx, FileInfo file) {
        Instant now = DatabaseClock.read(tx);
        BatchesRecord row = tx.newRecord(BATCHES);
        row.setCaller(file.caller().value());
        row.setName(Truncate.text(file.name(), MAX_NAME_LENGTH));
        row.setUploadedBy(file.operator());
        row.setHeader(BatchRows.toJson(file.header()));
        row.setFormat(file.format());
        Export export = file.export();
        if (export != null) {
            row.setOccasion(export.occasion());
            row.setMapping(export.mapping());
            row.setWaitingFile(export.waitingFile());
        }
        row.setState(BatchState.UPLOADING);
        row.setTotals("[]");
        row.setNeedsApproval(file.operator() != null);
        row.setCreatedAt(now);
        row.setChangedBy(new Batches.Actor(Scope.of(file.caller()), file.caller(), file.operator()).name());
        row.setChangedAt(now);
        return row;
    }

    private static BatchLinesRecord toLineRow(FileInfo file, long id, int position, BatchLine line) {
        var row = new BatchLinesRecord();
        row.setBatchId(id);
        row.setLine(position);
        row.setFileLine(line.number());
        row.setCells(BatchRows.toJson(line.cells()));
        row.setOrderNumber(
                Truncate.textOrNull(cell(file, line, BatchLine.ORDER_NUMBER_COLUMN), MAX_ORDER_NUMBER_LENGTH));
        row.setCustomer(Truncate.textOrNull(cell(file, line, BatchLine.CUSTOMER_COLUMN), MAX_CUSTOMER_LENGTH));
        switch (line) {
            case BatchLine.Parsed parsed -> {
                BatchLine.Request request = parsed.request();
                if (request.payment() != null && !request.payment().caller().equals(file.caller())) {
                    throw new IllegalArgumentException("a line contains a payment that belongs to another caller");
                }
                row.setOperationKey(request.key().value());
                row.setRequest(BatchRows.toJson(request));
                // The check rejects all lines of a key that has several fingerprints.
                row.setFingerprint(parsed.needsOwnKey() ? "line " + position : fingerprint(request));
            }
            case BatchLine.LeftOut leftOut -> {
                row.setErrorCode(LineVerdict.LEFT_OUT.word());
                row.setErrorMessage(BatchRows.truncate(leftOut.message()));
                row.setFingerprint("");
            }
            case BatchLine.Invalid faulty -> {
                row.setOperationKey(faulty.key() == null ? null : faulty.key().value());
                row.setErrorCode(faulty.code());
                row.setErrorMessage(BatchRows.truncate(faulty.message()));
                row.setFingerprint("");
            }
        }
        return row;
    }

    /** Null if the cell is empty, or the file has no such column. */
    private static @Nullable String cell(FileInfo file, BatchLine line, String column) {
        int position = file.header().indexOf(column);
        return position < 0 || line.cells().get(position).isEmpty()
                ? null
                : line.cells().get(position);
    }

    // The fingerprint is equal only for identical lines. Two lines of 45.00 with the same key, but with seats A1 and A2
    // in their metadata or reason, are probably two tickets. Skipping the second as a duplicate would silently leave it
    // unpaid.
    private static String fingerprint(BatchLine.Request request) {
        List<@Nullable Object> values = Arrays.asList(
                request.paymentId(),
                request.amountMinor(),
                request.currency(),
                request.payment(),
                request.reason(),
                new TreeMap<>(request.metadata()),
                request.providerFields());
        return Sha256.hex(BatchRows.toJson(values)).substring(0, 32);
    }

    /** Returns the number of lines that are stored now. */
    private int appendLines(long id, int stored, List<BatchLinesRecord> chunk) {
        return transactions.write(tx -> {
            BatchesRecord row = lockIntactUpload(tx, id, stored);
            Inserts.all(tx, chunk);
            row.setLineCount(stored + chunk.size());
            row.setChangedAt(DatabaseClock.read(tx));
            row.update();
            return row.getLineCount();
        });
    }

    private Uploaded finishUpload(long id, int stored, String sha256, @Nullable Long correctsId) {
        return transactions.write(tx -> {
            BatchesRecord row = lockIntactUpload(tx, id, stored);
            row.setSha256(sha256);
            BatchesRecord earlier = lockEarlierBatchOfWaitingFile(tx, row);
            Long corrected = correctsId;
            if (earlier != null
                    && (earlier.getStartedAt() != null
                            || earlier.getReplacedBy() != null
                            || Corrections.isPending(tx, earlier))) {
                // A colleague has approved or corrected the earlier batch meanwhile.
                corrected = earlier.getId();
            } else if (earlier != null && earlier.getState() != BatchState.CANCELLED) {
                BatchRows.changeToCancelled(
                        tx, earlier, row.getChangedBy(), "the file's columns were changed; see batch " + id);
            }
            if (corrected != null) {
                Corrections.attach(tx, row, corrected);
            }
            BatchRows.changeState(tx, row, BatchState.CHECKING, row.getChangedBy(), null);
            if (row.getUploadedBy() != null) {
                Batches.auditIfByOperator(tx, row, row.getUploadedBy(), OperatorActions.Kind.UPLOAD_BATCH, null);
            }
            return new Uploaded(Batch.of(row), true);
        });
    }

    private static @Nullable BatchesRecord lockEarlierBatchOfWaitingFile(Tx tx, BatchesRecord row) {
        Long earlier = row.getWaitingFile() == null
                ? null
                : tx.select(DSL.max(BATCHES.ID))
                        .from(BATCHES)
                        .where(
                                BATCHES.CALLER.eq(row.getCaller()),
                                BATCHES.WAITING_FILE.eq(row.getWaitingFile()),
                                BATCHES.ID.lt(row.getId()))
                        .and(BATCHES.STATE.ne(BatchState.UPLOADING))
                        .fetchSingle()
                        .value1();
        return earlier == null ? null : BatchRows.lock(tx, earlier);
    }

    // Throws if lines are missing: the database has lost a chunk, or the runner has begun to delete a stalled upload.
    private static BatchesRecord lockIntactUpload(Tx tx, long id, int stored) {
        BatchesRecord row = BatchRows.lock(tx, id);
        if (row == null || row.getState() != BatchState.UPLOADING || row.getLineCount() != stored) {
            throw new IllegalStateException(
                    "upload " + id + " is incomplete, so none of its lines will be refunded; upload the file again");
        }
        return row;
    }

    /** Deletes a chunk of an upload that has been unfinished for an hour. Returns whether lines are left to delete. */
    boolean deleteChunkIfAbandoned(long id) {
        return transactions.write(tx -> {
            BatchesRecord row = BatchRows.lock(tx, id);
            Instant now = DatabaseClock.read(tx);
            if (row == null || !isAbandoned(row, now)) {
                return false;
            }
            int left = Math.max(0, row.getLineCount() - LINES_PER_CHUNK);
            tx.deleteFrom(BATCH_LINES)
                    .where(BATCH_LINES.BATCH_ID.eq(id), BATCH_LINES.LINE.gt(left))
                    .execute();
            if (left == 0) {
                row.delete();
            } else {
                row.setLineCount(left);
                row.update();
            }
            return left > 0;
        });
    }

    static boolean isAbandoned(BatchesRecord row, Instant now) {
        return row.getState() == BatchState.UPLOADING
                && row.getChangedAt().plus(ABANDONED_AFTER).isBefore(now);
    }
}

package dev.refundfence.engine.batch;

import dev.refundfence.core.Caller;
import dev.refundfence.engine.schema.tables.records.BatchesRecord;
import dev.refundfence.engine.types.BatchPauseReason;
import dev.refundfence.engine.types.BatchState;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One uploaded file of refunds, as it is now. Times are the database's, in UTC. Immutable.
 *
 * @param caller the caller whose refunds these are
 * @param name the file's name; untrusted text
 * @param uploadedBy the operator who uploaded it; null if its caller did
 * @param header the cells of the file's first row
 * @param format the file's column separator
 * @param pause null unless the batch is paused
 * @param note why the batch is paused or cancelled, or why its check is waiting; null otherwise. It may quote a person, so keep it out of
 *     logs
 * @param lines how many lines the file has, without its header
 * @param checkedLines how many lines have been checked
 * @param acceptedLines how many lines, counted from the start of the file, have all been submitted or skipped
 * @param unhandledLines how many lines the batch has left unpaid and in the inbox. They are counted in the background, once no line waits
 *     for its turn
 * @param mayBeCheckedAgain whether the batch's state allows {@link Batches#checkAgain}
 * @param sourceId the batch that this one was created from by checking its unpaid lines again; null for an uploaded file
 * @param export null unless the file is an export. Also null if 0.3.0 or an earlier version stored it
 * @param correctsId the batch that this one replaces when it is approved; null if it corrects none
 * @param replacedBy the approved correction that has replaced this batch; null if there is none
 * @param outdatedBy a newer batch with one of this one's keys that started first, so that this one cannot start; null if there is none
 * @param payableLines how many lines the preview has found to pay
 * @param needsApproval whether an approver must approve it; if not, its caller starts it. Final once the batch is checked
 * @param digest a hash of the file and its sums. The request to start must repeat it, to show which preview was seen; null until the batch
 *     is checked
 * @param approvedBy the approving operator; null before the approval, and for a batch that its caller has started
 * @param changedBy who made the last change of state: an operator, {@code caller NAME}, or the application
 * @param endedAt null until every line has a final outcome. A cancelled batch ends when the refunds that were already sent have ended
 */
public record Batch(
        long id,
        Caller caller,
        String name,
        @Nullable String uploadedBy,
        List<String> header,
        String format,
        BatchState state,
        @Nullable BatchPauseReason pause,
        @Nullable String note,
        int lines,
        int checkedLines,
        int acceptedLines,
        int unhandledLines,
        boolean mayBeCheckedAgain,
        @Nullable Long sourceId,
        BatchUploads.@Nullable Export export,
        @Nullable Long correctsId,
        @Nullable Long replacedBy,
        @Nullable Long outdatedBy,
        int payableLines,
        boolean needsApproval,
        @Nullable String digest,
        @Nullable String approvedBy,
        Instant createdAt,
        @Nullable Instant startedAt,
        String changedBy,
        Instant changedAt,
        @Nullable Instant endedAt) {

    static Batch of(BatchesRecord row) {
        return new Batch(
                row.getId(),
                new Caller(row.getCaller()),
                row.getName(),
                row.getUploadedBy(),
                List.of(BatchRows.parseJson(row.getHeader(), String[].class)),
                row.getFormat(),
                row.getState(),
                row.getPause(),
                row.getNote(),
                row.getLineCount(),
                row.getCheckedLines(),
                row.getAcceptedLines(),
                row.getUnhandledLines(),
                BatchRows.mayBeCheckedAgain(row),
                row.getSourceId(),
                row.getOccasion() == null
                        ? null
                        : new BatchUploads.Export(row.getOccasion(), row.getMapping(), row.getWaitingFile()),
                row.getCorrectsId(),
                row.getReplacedBy(),
                row.getOutdatedBy(),
                BatchRows.countPayableLines(row),
                row.getNeedsApproval(),
                row.getDigest(),
                row.getApprovedBy(),
                row.getCreatedAt(),
                row.getStartedAt(),
                row.getChangedBy(),
                row.getChangedAt(),
                row.getEndedAt());
    }

    /** What the refunds of an export are for, as its uploader wrote it; null for other files. Untrusted text. */
    public @Nullable String occasion() {
        return export == null ? null : export.occasion();
    }

    /** Whether approving the batch would have no effect. A correction has one even if it pays nothing, because it replaces a batch. */
    public boolean hasNothingToApprove() {
        return payableLines == 0 && correctsId == null;
    }
}

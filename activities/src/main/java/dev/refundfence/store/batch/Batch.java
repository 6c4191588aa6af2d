package dev.refundfence.store.batch;

import dev.refundfence.core.Scope;
import dev.refundfence.core.Worded;
import dev.refundfence.schema.tables.records.BatchesRecord;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One uploaded file of refunds, as it is now. Times are the database's, in UTC. Immutable.
 *
 * @param scope the caller whose refunds these are
 * @param name the file's name; untrusted text
 * @param uploadedBy the operator who uploaded it; null if its caller did
 * @param header the cells of the file's first row, and {@code format}, as the upload gave them
 * @param pause null unless the batch is paused
 * @param note why the batch is paused or cancelled, or its check waits; null otherwise. It may quote a person, so keep it out of logs
 * @param lines how many lines the file has, without its header
 * @param checkedLines how many of those have been checked, and {@code acceptedLines} how many the acceptance has passed
 * @param needsApproval whether an approver must approve it; if not, its caller starts it. Final once the batch is checked
 * @param digest what an approval or a start must repeat; null until the batch is checked
 * @param approvedBy null until the approval, and if its caller has started it
 * @param changedBy who made the last change of state: an operator, {@code caller SCOPE}, or the application
 * @param endedAt null while a line is open. A cancelled batch ends when the refunds that were already sent have ended
 */
public record Batch(
        long id,
        Scope scope,
        String name,
        @Nullable String uploadedBy,
        List<String> header,
        String format,
        State state,
        @Nullable Pause pause,
        @Nullable String note,
        int lines,
        int checkedLines,
        int acceptedLines,
        boolean needsApproval,
        @Nullable String digest,
        @Nullable String approvedBy,
        Instant createdAt,
        @Nullable Instant startedAt,
        String changedBy,
        Instant changedAt,
        @Nullable Instant endedAt) {
    /** The states of a batch, with what ends each. A cancel ends every state before {@code FINISHED}. */
    public enum State implements Worded {
        /** Lines are being stored. No list shows the batch yet. */
        UPLOADING,
        /** The runner checks the lines. Nothing is registered or reserved. */
        CHECKING,
        /** The preview is complete. Ended by the approval, or by the caller's start. */
        CHECKED,
        /** Lines are accepted and sent. Ended by a pause, or when the last refund has ended. */
        RUNNING,
        /** See {@link Pause}. */
        PAUSED,
        /** Every line has an outcome, which need not be a payment. */
        FINISHED,
        /** No further refund is sent. Those that were already sent go on to their end. */
        CANCELLED
    }

    /** Why a batch is paused, with what ends the pause besides a resume. */
    public enum Pause implements Worded {
        /** An operator paused it, and only an operator can resume it. */
        OPERATOR,
        /** Its caller paused it. */
        CALLER,
        /** Its first refunds failed for the same cause, which the note names. */
        FAILING_ALIKE,
        /** The balance at the provider that the note names ran out. Ends when an operator reports the top-up. */
        LOW_BALANCE,
        /** The next line would exceed the caller's daily limit. Accepted lines are still sent. Ends when the line fits. */
        DAILY_LIMIT,
        /** The database has lost commits, perhaps a pause or a cancel of this batch. Only an operator can resume it. */
        FAILOVER
    }

    static Batch of(BatchesRecord row) {
        return new Batch(
                row.getId(),
                new Scope(row.getScope()),
                row.getName(),
                row.getUploadedBy(),
                List.of(BatchRows.parse(row.getHeader(), String[].class)),
                row.getFormat(),
                BatchRows.state(row),
                BatchRows.pause(row),
                row.getNote(),
                row.getLineCount(),
                row.getCheckedLines(),
                row.getAcceptedLines(),
                row.getNeedsApproval(),
                row.getDigest(),
                row.getApprovedBy(),
                row.getCreatedAt(),
                row.getStartedAt(),
                row.getChangedBy(),
                row.getChangedAt(),
                row.getEndedAt());
    }
}

package dev.refundfence.engine.batch;

import dev.refundfence.core.Caller;
import dev.refundfence.core.LowerCaseEnum;
import dev.refundfence.engine.schema.tables.records.BatchesRecord;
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
 * @param acceptedLines how many lines have been turned into refunds, or skipped as not payable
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
        State state,
        @Nullable PauseReason pause,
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
    /** The states of a batch, in their usual order. A batch can be cancelled from its check until it has finished. */
    public enum State implements LowerCaseEnum {
        /** Lines are being stored. No list shows the batch yet. */
        UPLOADING,
        /** The lines are checked in the background. No payment is registered yet, and no amount is reserved. */
        CHECKING,
        /** All lines are checked. The batch waits until an operator approves it, or its caller starts it. */
        CHECKED,
        /** Lines are turned into refunds and sent, until the batch is paused or its last refund has ended. */
        RUNNING,
        PAUSED,
        /** Every line has a final outcome: paid, failed, refused or skipped. */
        FINISHED,
        /** No further refund is sent. Those that were already sent are still followed until they succeed or fail. */
        CANCELLED
    }

    /** Why a batch is paused. A resume ends any pause, and some pauses also end by themselves. */
    public enum PauseReason implements LowerCaseEnum {
        /** An operator paused it, and only an operator can resume it. */
        OPERATOR,
        /** Its caller paused it. */
        CALLER,
        /** Six of its first ten refunds failed, or went to review, for the same cause. The batch's note names that cause. */
        EARLY_FAILURES,
        /** The merchant's balance ran out at the provider that the note names. The batch resumes once we learn of a top-up. */
        LOW_BALANCE,
        /**
         * The next line would exceed the caller's daily limit. Refunds that were already accepted are still sent, and
         * the batch resumes by itself when that line fits.
         */
        DAILY_LIMIT,
        /** The database has lost commits, perhaps a pause or a cancel of this batch. Only an operator can resume it. */
        FAILOVER
    }

    static Batch of(BatchesRecord row) {
        return new Batch(
                row.getId(),
                new Caller(row.getCaller()),
                row.getName(),
                row.getUploadedBy(),
                List.of(BatchRows.parseJson(row.getHeader(), String[].class)),
                row.getFormat(),
                BatchRows.state(row),
                BatchRows.pauseReason(row),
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

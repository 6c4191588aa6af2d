package dev.refundfence.app.desk.batch;

import static dev.refundfence.app.desk.page.Messages.message;

import dev.refundfence.app.desk.page.CurrentUser;
import dev.refundfence.engine.batch.Batch;
import dev.refundfence.engine.batch.FileChanges;
import dev.refundfence.engine.batch.FoundLine;
import dev.refundfence.engine.batch.LineResult;
import dev.refundfence.engine.types.BatchState;
import dev.refundfence.engine.types.LineVerdict;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** The status badges of batches and their lines, for templates. In recovery mode, whatever would be sent reads as paused. */
@Component
final class BatchBadges {

    /** {@code style} is a CSS class, or empty. */
    record Badge(String text, String style) {}

    public Badge ofBatch(Batch batch, CurrentUser user) {
        BatchState state =
                batch.state() == BatchState.RUNNING && user.inRecoveryMode() ? BatchState.PAUSED : batch.state();
        if (batch.replacedBy() != null) {
            return new Badge(message("batch.replaced"), "");
        }
        return new Badge(
                message(state == BatchState.CHECKED ? previewKey(batch) : "batch_state." + state.word()),
                switch (state) {
                    case UPLOADING, CHECKING, RUNNING -> "busy";
                    case CHECKED, PAUSED -> "warn";
                    case FINISHED -> "good";
                    case CANCELLED -> "";
                });
    }

    private static String previewKey(Batch batch) {
        if (batch.outdatedBy() != null) {
            return "batch.outdated";
        }
        if (batch.hasNothingToApprove()) {
            return "batch.nothing_to_refund";
        }
        return batch.needsApproval() ? "batch_state.checked" : "batch.waits_for_caller";
    }

    /** For a line that has no refund. */
    public Badge ofLine(FoundLine found, CurrentUser user) {
        FoundLine.Status status = found.isWaiting() && user.inRecoveryMode() ? FoundLine.Status.PAUSED : found.status();
        return new Badge(
                message("line_status." + status.word()),
                switch (status) {
                    case WAITING -> "busy";
                    case PAUSED, NOT_CONFIRMED, DROPPED, CANCELLED, EARLIER_MONEY_RETURNED -> "warn";
                    case REJECTED -> "bad";
                    case REQUESTED, NOT_APPROVED, REPLACED, HANDLED, WITHDRAWN, ALREADY_REFUNDED, LEFT_OUT -> "";
                });
    }

    /** For a row in the batch's list of lines; null if the status of the line's refund says it all. */
    public @Nullable Badge ofRow(Batch batch, LineResult line) {
        if (line.outcome() == LineResult.Outcome.WITHDRAWN) {
            return new Badge(message("verdict.withdrawn"), "");
        }
        if (line.isReplaced()) {
            return new Badge(message("batch.line_replaced"), "");
        }
        if (line.hasEarlierMoneyReturned()) {
            return new Badge(message("line_status.earlier_money_returned"), "warn");
        }
        if (isRejected(line)) {
            return new Badge(message("verdict.rejected"), "bad");
        }
        if (line.verdict().isPayable() && (batch.startedAt() != null || line.outcome() != LineResult.Outcome.WAITING)) {
            return line.state() == null
                    ? new Badge(message("line_outcome." + line.outcome().word()), "")
                    : null;
        }
        return new Badge(
                message("verdict." + line.verdict().word()),
                switch (line.verdict()) {
                    case READY -> "good";
                    case NEEDS_CONFIRMATION -> "warn";
                    case KNOWN, DUPLICATE, ALREADY_REFUNDED, LEFT_OUT, WITHDRAWN, REJECTED -> "";
                });
    }

    /** Such as "3 lines, €45.00". A rejected line may have no amount. */
    public String sumOf(FileChanges.Dropped dropped, CurrentUser user) {
        return dropped.amounts().isEmpty()
                ? message("changes.lines", dropped.lines())
                : message("batch.warning_sum", dropped.lines(), user.sums(dropped.amounts()));
    }

    public boolean isRejected(LineResult line) {
        return line.outcome() == LineResult.Outcome.REJECTED && !line.isReplaced();
    }

    public boolean isWithdrawn(LineResult line) {
        return line.outcome() == LineResult.Outcome.WITHDRAWN;
    }

    public boolean isLeftOut(LineResult line) {
        return line.verdict() == LineVerdict.LEFT_OUT;
    }
}

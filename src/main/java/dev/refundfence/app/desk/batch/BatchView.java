package dev.refundfence.app.desk.batch;

import dev.refundfence.app.desk.page.CurrentUser;
import dev.refundfence.engine.batch.Batch;
import dev.refundfence.engine.types.BatchPauseReason;
import dev.refundfence.engine.types.BatchState;
import org.jspecify.annotations.Nullable;

/**
 * What a batch's pages say about its state, and which actions they offer to the user.
 *
 * @param correction the batch's corrected file that is being checked or awaits approval; null if there is none
 * @param abandoned a corrected file that was cancelled or has expired; null if there is none, or if the batch has nothing to start or resume
 */
record BatchView(
        Batch batch, @Nullable Batch correction, @Nullable Batch abandoned, CurrentUser user) {

    /** Whether the preview can be started as it is. */
    public boolean isCurrentPreview() {
        return awaitsStart() && batch.outdatedBy() == null && correction == null;
    }

    public boolean canCorrect() {
        boolean isDiscardedPreview = isCancelled() && batch.startedAt() == null && batch.unhandledLines() == 0;
        return user.hasRole("reviewer")
                && batch.digest() != null
                && batch.replacedBy() == null
                && correction == null
                && !isDiscardedPreview;
    }

    public boolean isChecking() {
        return batch.state() == BatchState.CHECKING;
    }

    public boolean awaitsStart() {
        return batch.state() == BatchState.CHECKED;
    }

    public boolean isRunning() {
        return batch.state() == BatchState.RUNNING;
    }

    /** Recovery mode stops a running batch without changing its state. */
    public boolean isSending() {
        return isRunning() && !user.inRecoveryMode();
    }

    public boolean isFinished() {
        return batch.state() == BatchState.FINISHED;
    }

    public boolean isCancelled() {
        return batch.state() == BatchState.CANCELLED;
    }

    public boolean lacksFunds() {
        return batch.pause() == BatchPauseReason.LOW_BALANCE;
    }

    public boolean hasManyFailures() {
        return batch.pause() == BatchPauseReason.MANY_FAILURES;
    }

    /** Pausing works in recovery mode too. A pause that can end without an operator can be replaced by one that cannot. */
    public boolean canPause() {
        return hasRoleToChange()
                && switch (batch.pause()) {
                    case null -> isRunning();
                    case LOW_BALANCE, DAILY_LIMIT, CALLER -> true;
                    case OPERATOR, MANY_FAILURES -> false;
                };
    }

    public boolean canResume() {
        return canChange()
                && correction == null
                && switch (batch.pause()) {
                    case null -> false;
                    case LOW_BALANCE, DAILY_LIMIT -> false;
                    case OPERATOR, CALLER, MANY_FAILURES -> true;
                };
    }

    public boolean canCancel() {
        return canChange() && !isFinished() && !isCancelled();
    }

    public boolean canChange() {
        return hasRoleToChange() && !user.inRecoveryMode();
    }

    private boolean hasRoleToChange() {
        return user.hasRole("reviewer") || user.hasRole("approver");
    }
}

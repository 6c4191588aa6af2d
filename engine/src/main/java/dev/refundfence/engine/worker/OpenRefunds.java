package dev.refundfence.engine.worker;

import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.db.DatabaseClock;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.refund.Jobs;
import dev.refundfence.engine.refund.Refund;
import dev.refundfence.engine.refund.RefundHistory;
import dev.refundfence.engine.types.Lane;
import dev.refundfence.refund.RefundState;
import dev.refundfence.refund.RefundStatus;
import dev.refundfence.refund.ValidRefundRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads refunds without claiming them, so that Temporal's UI can be kept up to date while they wait. Thread-safe. */
public final class OpenRefunds {
    // Just before and after a refund changes, its workflow is probably running a workflow task. If a signal arrives
    // during a run's last task, Temporal fails that task. Its steps, such as the lookup that found the refund, are then
    // missing from the workflow's history. So a refund does not count as idle during this time.
    private static final Duration IDLE_AFTER = Duration.ofSeconds(3);

    private final Transactions transactions;

    public OpenRefunds(Transactions transactions) {
        this.transactions = transactions;
    }

    /**
     * Returns the status of a refund that no worker can claim now. Takes no lock, so use the result only for display.
     *
     * <p>Returns null if the refund does not exist, if a worker has claimed it or is about to, or if it has only just changed or become
     * due.
     */
    public @Nullable RefundStatus statusIfIdle(RefundKey key) {
        return transactions.read(tx -> {
            Refund row = Jobs.find(tx, key);
            if (row == null || row.state() == RefundState.RUNNING || row.lane() == Lane.ADMITTED) {
                return null;
            }
            Instant now = DatabaseClock.read(tx);
            Instant due = row.claimableAt();
            if (row.updatedAt().plus(IDLE_AFTER).isAfter(now)
                    || (due != null && Duration.between(due, now).abs().compareTo(IDLE_AFTER) < 0)) {
                return null;
            }
            RefundStatus status = row.status(now);
            return Duration.ZERO.equals(status.dueIn())
                    ? Objects.requireNonNullElse(
                            Claims.findPause(RefundHistory.read(tx, row), status),
                            status.waitingFor(RefundStatus.QUEUE, status.reason()))
                    : status;
        });
    }

    /** Returns the refund's request without its reason and metadata; empty if the refund is finished or unknown. Takes no lock. */
    public Optional<ValidRefundRequest> findOpen(RefundKey key) {
        return transactions.read(tx -> Optional.ofNullable(Jobs.find(tx, key))
                .filter(row -> !row.state().isClosed())
                .map(Refund::workflowRequest));
    }
}

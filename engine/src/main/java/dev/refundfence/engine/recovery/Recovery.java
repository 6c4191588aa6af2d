package dev.refundfence.engine.recovery;

import static dev.refundfence.engine.schema.Tables.RECOVERY_STATE;
import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;

import dev.refundfence.engine.batch.Batches;
import dev.refundfence.engine.db.DatabaseClock;
import dev.refundfence.engine.db.OperatorActions;
import dev.refundfence.engine.db.OperatorActions.Action;
import dev.refundfence.engine.db.OperatorActions.Kind;
import dev.refundfence.engine.db.RecoveryMode;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.dispatch.ProviderControls;
import dev.refundfence.engine.dispatch.ProviderControls.ProviderControl.AuditInfo;
import dev.refundfence.engine.refund.DataLossReview;
import dev.refundfence.engine.refund.LockedRefund;
import dev.refundfence.engine.schema.tables.records.RecoveryStateRecord;
import dev.refundfence.engine.types.RecoveryCause;
import dev.refundfence.refund.RefundState;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An approver's commands for {@linkplain RecoveryMode recovery mode}. The caller checks the approver's role. Each command is written to the
 * audit log. A command that does not apply throws {@link RejectedException} and changes nothing.
 *
 * @param providers the names of the configured providers
 */
public record Recovery(Transactions transactions, DataLossDetector detector, Set<String> providers) {
    private static final Logger LOG = LoggerFactory.getLogger(Recovery.class);
    private static final int REFUNDS_PER_PROGRESS_LINE = 1_000;
    private static final String PAUSE_REASON =
            "data_loss: complete the checklist in docs/how-to/restore.md before you resume";

    /**
     * The state of recovery mode. Times are by the database's clock.
     *
     * @param cause why it is on; null if it is off
     * @param detail the evidence for that cause, or the operator's reason; may be null
     * @param changedAt when it was last turned on or off; null if never
     * @param lastDataLossAt when an approver last declared that data may be lost; null if never
     */
    public record Status(
            @Nullable RecoveryCause cause,
            @Nullable String detail,
            @Nullable Instant changedAt,
            @Nullable Instant lastDataLossAt) {

        public boolean isOn() {
            return cause != null;
        }
    }

    /** The command does not apply in the current state. The message says why. */
    public static final class RejectedException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        RejectedException(String message) {
            super(message);
        }
    }

    public Status status() {
        RecoveryStateRecord state = transactions.read(tx -> tx.fetchSingle(RECOVERY_STATE));
        return new Status(state.getCause(), state.getDetail(), state.getChangedAt(), state.getLastDataLossAt());
    }

    /** Turns recovery mode on, for a loss that the checks cannot see. Rejected if it is already on. */
    public void start(AuditInfo by) {
        transactions.write(tx -> {
            RecoveryStateRecord state = lockState(tx);
            if (state.getCause() != null) {
                throw new RejectedException("recovery mode is already on, because "
                        + state.getCause().text());
            }
            audit(tx, Kind.START_RECOVERY, null, by);
            return setCause(tx, state, RecoveryCause.OPERATOR, by.reason());
        });
    }

    /** Ends recovery mode after a planned move, and sending resumes. Rejected if it is off, or if a check has found that data is missing. */
    public void endWithNothingLost(AuditInfo by) {
        detector.checkDatabase();
        transactions.write(tx -> {
            RecoveryStateRecord state = lockStateAndRequireOn(tx);
            if (state.getCause().provesDataLoss()) {
                throw new RejectedException("data was lost: " + state.getCause().text()
                        + ". End recovery mode with the outcome data_lost (--data-lost) instead");
            }
            audit(tx, Kind.END_RECOVERY, "nothing was lost", by);
            return setCause(tx, state, null, null);
        });
    }

    /**
     * Ends recovery mode after a restore. Pauses all providers and batches, and moves every open refund that its provider has not accepted
     * to manual review. Rejected if recovery mode is off. If the process dies midway, each remaining refund
     * moves to review when its send is due.
     *
     * @return how many refunds were moved to review
     */
    public int endWithDataLoss(AuditInfo by) {
        detector.checkDatabase();
        transactions.write(tx -> {
            RecoveryStateRecord state = lockStateAndRequireOn(tx);
            audit(tx, Kind.END_RECOVERY, "data may be lost", by);
            providers.forEach(provider -> pause(tx, provider, by));
            Batches.pauseAll(tx, by.operator(), PAUSE_REASON);
            state.setLastDataLossAt(DatabaseClock.read(tx));
            return setCause(tx, state, null, null);
        });
        return moveOpenRefundsToReview();
    }

    private static void pause(Tx tx, String provider, AuditInfo by) {
        String earlier = ProviderControls.read(tx, provider).pauseReason();
        String reason = earlier == null || earlier.equals(PAUSE_REASON)
                ? PAUSE_REASON
                : PAUSE_REASON + "; see the audit log for an earlier pause";
        ProviderControls.change(
                tx, provider, ProviderControls.ProviderControl.Change.PAUSE, new AuditInfo(by.operator(), reason));
    }

    // One transaction for each refund, because the payments of a large backlog cannot all be locked at once.
    private int moveOpenRefundsToReview() {
        List<Long> open = transactions.read(tx -> tx.select(REFUND_JOBS.ID)
                .from(REFUND_JOBS)
                .where(REFUND_JOBS.STATE.in(RefundState.READY, RefundState.RUNNING))
                .fetch(REFUND_JOBS.ID));
        int moved = 0;
        for (long id : open) {
            if (transactions.write(tx -> DataLossReview.startUnlessAccepted(LockedRefund.lock(tx, id)))
                    && ++moved % REFUNDS_PER_PROGRESS_LINE == 0) {
                LOG.info("recovery: moved {} of at most {} refunds to review", moved, open.size());
            }
        }
        return moved;
    }

    private static RecoveryStateRecord lockState(Tx tx) {
        return tx.selectFrom(RECOVERY_STATE).forUpdate().fetchSingle();
    }

    private static RecoveryStateRecord lockStateAndRequireOn(Tx tx) {
        RecoveryStateRecord state = lockState(tx);
        if (state.getCause() == null) {
            throw new RejectedException(
                    "recovery mode is not on. To report a new data loss, start recovery mode first");
        }
        return state;
    }

    private static int setCause(
            Tx tx, RecoveryStateRecord state, @Nullable RecoveryCause cause, @Nullable String detail) {
        state.setCause(cause);
        state.setDetail(detail);
        state.setChangedAt(DatabaseClock.read(tx));
        return state.update();
    }

    private static void audit(Tx tx, Kind kind, @Nullable String detail, AuditInfo by) {
        OperatorActions.record(tx, new Action(by.operator(), kind, null, detail, by.reason()));
    }
}

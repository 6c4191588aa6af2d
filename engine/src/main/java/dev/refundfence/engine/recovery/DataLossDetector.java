package dev.refundfence.engine.recovery;

import static dev.refundfence.engine.schema.Tables.RECOVERY_STATE;
import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;
import static dev.refundfence.engine.schema.Tables.REFUND_TRANSITIONS;

import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.db.DatabaseClock;
import dev.refundfence.engine.db.RecoveryMode;
import dev.refundfence.engine.db.ReplicationGroup;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.refund.Jobs;
import dev.refundfence.engine.schema.tables.records.RecoveryStateRecord;
import dev.refundfence.engine.types.RecoveryCause;
import dev.refundfence.refund.RefundState;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The three checks that turn {@linkplain RecoveryMode recovery mode} on: the server has changed, a commit of this instance is missing, or
 * a refund's result in Temporal is missing. Methods throw the database's exceptions, and are safe to retry.
 */
public final class DataLossDetector {
    private static final Logger LOG = LoggerFactory.getLogger(DataLossDetector.class);

    private final Transactions transactions;
    private Instant knownDataLossAt = Instant.EPOCH;
    private volatile boolean hasLastCheckSucceeded;

    public DataLossDetector(Transactions transactions) {
        this.transactions = transactions;
    }

    /** The final state that a refund's workflow has returned. */
    public record WorkflowResult(RefundKey key, RefundState state) {}

    /** Checks the server's identity and this instance's latest commits. Call it at startup, and then every few seconds. */
    public synchronized void checkDatabase() {
        try {
            knownDataLossAt = transactions.write(tx -> {
                boolean hasAllCommits = transactions.recentCommits().verifyAndWriteHeartbeat(tx);
                RecoveryStateRecord state = tx.fetchSingle(RECOVERY_STATE);
                Instant dataLossAt = Objects.requireNonNullElse(state.getLastDataLossAt(), Instant.EPOCH);
                // An instance that was cut off during a whole recovery must not start another for the same loss.
                if (!hasAllCommits && !dataLossAt.isAfter(knownDataLossAt)) {
                    turnOn(tx, RecoveryCause.COMMIT_MISSING, null);
                }
                checkServer(tx, state);
                return dataLossAt;
            });
            hasLastCheckSucceeded = true;
        } catch (RuntimeException e) {
            hasLastCheckSucceeded = false;
            throw e;
        }
    }

    /** False after a database outage until the next check, because the database may have been restored meanwhile. Does not block. */
    public boolean hasLastCheckSucceeded() {
        return hasLastCheckSucceeded;
    }

    private static void checkServer(Tx tx, RecoveryStateRecord known) {
        String server = tx.fetchValue(RecoveryMode.SERVER);
        String group = ReplicationGroup.read(tx).id();
        boolean isSameServer = server.equals(known.getServer());
        if (isSameServer && Objects.equals(group, known.getServerGroup())) {
            return;
        }
        boolean isNewDatabase = known.getServer() == null;
        boolean isElection = group != null && group.equals(known.getServerGroup());
        if (!isSameServer && !isNewDatabase && !isElection) {
            turnOn(
                    tx,
                    RecoveryCause.SERVER_CHANGED,
                    "the server ID changed from " + known.getServer() + " to " + server);
        }
        tx.update(RECOVERY_STATE)
                .set(RECOVERY_STATE.SERVER, server)
                .set(RECOVERY_STATE.SERVER_GROUP, group)
                .execute();
    }

    /**
     * Checks that each refund has at some time had the state that its workflow returned. Call it at startup, before the first send.
     *
     * @param results of the newest workflows that have completed since {@link Recovery.Status#lastDataLossAt}
     */
    public void checkWorkflowResults(List<WorkflowResult> results) {
        transactions.write(tx -> {
            results.stream()
                    .filter(result -> !isInHistory(tx, result))
                    .findFirst()
                    .ifPresent(missing -> turnOn(
                            tx,
                            RecoveryCause.RESULT_MISSING,
                            "the workflow of refund " + missing.key() + " returned the state "
                                    + missing.state().word()));
            return true;
        });
    }

    private static boolean isInHistory(Tx tx, WorkflowResult result) {
        return tx.fetchExists(
                REFUND_JOBS.join(REFUND_TRANSITIONS).on(REFUND_TRANSITIONS.JOB_ID.eq(REFUND_JOBS.ID)),
                Jobs.hasKey(result.key()),
                REFUND_TRANSITIONS.TO_STATE.eq(result.state()));
    }

    /** If recovery mode is already on, only a proof of data loss replaces its cause. */
    private static void turnOn(Tx tx, RecoveryCause cause, @Nullable String detail) {
        RecoveryStateRecord state = tx.selectFrom(RECOVERY_STATE).forUpdate().fetchSingle();
        RecoveryCause current = state.getCause();
        if (current != null && (current.provesDataLoss() || !cause.provesDataLoss())) {
            return;
        }
        state.setCause(cause);
        state.setDetail(detail);
        state.setChangedAt(DatabaseClock.read(tx));
        state.update();
        tx.afterCommit(() -> LOG.error(
                "recovery_mode: no refunds are being sent because {}. Run 'refunds recovery status' for the next step",
                cause.text()));
    }
}

package dev.refundfence.engine.batch;

import static dev.refundfence.engine.schema.Tables.PROVIDER_CONTROLS;
import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;

import dev.refundfence.engine.books.outbox.OutboxWriter;
import dev.refundfence.engine.db.DatabaseClock;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.dispatch.LowBalances;
import dev.refundfence.engine.refund.Transitions;
import dev.refundfence.engine.schema.tables.records.BatchesRecord;
import dev.refundfence.engine.types.BatchPauseReason;
import dev.refundfence.engine.types.BatchState;
import dev.refundfence.engine.types.WaitsFor;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The automatic state changes of a started batch. It pauses for a low balance or for its {@link BatchFailures}, resumes
 * after a top-up, and ends with its last refund.
 *
 * @param row the batch's row, locked in the transaction of {@code tx}
 */
record BatchStateMonitor(Tx tx, BatchesRecord row) {
    private static final Logger LOG = LoggerFactory.getLogger(BatchStateMonitor.class);

    /** Makes the first state change that is due, and returns whether there was one. */
    boolean applyDueChange() {
        if (row.getEndedAt() != null) {
            return false;
        }
        if (areAllLinesFinal()) {
            endAndPublishEvent();
            return true;
        }
        BatchPauseReason pause = row.getPause();
        if (row.getState() == BatchState.CANCELLED || pause == BatchPauseReason.OPERATOR) {
            return false;
        }

        if (pause == BatchPauseReason.LOW_BALANCE && findProviderWithLowBalance(Instant.EPOCH) == null) {
            BatchRows.changeState(tx, row, BatchState.RUNNING, Transitions.SYSTEM_ACTOR, null);
            return true;
        }
        if (!BatchRows.maySubmit(row)) {
            return false;
        }
        // Count only the sends that were rejected for a low balance after the batch's last state change. Older
        // rejections
        // would pause a resumed batch at once.
        String providerLackingBalance = findProviderWithLowBalance(row.getChangedAt());
        return providerLackingBalance == null
                ? pauseOrEndTrial()
                : pause(BatchPauseReason.LOW_BALANCE, providerLackingBalance);
    }

    /** A provider at which the merchant lacked the balance for one of the batch's refunds after {@code since}, with no top-up since. */
    private @Nullable String findProviderWithLowBalance(Instant since) {
        return tx.select(REFUND_JOBS.PROVIDER)
                .from(BatchRefunds.BY_STATUS)
                .leftJoin(PROVIDER_CONTROLS)
                .on(PROVIDER_CONTROLS.PROVIDER.eq(REFUND_JOBS.PROVIDER))
                .where(REFUND_JOBS.BATCH_ID.eq(row.getId()))
                .and(REFUND_JOBS.BATCH_STATUS.in(
                        LowBalances.MERCHANT_WAITS.stream().map(WaitsFor::word).toList()))
                .and(REFUND_JOBS.WAITING_SINCE.gt(since))
                .and(PROVIDER_CONTROLS
                        .TOPPED_UP_AT
                        .isNull()
                        .or(REFUND_JOBS.WAITING_SINCE.gt(PROVIDER_CONTROLS.TOPPED_UP_AT)))
                .limit(1)
                .fetchOne(REFUND_JOBS.PROVIDER);
    }

    /** Pauses the batch for its failures, or ends its trial. Once every line is accepted, a pause would save next to nothing. */
    private boolean pauseOrEndTrial() {
        if (!BatchRows.hasLinesToSubmit(row)) {
            return false;
        }
        var failures = new BatchFailures(tx, row);
        // The trial first: a failure that is stored between the two reads must not let it pass.
        boolean endsTrial = row.getOnTrial() && !failures.isTrialUndecided(DatabaseClock.read(tx));
        String cause = failures.findCauseToPause().orElse(null);
        if (cause == null && !endsTrial) {
            return false;
        }
        row.setOnTrial(false);
        return cause == null ? row.update() == 1 : pause(BatchPauseReason.MANY_FAILURES, cause);
    }

    private boolean pause(BatchPauseReason pause, @Nullable String note) {
        BatchRows.changeToPaused(tx, row, pause, Transitions.SYSTEM_ACTOR, note);
        tx.afterCommit(
                () -> LOG.warn("batch_paused: batch {} was paused automatically: {}", row.getId(), pause.word()));
        return true;
    }

    private boolean areAllLinesFinal() {
        return !BatchRows.hasLinesToSubmit(row)
                && !tx.fetchExists(BatchRefunds.BY_STATUS, BatchRefunds.isOpen(row.getId()));
    }

    private void endAndPublishEvent() {
        row.setEndedAt(DatabaseClock.read(tx));
        if (row.getState() == BatchState.CANCELLED) {
            row.update();
        } else {
            BatchRows.changeState(tx, row, BatchState.FINISHED, Transitions.SYSTEM_ACTOR, null);
        }
        ObjectNode event = JsonNodeFactory.instance.objectNode();
        event.put("batch_id", row.getId());
        event.put("caller", row.getCaller());
        event.put("state", row.getState().word());
        event.put("lines", row.getLineCount());
        ObjectNode outcomes = event.putObject("outcomes");
        BatchReports.progress(tx, row).lines().forEach((outcome, lines) -> outcomes.put(outcome.word(), lines));
        event.put("created_at", row.getCreatedAt().toString());
        event.put("ended_at", row.getEndedAt().toString());
        OutboxWriter.publishBatch(tx, "batch.finished", row.getCaller(), event, row.getEndedAt());
    }
}

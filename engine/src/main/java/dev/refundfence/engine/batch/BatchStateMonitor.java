package dev.refundfence.engine.batch;

import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.refundfence.core.LowerCaseEnum;
import dev.refundfence.engine.books.outbox.OutboxWriter;
import dev.refundfence.engine.db.DatabaseClock;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.fence.LowBalances;
import dev.refundfence.engine.fence.Transitions;
import dev.refundfence.engine.schema.tables.records.BatchesRecord;
import dev.refundfence.engine.schema.tables.records.RefundJobsRecord;
import dev.refundfence.engine.types.BatchPauseReason;
import dev.refundfence.engine.types.BatchState;
import dev.refundfence.engine.types.Lane;
import dev.refundfence.provider.ReviewReason;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jooq.DSLContext;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The automatic state changes of a started batch. It pauses after a failover or for a low balance, resumes after a top-up, and ends with
 * its last refund. It also ends the batch's <em>trial</em>: only the first ten lines are accepted until it is clear that most of them do not
 * fail for the same cause.
 *
 * @param row the batch's row, locked in the transaction of {@code sql}
 */
record BatchStateMonitor(DSLContext sql, BatchesRecord row) {
    private static final Logger LOG = LoggerFactory.getLogger(BatchStateMonitor.class);

    /**
     * Makes the first state change that is due, and returns whether there was one.
     *
     * @param epoch how often operators have accepted a database that may have lost commits. If that number has risen since the batch's
     *     start or resume, a pause or a cancel may be lost, so the batch is paused
     */
    boolean applyDueChange(long epoch) {
        if (row.getEndedAt() != null) {
            return false;
        }
        if (areAllLinesFinal()) {
            endAndPublishEvent();
            return true;
        }
        BatchPauseReason pause = row.getPause();
        if (row.getState() == BatchState.CANCELLED
                || pause == BatchPauseReason.OPERATOR
                || pause == BatchPauseReason.FAILOVER) {
            return false;
        }
        if (epoch > row.getEpoch()) {
            return pause(BatchPauseReason.FAILOVER, null);
        }
        if (pause == BatchPauseReason.LOW_BALANCE
                && LowBalances.providerLackingBalance(sql, row.getId(), Instant.EPOCH) == null) {
            BatchRows.changeState(sql, row, BatchState.RUNNING, Transitions.SYSTEM_ACTOR, null);
            return true;
        }
        if (!BatchRows.maySend(row)) {
            return false;
        }
        // Count only the sends that were refused for a low balance after the batch's last state change. Older refusals
        // would pause a resumed batch at once.
        String providerLackingBalance = LowBalances.providerLackingBalance(sql, row.getId(), row.getChangedAt());
        return providerLackingBalance == null
                ? row.getOnTrial() && endTrialIfDecided()
                : pause(BatchPauseReason.LOW_BALANCE, providerLackingBalance);
    }

    /**
     * Ends the trial as soon as its result is certain. For example, six of the first ten refunds are in review because the provider has
     * captured less than the file says: the batch pauses. Once no single cause can account for six failures, the batch's other refunds may
     * be sent. Refunds that are retried during an outage do not count as failed.
     */
    private boolean endTrialIfDecided() {
        List<RefundJobsRecord> trialRefunds = BatchRows.readTrialRefunds(sql, row);
        Map.Entry<String, Long> commonest = trialRefunds.stream()
                .flatMap(refund -> Stream.ofNullable(
                        refund.getFailureCode() == null
                                ? LowerCaseEnum.wordOrNull(refund.getReviewReason())
                                : refund.getFailureCode()))
                .filter(cause -> !cause.equals(ReviewReason.INSUFFICIENT_BALANCE.word()))
                .collect(Collectors.groupingBy(cause -> cause, Collectors.counting()))
                .entrySet()
                .stream()
                .max(Map.Entry.comparingByValue())
                .orElse(Map.entry("", 0L));
        long awaitingResult = trialRefunds.stream()
                        .filter(BatchStateMonitor::mustTrialWaitFor)
                        .count()
                + (BatchRows.hasLinesToAcceptOrCancel(row) ? BatchRows.TRIAL_LINES - trialRefunds.size() : 0);
        boolean mostFailedForOneCause = commonest.getValue() > BatchRows.TRIAL_LINES / 2;
        if (!mostFailedForOneCause && commonest.getValue() + awaitingResult > BatchRows.TRIAL_LINES / 2) {
            return false;
        }
        row.setOnTrial(false);
        return mostFailedForOneCause ? pause(BatchPauseReason.EARLY_FAILURES, commonest.getKey()) : row.update() == 1;
    }

    // A refund that is held, pending or to be retried may take days, so the trial waits only for first attempts.
    private static boolean mustTrialWaitFor(RefundJobsRecord refund) {
        return switch (refund.getState()) {
            case RUNNING -> true;
            case READY ->
                refund.getLane() == Lane.ADMITTED || (refund.getLane() == Lane.BULK && refund.getAttempt() == 0);
            case MANUAL_REVIEW, SUCCEEDED, FAILED, RETURNED, CANCELLED -> false;
        };
    }

    private boolean pause(BatchPauseReason pause, @Nullable String note) {
        BatchRows.changeToPaused(sql, row, pause, Transitions.SYSTEM_ACTOR, note);
        Transactions.afterCommit(
                sql, () -> LOG.warn("batch_paused: batch {} has paused itself: {}", row.getId(), pause.word()));
        return true;
    }

    private boolean areAllLinesFinal() {
        return !BatchRows.hasLinesToAcceptOrCancel(row)
                && !sql.fetchExists(
                        REFUND_JOBS.forceIndex("ix_refund_jobs_batch"), BatchReports.isOpenRefundOf(row.getId()));
    }

    private void endAndPublishEvent() {
        row.setEndedAt(DatabaseClock.read(sql));
        if (row.getState() == BatchState.CANCELLED) {
            row.update();
        } else {
            BatchRows.changeState(sql, row, BatchState.FINISHED, Transitions.SYSTEM_ACTOR, null);
        }
        ObjectNode event = JsonNodeFactory.instance.objectNode();
        event.put("batch_id", row.getId());
        event.put("caller", row.getCaller());
        event.put("state", row.getState().word());
        event.put("lines", row.getLineCount());
        ObjectNode outcomes = event.putObject("outcomes");
        BatchReports.progress(sql, row).lines().forEach((outcome, lines) -> outcomes.put(outcome.word(), lines));
        event.put("created_at", row.getCreatedAt().toString());
        event.put("ended_at", row.getEndedAt().toString());
        OutboxWriter.publishBatch(sql, "batch.finished", row.getCaller(), event, row.getEndedAt());
    }
}

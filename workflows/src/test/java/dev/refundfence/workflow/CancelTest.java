package dev.refundfence.workflow;

import static io.temporal.api.enums.v1.EventType.EVENT_TYPE_TIMER_STARTED;
import static io.temporal.api.enums.v1.EventType.EVENT_TYPE_WORKFLOW_EXECUTION_CANCELED;
import static io.temporal.api.enums.v1.EventType.EVENT_TYPE_WORKFLOW_EXECUTION_TERMINATED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.NextAction;
import dev.refundfence.refund.CallReport;
import dev.refundfence.refund.CallReport.Verdict;
import dev.refundfence.refund.RefundStatus;
import dev.refundfence.refund.WriteResult;
import dev.refundfence.services.Waits;
import dev.refundfence.workflow.contract.RefundActivities.CancelResult;
import dev.refundfence.workflow.contract.RefundView;
import io.temporal.api.history.v1.HistoryEvent;
import io.temporal.worker.WorkerFactory;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Tests Temporal's "Request Cancellation". A run closes as Canceled only if its refund was cancelled. */
@WorkflowTest
class CancelTest {
    private final FakeActivities activities = new FakeActivities();
    private final TestRefund refund = new TestRefund(activities);

    @Test
    void refund_can_be_cancelled_before_any_worker_starts() {
        refund.start(refund.options().setTaskQueue(refund.key), refund.request);
        refund.cancel();

        WorkerFactory worker = TestServer.startWorker(TestServer.connection(), refund.key);
        refund.awaitEvent(EVENT_TYPE_WORKFLOW_EXECUTION_CANCELED);
        worker.shutdownNow();

        assertThat(activities.calls).containsExactly("accept", "cancel", "claim");
    }

    @Test
    void cancels_a_queued_refund() throws IOException {
        activities.store(Statuses.queued());
        refund.start();
        refund.awaitSleep();

        refund.cancel();

        refund.awaitEvent(EVENT_TYPE_WORKFLOW_EXECUTION_CANCELED);
        assertThat(activities.calls).containsExactly("accept", "claim", "cancel", "claim");
        refund.recordHistory("cancel");
    }

    @Test
    void refund_is_not_sent_if_cancelled_just_as_worker_picks_it_up() {
        activities.during("claim", () -> {
            refund.cancel();
            throw FakeActivities.databaseOutage();
        });
        refund.start();

        Waits.await().until(() -> activities.calls.contains("cancel"));
        assertThat(activities.calls).doesNotContain("send").containsSequence("reschedule", "cancel");
        refund.awaitEvent(EVENT_TYPE_WORKFLOW_EXECUTION_CANCELED);
    }

    @Test
    void refund_can_be_cancelled_if_it_never_reached_the_provider() {
        activities.during("send", refund::cancel);
        activities.returnOnce("send", new CallReport(Verdict.RESCHEDULE, "not sent: connection refused"));
        refund.start();

        refund.awaitEvent(EVENT_TYPE_WORKFLOW_EXECUTION_CANCELED);
        assertThat(activities.calls).containsExactly("accept", "claim", "send", "reschedule", "cancel", "claim");
    }

    @Test
    void refund_still_succeeds_if_cancelled_during_provider_call() {
        activities.during("send", refund::cancel);
        refund.start();

        assertRunWasReplaced();
        assertThat(refund.awaitResult().state()).isEqualTo("succeeded");
        assertThat(activities.calls)
                .containsExactly("accept", "claim", "send", "complete", "cancel", "replaceRun", "claim");
    }

    @Test
    void refund_cannot_be_cancelled_while_its_success_is_being_recorded() {
        activities.during("complete", refund::cancel);
        refund.start();

        assertRunWasReplaced();
        assertThat(refund.awaitResult().state()).isEqualTo("succeeded");
        assertThat(activities.calls).containsOnlyOnce("send");
    }

    @Test
    void refund_cannot_be_cancelled_after_it_is_sent() throws IOException {
        RefundStatus pending = Statuses.ready(NextAction.RECONCILE, Duration.ofHours(1));
        activities.returnOnce("send", new CallReport(Verdict.RESCHEDULE, "pending as re_1"));
        activities.returnOnce("reschedule", new WriteResult(WriteResult.Status.APPLIED, pending, "reconcile", null));
        activities.returnOnce("cancel", CancelResult.TOO_LATE);
        refund.start();
        refund.awaitSleep();

        activities.store(Statuses.due(NextAction.RECONCILE));
        refund.cancel();

        assertRunWasReplaced();
        assertThat(refund.awaitResult().state()).isEqualTo("succeeded");
        assertThat(activities.calls).endsWith("cancel", "replaceRun", "claim", "reconcile", "complete");
        refund.recordHistory("too-late-cancel");
    }

    @Test
    void refund_is_not_sent_while_its_cancellation_is_pending() {
        cancelInRecoveryMode();
        // Recovery mode ends after the next cancel attempt, but before the claim that follows it.
        activities.during("claim", () -> {
            activities.recoveryMode = false;
            activities.store(Statuses.due(NextAction.SEND));
        });
        refund.wake();

        refund.awaitEvent(EVENT_TYPE_WORKFLOW_EXECUTION_CANCELED);
        assertThat(activities.calls).endsWith("cancel", "claim", "reschedule", "cancel", "claim");
    }

    @Test
    void pending_cancellation_has_no_effect_once_refund_is_paid() {
        cancelInRecoveryMode();

        activities.store(Statuses.succeeded(Statuses.AMOUNT));
        refund.wake();

        assertRunWasReplaced();
        assertThat(refund.awaitResult().state()).isEqualTo("succeeded");
    }

    @Test
    void pending_cancellation_is_not_lost_when_workflow_history_grows_long() {
        cancelInRecoveryMode();
        refund.makeHistoryLong();
        // A query returns only after the run has handled all earlier signals.
        refund.newestRun().query("status", RefundView.class);

        activities.recoveryMode = false;
        refund.wake();

        refund.awaitEvent(EVENT_TYPE_WORKFLOW_EXECUTION_CANCELED);
    }

    @Test
    void run_that_a_caller_starts_for_a_stored_refund_first_looks_for_a_discarded_cancel() throws IOException {
        activities.requests.add(refund.request);
        refund.start();

        refund.awaitResult();

        assertThat(activities.calls).startsWith("accept", "applyDiscardedCancel", "claim");
        refund.recordHistory("repeated-start");
    }

    private void cancelInRecoveryMode() {
        activities.store(Statuses.queued());
        activities.recoveryMode = true;
        refund.start();
        refund.awaitSleep();
        refund.cancel();
        Waits.await().until(() -> refund.events(EVENT_TYPE_TIMER_STARTED).size() == 2);
    }

    private void assertRunWasReplaced() {
        HistoryEvent end = refund.awaitEvent(EVENT_TYPE_WORKFLOW_EXECUTION_TERMINATED);
        assertThat(end.getWorkflowExecutionTerminatedEventAttributes().getReason())
                .startsWith("Too late to cancel");
        refund.awaitNextRun();
    }
}

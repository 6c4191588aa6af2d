package dev.refundfence.app.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.activity.WorkflowCancels;
import dev.refundfence.app.metrics.RefundScene;
import dev.refundfence.app.temporal.RealTemporal;
import dev.refundfence.engine.intake.Canceller;
import dev.refundfence.services.Waits;
import dev.refundfence.workflow.contract.RefundSearchAttributes;
import dev.refundfence.workflow.contract.RefundStarts;
import dev.refundfence.workflow.contract.WorkflowIds;
import io.temporal.api.history.v1.HistoryEvent;
import io.temporal.client.WorkflowOptions;
import io.temporal.client.WorkflowStub;
import io.temporal.common.SearchAttributes;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Two waiting refunds, checked in pages of one. No worker runs. */
@Tag("service")
@Tag("slow")
@Timeout(60)
class WaitingRunsTest {

    @AutoClose
    private static RealTemporal temporal;

    private final RefundScene scene = new RefundScene();
    private final List<Long> jobs = List.of(scene.accepted(), scene.accepted());
    private final WaitingRuns waitingRuns = new WaitingRuns(
            scene.openRefunds,
            scene.engine.rejectedRequests,
            new WorkflowCancels(scene.engine.refunds),
            temporal.client(),
            1);

    @BeforeAll
    static void connect() {
        temporal = RealTemporal.connect();
    }

    @AfterEach
    void leaveNoRun() {
        jobs.stream().filter(this::isRunning).forEach(job -> run(job).terminate("the test is over"));
    }

    @Test
    void terminated_workflow_is_replaced_only_if_refund_is_unfinished() {
        long open = jobs.getFirst();
        long cancelled = jobs.getLast();
        scene.engine.refunds.cancel(scene.key(cancelled), Canceller.SHOP);
        jobs.forEach(this::startRunThatShowsAHold);
        jobs.forEach(job -> run(job).terminate("a mistake"));
        awaitListed("Terminated");

        waitingRuns.replaceTerminatedRuns();

        assertThat(jobs).filteredOn(this::isRunning).containsExactly(open);
    }

    @Test
    void terminating_a_run_does_not_undo_its_cancel_unless_that_was_too_late() {
        long cancelled = jobs.getFirst();
        long tooLate = jobs.getLast();
        jobs.forEach(this::startRunThatShowsAHold);
        jobs.forEach(job -> run(job).cancel());
        run(cancelled).terminate("the cancel seems to hang");
        run(tooLate).terminate(RefundStarts.TOO_LATE_TO_CANCEL);
        awaitListed("Terminated");

        waitingRuns.replaceTerminatedRuns();

        assertThat(jobs)
                .filteredOn(job -> scene.openRefunds.findOpen(scene.key(job)).isPresent())
                .containsExactly(tooLate);
    }

    @Test
    void waiting_workflow_is_signalled_when_its_refund_is_unblocked() {
        jobs.forEach(job -> scene.change(job, "updated_at = updated_at + INTERVAL 1 DAY, next_run_at = '2020-01-01'"));
        jobs.forEach(this::startRunThatShowsAHold);
        awaitListed("Running");

        refreshAllPages();
        assertThat(jobs).noneMatch(this::wasWoken);

        jobs.forEach(job -> scene.change(job, "updated_at = '2020-01-01'"));
        refreshAllPages();
        assertThat(jobs).allMatch(this::wasWoken);
    }

    // Other tests may have left runs, each of which takes a page. Some more pages do no harm.
    private void refreshAllPages() {
        long pages =
                temporal.client().listExecutions("ExecutionStatus='Running'").count();
        for (long page = 0; page <= pages; page++) {
            waitingRuns.refreshNextPage();
        }
    }

    private boolean wasWoken(long job) {
        return temporal.client().fetchHistory(id(job)).getEvents().stream()
                .anyMatch(HistoryEvent::hasWorkflowExecutionSignaledEventAttributes);
    }

    private void startRunThatShowsAHold(long job) {
        WorkflowOptions options = WorkflowOptions.newBuilder()
                .setWorkflowId(id(job))
                .setTaskQueue("without-workers")
                .setTypedSearchAttributes(SearchAttributes.newBuilder()
                        .set(RefundSearchAttributes.STATE, "ready")
                        .set(RefundSearchAttributes.WAITS_FOR, "held_approval")
                        .build())
                .build();
        temporal.client().newUntypedWorkflowStub("RefundWorkflow", options).start();
    }

    private void awaitListed(String status) {
        for (long job : jobs) {
            String query = "WorkflowId='%s' AND ExecutionStatus='%s'".formatted(id(job), status);
            Waits.await()
                    .until(() ->
                            temporal.client().listExecutions(query).findAny().isPresent());
        }
    }

    private boolean isRunning(long job) {
        return run(job).describe().getCloseTime() == null;
    }

    private WorkflowStub run(long job) {
        return temporal.client().newUntypedWorkflowStub(id(job));
    }

    private String id(long job) {
        return WorkflowIds.forRefund(scene.key(job));
    }
}

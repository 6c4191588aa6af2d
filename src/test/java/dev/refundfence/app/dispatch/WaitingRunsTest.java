package dev.refundfence.app.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.metrics.RefundScene;
import dev.refundfence.app.temporal.RealTemporal;
import dev.refundfence.services.Waits;
import dev.refundfence.workflow.contract.RefundSearchAttributes;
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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two waiting refunds, checked in pages of one. No worker runs. */
@Tag("service")
@Timeout(60)
class WaitingRunsTest {

    @AutoClose
    private static RealTemporal temporal;

    private final RefundScene scene = new RefundScene();
    private final List<Long> jobs = List.of(scene.accepted(), scene.accepted());
    private final WaitingRuns waitingRuns = new WaitingRuns(scene.transactions, scene.claims, temporal.client(), 1);

    @BeforeAll
    static void connect() {
        temporal = RealTemporal.connect();
    }

    @AfterEach
    void leaveNoRun() {
        jobs.forEach(job -> run(job).terminate("the test is over"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "waits_for = 'held_approval'",
                "waits_for = 'review_outcome_unknown', state = 'manual_review', review_reason = 'outcome_unknown'"
            })
    void refunds_that_are_never_due_get_their_missing_runs_page_by_page(String wait) {
        jobs.forEach(job -> scene.change(job, "next_run_at = NULL, " + wait));

        waitingRuns.startMissingRuns();
        waitingRuns.startMissingRuns();

        assertThat(jobs).allMatch(job -> run(job).describe().getCloseTime() == null);
    }

    @Test
    @Tag("slow")
    void a_run_that_shows_an_ended_hold_is_woken_on_the_second_page_too_but_not_just_after_a_change() {
        jobs.forEach(job -> scene.change(job, "updated_at = updated_at + INTERVAL 1 DAY, next_run_at = '2020-01-01'"));
        jobs.forEach(this::startRunThatShowsAHold);
        Waits.await().until(() -> jobs.stream().map(this::id).allMatch(this::isListed));

        refreshAllPages();
        assertThat(jobs).noneMatch(this::wasWoken);

        jobs.forEach(job -> scene.change(job, "updated_at = '2020-01-01'"));
        refreshAllPages();
        assertThat(jobs).allMatch(this::wasWoken);
    }

    @Test
    @Tag("slow")
    void run_that_has_not_waited_is_not_woken() {
        jobs.forEach(job -> scene.change(job, "updated_at = '2020-01-01', next_run_at = '2020-01-01'"));
        jobs.forEach(job -> startRun(
                id(job),
                SearchAttributes.newBuilder()
                        .set(RefundSearchAttributes.STATE, "unaccepted")
                        .set(RefundSearchAttributes.WAITS_FOR, "held_approval")));
        Waits.await().until(() -> jobs.stream().map(this::id).allMatch(this::isListed));

        refreshAllPages();

        assertThat(jobs).noneMatch(this::wasWoken);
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
        startRun(
                id(job),
                SearchAttributes.newBuilder()
                        .set(RefundSearchAttributes.STATE, "ready")
                        .set(RefundSearchAttributes.WAITS_FOR, "held_approval"));
    }

    private void startRun(String id, SearchAttributes.Builder shown) {
        WorkflowOptions options = WorkflowOptions.newBuilder()
                .setWorkflowId(id)
                .setTaskQueue("without-workers")
                .setTypedSearchAttributes(shown.build())
                .build();
        temporal.client().newUntypedWorkflowStub("RefundWorkflow", options).start();
    }

    private boolean isListed(String id) {
        return temporal.client()
                .listExecutions("WorkflowId='" + id + "'")
                .findAny()
                .isPresent();
    }

    private WorkflowStub run(long job) {
        return temporal.client().newUntypedWorkflowStub(id(job));
    }

    private String id(long job) {
        return WorkflowIds.forRefund(scene.key(job));
    }
}

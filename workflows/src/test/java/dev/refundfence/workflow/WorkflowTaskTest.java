package dev.refundfence.workflow;

import static dev.refundfence.workflow.ActivityResults.claimed;
import static dev.refundfence.workflow.ActivityResults.conflict;
import static dev.refundfence.workflow.ActivityResults.due;
import static dev.refundfence.workflow.ActivityResults.report;
import static dev.refundfence.workflow.ActivityResults.running;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.client.Acceptance;
import dev.refundfence.client.Cancellation;
import dev.refundfence.core.NextAction;
import dev.refundfence.refund.CallReport.Verdict;
import io.temporal.api.history.v1.HistoryEvent;
import io.temporal.api.workflowservice.v1.ResetWorkflowExecutionRequest;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What it means that the steps are local activities of one workflow task. */
@Tag("service")
@Timeout(60)
class WorkflowTaskTest {

    private final Script script = new Script();

    @AutoClose
    private final WorkflowFixture fixture = WorkflowFixture.real(script);

    @Test
    void a_refund_that_is_started_eagerly_and_answered_at_once_takes_one_task() {
        WorkflowFixture.needsRealServer();
        script.stored(due());
        fixture.startEagerly();

        assertThat(fixture.result().state()).isEqualTo("succeeded");
        assertThat(script.steps()).containsExactly("claim", "send", "complete");
        List<HistoryEvent> events = fixture.history().getEvents();
        assertThat(events)
                .hasSizeLessThanOrEqualTo(12)
                .filteredOn(HistoryEvent::hasWorkflowTaskStartedEventAttributes)
                .hasSize(1);
        assertThat(events.getFirst()
                        .getWorkflowExecutionStartedEventAttributes()
                        .getEagerExecutionAccepted())
                .isTrue();
    }

    @Test
    void a_task_that_runs_again_repeats_its_call_under_the_same_claim_id() {
        var claim = claimed(running(NextAction.SEND, 1));
        script.on("claim", claim, claim).on("complete", new AssertionError("the test fails this workflow task"));
        fixture.startEagerly();

        assertThat(fixture.result().state()).isEqualTo("succeeded");
        assertThat(script.steps()).containsExactly("claim", "send", "complete", "claim", "send", "complete");
        assertThat(script.asked("claim")).containsOnly(script.asked("claim").getFirst());
    }

    @Test
    void a_run_that_is_reset_has_another_claim_id() {
        WorkflowFixture.needsRealServer();
        fixture.run();

        var unused = fixture.client
                .getWorkflowServiceStubs()
                .blockingStub()
                .resetWorkflowExecution(ResetWorkflowExecutionRequest.newBuilder()
                        .setNamespace(fixture.client.getOptions().getNamespace())
                        .setWorkflowExecution(fixture.newest().describe().getExecution())
                        .setWorkflowTaskFinishEventId(4)
                        .setRequestId(fixture.key)
                        .build());

        assertThat(fixture.result().state()).isEqualTo("succeeded");
        assertThat(script.asked("claim")).hasSize(2).doesNotHaveDuplicates();
    }

    @Test
    void a_step_that_keeps_failing_waits_on_a_durable_timer() {
        RuntimeException failure = new IllegalStateException("the database is away");
        script.on("complete", failure, failure, failure);

        assertThat(fixture.run().state()).isEqualTo("succeeded");
        assertThat(fixture.events(HistoryEvent::hasTimerFiredEventAttributes)).hasSize(1);
        assertThat(script.steps()).containsOnlyOnce("claim", "send");
    }

    @Test
    @Tag("slow")
    void updates_that_arrive_during_a_long_call_are_answered_before_it_ends_and_replay() throws Exception {
        WorkflowFixture.needsRealServer();
        script.stored(due()).on("accept", conflict()).block("send");
        // The SDK renews a task every 8 s: one renewal delivers the updates, the next their answers.
        fixture.startEagerly();
        script.awaitStep("send");

        var other = BackgroundCall.start(() -> fixture.refunds.request(fixture.refund(999)));
        assertThat(fixture.cancel()).isEqualTo(Cancellation.ALREADY_BEGUN);
        assertThat(other.answer()).isInstanceOf(Acceptance.Conflict.class);
        script.release("send");

        assertThat(fixture.result().state()).isEqualTo("succeeded");
    }

    @Test
    void every_step_has_a_summary() {
        WorkflowFixture.needsRealServer();
        script.on("send", report(Verdict.RESCHEDULE));
        fixture.start(fixture.request);
        fixture.awaitIdle();

        assertThat(fixture.events(HistoryEvent::hasUserMetadata))
                .map(event -> ScriptedWorkers.CLIENT
                        .getDataConverter()
                        .fromPayload(event.getUserMetadata().getSummary(), String.class, String.class))
                .containsExactly(
                        "REFUND 12.50 EUR of pay-1001",
                        "accept 12.50 EUR of pay-1001",
                        "claim",
                        "send attempt 1 to ledger, 12.50 EUR",
                        "send attempt 1 to ledger, 12.50 EUR: unknown: the connection was cut",
                        "outcome of attempt 1: unknown: the connection was cut",
                        "desk: https://desk.example (12.50 EUR of pay-1001)",
                        "WAITS (provider): reconcile as soon as that is allowed");
    }
}

package dev.refundfence.workflow;

import static dev.refundfence.workflow.Given.DAY;
import static dev.refundfence.workflow.Given.applied;
import static dev.refundfence.workflow.Given.claimed;
import static dev.refundfence.workflow.Given.conflict;
import static dev.refundfence.workflow.Given.due;
import static dev.refundfence.workflow.Given.heard;
import static dev.refundfence.workflow.Given.running;
import static dev.refundfence.workflow.Given.unclaimed;
import static dev.refundfence.workflow.Given.waiting;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.refund.CallReport.Verdict;
import dev.refundfence.refund.ClaimAnswer.Result;
import dev.refundfence.refund.NextAction;
import dev.refundfence.workflow.contract.Acceptance;
import dev.refundfence.workflow.contract.Cancellation;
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
    private final Stage stage = Stage.real(script);

    @Test
    void a_refund_that_is_started_eagerly_and_answered_at_once_takes_one_task() {
        Stage.needsRealServer();
        script.stored(due());
        stage.startEagerly();

        assertThat(stage.result().state()).isEqualTo("succeeded");
        assertThat(script.steps()).containsExactly("claim", "send", "complete");
        List<HistoryEvent> events = stage.history().getEvents();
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
        stage.startEagerly();

        assertThat(stage.result().state()).isEqualTo("succeeded");
        assertThat(script.steps()).containsExactly("claim", "send", "complete", "claim", "send", "complete");
        assertThat(script.asked("claim")).containsOnly(script.asked("claim").getFirst());
    }

    @Test
    void a_run_that_is_reset_has_another_claim_id() {
        Stage.needsRealServer();
        stage.run();

        var unused = stage.client
                .getWorkflowServiceStubs()
                .blockingStub()
                .resetWorkflowExecution(ResetWorkflowExecutionRequest.newBuilder()
                        .setNamespace(stage.client.getOptions().getNamespace())
                        .setWorkflowExecution(stage.newest().describe().getExecution())
                        .setWorkflowTaskFinishEventId(4)
                        .setRequestId(stage.key)
                        .build());

        assertThat(stage.result().state()).isEqualTo("succeeded");
        assertThat(script.asked("claim")).hasSize(2).doesNotHaveDuplicates();
    }

    @Test
    void a_step_that_keeps_failing_waits_on_a_durable_timer() {
        RuntimeException failure = new IllegalStateException("the database is away");
        script.on("complete", failure, failure, failure);

        assertThat(stage.run().state()).isEqualTo("succeeded");
        assertThat(stage.events(HistoryEvent::hasTimerFiredEventAttributes)).hasSize(1);
        assertThat(script.steps()).containsOnlyOnce("claim", "send");
    }

    @Test
    @Tag("long")
    void updates_that_arrive_during_a_long_call_are_answered_before_it_ends_and_replay() throws Exception {
        Stage.needsRealServer();
        script.stored(due()).on("accept", conflict()).block("send");
        // The SDK renews a task every 8 s: one renewal delivers the updates, the next their answers.
        stage.startEagerly();
        script.awaitStep("send");

        var other = Beside.start(() -> stage.refunds.request(stage.order(999)));
        assertThat(stage.cancel()).isInstanceOf(Cancellation.AlreadyBegun.class);
        assertThat(other.answer()).isInstanceOf(Acceptance.Conflict.class);
        script.release("send");

        assertThat(stage.result().state()).isEqualTo("succeeded");
    }

    @Test
    void every_step_and_timer_has_a_summary() {
        Stage.needsRealServer();
        script.on("claim", unclaimed(Result.NEEDS_GATE, due()))
                .on("send", heard(Verdict.RESCHEDULE))
                .on("reschedule", applied(waiting(DAY)));
        stage.start(stage.order);
        stage.awaitEvent(HistoryEvent::hasTimerStartedEventAttributes);

        assertThat(stage.events(HistoryEvent::hasUserMetadata))
                .map(event -> ScriptedWorkers.CLIENT
                        .getDataConverter()
                        .fromPayload(event.getUserMetadata().getSummary(), String.class, String.class))
                .containsExactly(
                        "REFUND 12.50 EUR of pay-1001",
                        "accept 12.50 EUR of pay-1001",
                        "claim",
                        "claim at ledger's gate",
                        "send attempt 1 to ledger, 12.50 EUR",
                        "attempt 1 heard unknown: the connection was cut",
                        "wait 24 h 0 min, then reconcile");
    }
}

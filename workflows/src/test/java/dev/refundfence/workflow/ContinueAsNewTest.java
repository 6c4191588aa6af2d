package dev.refundfence.workflow;

import static dev.refundfence.workflow.ActivityResults.accepted;
import static dev.refundfence.workflow.ActivityResults.conflict;
import static dev.refundfence.workflow.ActivityResults.queued;
import static dev.refundfence.workflow.WorkflowFixture.until;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.client.Cancellation;
import dev.refundfence.workflow.contract.RefundWorkflow.AcceptResult;
import io.temporal.api.history.v1.WorkflowExecutionStartedEventAttributes;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A long history goes on in a new run, and no wake-up is lost between the two runs. */
@Tag("service")
@Timeout(60)
@Tag("slow")
class ContinueAsNewTest {

    // The server asks for a new run at 4 MiB of history.
    private static final List<String> OVER_4_MIB = Collections.nCopies(4, "x".repeat(1_100_000));

    private final Script script = new Script();

    @AutoClose
    private final WorkflowFixture fixture = WorkflowFixture.real(script);

    @Test
    void a_signal_to_the_old_run_is_followed_by_a_claim_of_the_new_run() {
        script.on("claim", queued()).block("claim");
        fixture.request();
        script.awaitStep("claim");

        OVER_4_MIB.forEach(padding -> fixture.newest().signal("wake", padding));
        script.release("claim");

        assertThat(fixture.result().state()).isEqualTo("succeeded");
        assertThat(script.steps()).containsExactly("accept", "claim", "claim", "send", "complete");
        assertThat(newestStart().getContinuedExecutionRunId()).isNotEmpty();
    }

    @Test
    void a_cancel_to_the_old_run_is_answered_and_ends_the_new_run() {
        script.on("claim", queued());
        startAndFillWithRefusedUpdates();

        assertThat(fixture.cancel()).isEqualTo(Cancellation.CANCELLED);

        assertThat(fixture.result().state()).isEqualTo("cancelled");
        assertThat(newestStart().getContinuedExecutionRunId()).isNotEmpty();
    }

    @Test
    void a_run_that_nobody_wakes_goes_on_in_a_new_run_that_knows_its_refund_and_waits() {
        script.on("accept", accepted(), conflict()).on("claim", queued(), queued());
        startAndFillWithRefusedUpdates();

        fixture.refunds.request(fixture.refund(999));
        until(() -> !newestStart().getContinuedExecutionRunId().isEmpty());
        fixture.wakeWhenIdle();

        assertThat(fixture.result().state()).isEqualTo("succeeded");
        assertThat(script.asked("accept")).containsOnlyOnce(fixture.request);
        assertThat(script.steps()).containsOnlyOnce("send");
        assertThat(newestStart().getMemo().getFieldsMap()).containsKeys("refund", "now");
    }

    /** The run learns at its next workflow task that its history is long. */
    private void startAndFillWithRefusedUpdates() {
        fixture.start(fixture.request);
        fixture.awaitIdle();
        OVER_4_MIB.forEach(malformed -> fixture.newest().update("accept", AcceptResult.class, malformed));
    }

    private WorkflowExecutionStartedEventAttributes newestStart() {
        return fixture.history().getEvents().getFirst().getWorkflowExecutionStartedEventAttributes();
    }
}

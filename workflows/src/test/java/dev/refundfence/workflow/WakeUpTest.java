package dev.refundfence.workflow;

import static dev.refundfence.workflow.ActivityResults.conflict;
import static dev.refundfence.workflow.ActivityResults.due;
import static dev.refundfence.workflow.ActivityResults.queued;
import static dev.refundfence.workflow.ActivityResults.refused;
import static dev.refundfence.workflow.ActivityResults.report;
import static dev.refundfence.workflow.ActivityResults.returned;
import static dev.refundfence.workflow.ActivityResults.succeeded;
import static dev.refundfence.workflow.ActivityResults.unclaimed;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.client.Acceptance;
import dev.refundfence.client.Cancellation;
import dev.refundfence.refund.CallReport.Verdict;
import dev.refundfence.refund.CancelAnswer;
import dev.refundfence.refund.ClaimAnswer.Result;
import dev.refundfence.refund.RefusalCode;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A claim follows every wake signal and every update that reports a change, whenever it arrives. */
@Tag("service")
@Timeout(60)
@Tag("slow")
@Tag("mariadb")
class WakeUpTest {

    private final Script script = new Script();

    @AutoClose
    private final WorkflowFixture fixture = WorkflowFixture.real(script);

    @ParameterizedTest
    @ValueSource(strings = {"signal", "eager start", "repeated request"})
    void it_ends_a_wait(String wakeUp) {
        script.on("claim", queued());
        fixture.startEagerly();
        fixture.awaitIdle();

        switch (wakeUp) {
            case "signal" -> fixture.wake();
            case "eager start" -> fixture.startEagerly();
            default -> fixture.request();
        }

        assertThat(fixture.result().state()).isEqualTo("succeeded");
        assertThat(script.steps()).containsOnlyOnce("send");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void it_is_kept_while_a_claim_returns_an_older_row(boolean closed) {
        script.stored(due())
                .on("claim", closed ? unclaimed(Result.CLOSED, succeeded(1)) : queued())
                .block("claim");
        // After an update the claim is an ordinary activity, so the run receives the signal before the claim's result.
        fixture.request();

        changeAndWakeDuring("claim");
    }

    @Test
    void a_cancel_is_kept_while_a_claim_returns_an_older_row() {
        script.on("claim", queued()).block("claim");
        fixture.request();
        script.awaitStep("claim");

        assertThat(fixture.cancel()).isEqualTo(Cancellation.CANCELLED);
        script.release("claim");

        assertThat(fixture.result().state()).isEqualTo("cancelled");
    }

    @ParameterizedTest
    @CsvSource({"COMPLETE, complete", "RESCHEDULE, reschedule", "MANUAL_REVIEW, manualReview"})
    void it_is_kept_during_the_last_write_before_the_end_or_a_wait(Verdict verdict, String write) {
        script.stored(due()).on("send", report(verdict)).block(write);
        fixture.startEagerly();

        changeAndWakeDuring(write);
    }

    @Test
    void it_starts_a_run_after_the_last_one_has_ended() {
        fixture.run();
        script.stored(returned(2));

        fixture.wake();

        assertThat(fixture.result().state()).isEqualTo("returned");
    }

    @Test
    void an_eager_start_that_meets_the_run_of_a_refused_request_has_it_carry_the_refund_out() {
        script.on("accept", refused(RefusalCode.AMOUNT_INVALID), conflict()).block("accept");
        fixture.start(fixture.refundRequest(0));
        script.awaitStep("accept");

        script.stored(due());
        fixture.startEagerly();
        script.release("accept");

        assertThat(fixture.result().state()).isEqualTo("succeeded");
    }

    @Test
    void a_request_that_is_stored_while_the_run_finds_no_refund_is_carried_out() {
        script.on("cancel", new CancelAnswer.InProgress(Duration.ZERO)).block("claim");
        fixture.cancel();
        script.awaitStep("claim");

        assertThat(fixture.request()).isEqualTo(new Acceptance.Accepted());
        script.release("claim");

        assertThat(fixture.result().state()).isEqualTo("succeeded");
    }

    private void changeAndWakeDuring(String step) {
        script.awaitStep(step);
        script.stored(returned(2));
        fixture.wake();
        script.release(step);
        assertThat(fixture.result().state()).isEqualTo("returned");
    }
}

package dev.refundfence.workflow;

import static dev.refundfence.workflow.ActivityResults.DAY;
import static dev.refundfence.workflow.ActivityResults.databaseDown;
import static dev.refundfence.workflow.ActivityResults.due;
import static dev.refundfence.workflow.ActivityResults.report;
import static dev.refundfence.workflow.ActivityResults.succeeded;
import static dev.refundfence.workflow.ActivityResults.unclaimed;
import static dev.refundfence.workflow.ActivityResults.waiting;
import static dev.refundfence.workflow.WorkflowFixture.failureOf;
import static dev.refundfence.workflow.WorkflowFixture.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.refundfence.client.Cancellation;
import dev.refundfence.refund.CallReport.Verdict;
import dev.refundfence.refund.CancelAnswer;
import dev.refundfence.refund.ClaimAnswer.Result;
import dev.refundfence.workflow.contract.RefundRequest;
import dev.refundfence.workflow.contract.RefundResult;
import dev.refundfence.workflow.contract.RefundStarts;
import dev.refundfence.workflow.contract.RefundWorkflow.AcceptResult;
import dev.refundfence.workflow.contract.RefundWorkflow.CancelResult;
import io.temporal.client.WorkflowStub;
import io.temporal.client.WorkflowUpdateStage;
import io.temporal.failure.TerminatedFailure;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An order service can cancel a refund; Temporal's own cancel request cannot. */
@Tag("service")
@Timeout(60)
class CancelTest {

    private final Script script = new Script();

    @AutoClose
    private final WorkflowFixture fixture = WorkflowFixture.real(script);

    @Test
    void a_cancel_that_starts_the_run_comes_before_the_claim() {
        script.stored(due());

        assertThat(fixture.cancel()).isEqualTo(Cancellation.CANCELLED);
        assertThat(fixture.outcome()).isEqualTo("cancelled");
        assertThat(script.asked("cancel"))
                .containsExactly(RefundRequest.keyOnly("shop", fixture.key)
                        .signed(ScriptedWorkers.SIGNER.signCancel(
                                fixture.parsed().key())));
    }

    @Test
    void a_cancel_succeeds_before_the_request_arrives() {
        assertThat(fixture.cancel()).isEqualTo(Cancellation.CANCELLED);

        assertThat(failureOf(fixture.newest()).getType()).isEqualTo("not_found");
        assertThat(script.steps()).containsExactly("cancel", "claim");
    }

    @Test
    void no_claim_overtakes_a_cancel_that_waits_for_the_database() {
        script.stored(due()).on("cancel", databaseDown(Duration.ofMillis(200)));

        assertThat(fixture.cancel()).isEqualTo(Cancellation.CANCELLED);
        assertThat(script.steps()).containsExactly("cancel", "cancel", "claim");
    }

    @ParameterizedTest
    @EnumSource(names = {"PAUSED", "QUEUED"})
    void a_refund_that_waits_is_cancelled_and_its_run_ends_at_once(Result why) {
        script.on("claim", unclaimed(why, due()));
        fixture.startEagerly();
        fixture.awaitIdle();

        assertThat(fixture.cancel()).isEqualTo(Cancellation.CANCELLED);
        assertThat(fixture.result().state()).isEqualTo("cancelled");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_cancel_does_not_overtake_an_acceptance(boolean ofTheRunsOwnRequest) {
        script.on("accept", databaseDown(DAY)).on("claim", databaseDown(DAY));
        WorkflowStub run =
                fixture.start(ofTheRunsOwnRequest ? fixture.request : RefundRequest.keyOnly("shop", fixture.key));
        run.startUpdate("accept", WorkflowUpdateStage.ACCEPTED, AcceptResult.class, fixture.request);

        run.startUpdate("cancel", WorkflowUpdateStage.ACCEPTED, CancelResult.class, "signature");

        assertThat(script.steps()).contains("accept").doesNotContain("cancel");
    }

    @Test
    void a_cancel_of_a_closed_refund_is_refused_and_makes_no_call() {
        script.stored(succeeded(1)).on("cancel", new CancelAnswer.Closed(succeeded(1)));

        assertThat(fixture.cancel()).isEqualTo(Cancellation.ALREADY_CLOSED);
        assertThat(fixture.result().state()).isEqualTo("succeeded");
        assertThat(script.steps()).containsExactly("cancel", "claim");
    }

    static Stream<Arguments> refusals() {
        return Stream.of(
                Arguments.of(new CancelAnswer.AlreadyBegun(waiting(Duration.ZERO)), Cancellation.ALREADY_BEGUN),
                Arguments.of(new CancelAnswer.InProgress(Duration.ofMillis(1500)), Cancellation.IN_PROGRESS));
    }

    @ParameterizedTest
    @MethodSource("refusals")
    void a_refused_cancel_that_starts_the_run_is_answered_while_the_provider_is_silent(
            CancelAnswer answer, Cancellation expected) {
        script.stored(waiting(Duration.ZERO)).on("cancel", answer).block("reconcile");

        assertThat(fixture.cancel()).isEqualTo(expected);
        fixture.assertAnsweredBeforeTheClaim();
        script.awaitStep("reconcile");
    }

    @Test
    void temporals_cancel_is_refused_and_no_run_ends_as_cancelled() {
        script.on("claim", unclaimed(Result.NOT_DUE, waiting(DAY)), databaseDown(Duration.ofMillis(600)));
        String first = fixture.start(fixture.request).getExecution().getRunId();
        fixture.awaitIdle();

        fixture.newest().cancel();
        until(() -> fixture.memo("now").startsWith(RefundStarts.CANCEL_REFUSED_MESSAGE));
        assertThat(script.steps()).containsExactly("accept", "claim");
        fixture.wake();

        until(() -> !fixture.newest().describe().getExecution().getRunId().equals(first));
        assertThat(fixture.result().state()).isEqualTo("succeeded");
        assertThat(script.steps()).endsWith("reconcile", "complete", "claim");
    }

    @Test
    void temporals_cancel_does_not_interrupt_a_call() {
        script.stored(due()).block("send").on("send", report(Verdict.MANUAL_REVIEW));
        fixture.startEagerly();
        script.awaitStep("send");

        fixture.newest().cancel();
        script.release("send");

        until(() -> fixture.memo("now").startsWith(RefundStarts.CANCEL_REFUSED_MESSAGE + " Now manual_review"));
        assertThat(fixture.newest().describe().getCloseTime()).isNull();
    }

    @Test
    void a_run_that_finds_no_refund_after_temporals_cancel_does_not_end_as_cancelled() {
        script.on("claim", unclaimed(Result.NOT_DUE, waiting(DAY)), unclaimed(Result.NOT_FOUND, null));
        WorkflowStub first = fixture.start(fixture.request);
        String firstId = first.getExecution().getRunId();
        fixture.awaitIdle();

        first.cancel();
        fixture.wake();

        assertThatThrownBy(() -> first.getResult(RefundResult.class)).hasCauseInstanceOf(TerminatedFailure.class);
        until(() -> !fixture.newest().describe().getExecution().getRunId().equals(firstId));
        assertThat(failureOf(fixture.newest()).getType()).isEqualTo("not_found");
    }
}

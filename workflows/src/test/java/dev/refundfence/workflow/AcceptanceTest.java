package dev.refundfence.workflow;

import static dev.refundfence.workflow.ActivityResults.DAY;
import static dev.refundfence.workflow.ActivityResults.accepted;
import static dev.refundfence.workflow.ActivityResults.conflict;
import static dev.refundfence.workflow.ActivityResults.databaseDown;
import static dev.refundfence.workflow.ActivityResults.due;
import static dev.refundfence.workflow.ActivityResults.inReview;
import static dev.refundfence.workflow.ActivityResults.refused;
import static dev.refundfence.workflow.ActivityResults.unclaimed;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.client.Acceptance;
import dev.refundfence.client.Refund.State;
import dev.refundfence.refund.AcceptAnswer;
import dev.refundfence.refund.ClaimAnswer.Result;
import dev.refundfence.refund.RefusalCode;
import dev.refundfence.workflow.contract.RefundRequest;
import dev.refundfence.workflow.contract.RefundWorkflow.AcceptResult;
import io.temporal.api.history.v1.HistoryEvent;
import io.temporal.client.WorkflowStub;
import io.temporal.client.WorkflowUpdateStage;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The results that an order service gets, through its own client. */
@Tag("service")
@Timeout(60)
class AcceptanceTest {

    private final Script script = new Script();

    @AutoClose
    private final WorkflowFixture fixture = WorkflowFixture.real(script);

    @Test
    void a_first_request_takes_one_step_and_is_answered_while_the_provider_is_silent() throws Exception {
        script.block("send");

        assertThat(fixture.request()).isEqualTo(new Acceptance.Accepted());
        script.awaitStep("send");
        fixture.assertAnsweredBeforeTheClaim();
        assertThat(script.steps()).containsExactly("accept", "claim", "send");

        script.release("send");
        assertThat(fixture.outcome()).isEqualTo("succeeded re_1");
        assertThat(fixture.request()).isEqualTo(new Acceptance.AlreadyAccepted());
        assertThat(script.steps()).containsOnlyOnce("send");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_repeated_request_stores_a_refund_that_the_database_has_lost(boolean runHasEnded) throws Exception {
        script.on("claim", unclaimed(Result.PAUSED, due().waitingFor("paused", "paused: recovery_mode")));
        assertThat(fixture.request()).isEqualTo(new Acceptance.Accepted());
        fixture.awaitIdle();
        script.stored(null);
        if (runHasEnded) {
            fixture.wake();
            assertThat(WorkflowFixture.failureOf(fixture.newest()).getType()).isEqualTo("not_found");
        }

        assertThat(fixture.request()).isEqualTo(new Acceptance.Accepted());

        assertThat(fixture.await()).isEqualTo(State.SUCCEEDED);
        assertThat(script.steps()).containsOnlyOnce("send");
    }

    @Test
    void accepted_is_not_returned_before_the_refund_is_stored() throws Exception {
        script.on("accept", databaseDown(DAY));
        var request = BackgroundCall.start(fixture::request);
        script.awaitStep("accept");
        fixture.awaitEvent(HistoryEvent::hasTimerStartedEventAttributes);

        assertThat(fixture.events(HistoryEvent::hasWorkflowExecutionUpdateCompletedEventAttributes))
                .isEmpty();
        assertThat(script.steps()).containsExactly("accept");

        // The waiting client starts another run, whose database is back.
        fixture.newest().terminate("the test says so");
        assertThat(request.answer()).isEqualTo(new Acceptance.Accepted());
        assertThat(script.asked("accept")).hasSize(2);
    }

    @Test
    void a_refusal_that_is_stored_ends_the_run_as_failed() {
        AcceptAnswer refusal = refused(RefusalCode.EXCEEDS_REFUNDABLE);
        // A slow step is repeated, and the store gives a stored refusal each time.
        script.on("accept", refusal, refusal);

        assertThat(fixture.request()).isEqualTo(new Acceptance.Refused("exceeds_refundable", "refused by the script"));
        assertThat(fixture.outcome()).isEqualTo("failed exceeds_refundable");
        assertThat(fixture.result().message()).isEqualTo("refused by the script");
    }

    @Test
    void a_refusal_that_is_not_stored_is_evaluated_anew_when_asked_again() {
        script.on("accept", refused(RefusalCode.PAYMENT_UNKNOWN));

        assertThat(fixture.request()).isInstanceOf(Acceptance.Deferred.class);
        assertThat(fixture.request()).isEqualTo(new Acceptance.Accepted());
    }

    @Test
    void another_refund_under_the_same_key_is_a_conflict_while_the_first_goes_on() {
        script.on("accept", accepted(), conflict()).block("claim");
        assertThat(fixture.request()).isEqualTo(new Acceptance.Accepted());

        assertThat(fixture.refunds.request(fixture.refund(999)))
                .isEqualTo(new Acceptance.Conflict(
                        AcceptAnswer.Conflict.MESSAGE.replace("operation_key", "operationKey")));
        script.release("claim");
        assertThat(fixture.result().state()).isEqualTo("succeeded");
    }

    @Test
    void a_run_whose_own_request_was_refused_carries_out_the_one_that_was_stored_meanwhile() {
        script.on("accept", databaseDown(Duration.ofSeconds(1)));
        Function<RefundRequest, AcceptAnswer> judge =
                request -> request.equals(fixture.request) ? accepted() : refused(RefusalCode.AMOUNT_INVALID);
        script.on("accept", judge, judge);
        fixture.start(fixture.refundRequest(0));
        script.awaitStep("accept");

        assertThat(fixture.request()).isEqualTo(new Acceptance.Accepted());
        assertThat(fixture.result().state()).isEqualTo("succeeded");
    }

    @Test
    void a_run_that_is_done_waits_for_the_answer_to_its_last_caller() {
        script.on("accept", accepted(), databaseDown(Duration.ofSeconds(1)), conflict())
                .block("claim");
        fixture.request();
        var last = fixture.newest()
                .startUpdate("accept", WorkflowUpdateStage.ACCEPTED, AcceptResult.class, fixture.refundRequest(999));
        script.release("claim");

        assertThat(last.getResult().answer()).isEqualTo("conflict");
        assertThat(fixture.result().state()).isEqualTo("succeeded");
    }

    @Test
    void a_refund_that_was_stored_before_is_already_accepted() {
        script.stored(inReview());

        assertThat(fixture.request()).isEqualTo(new Acceptance.AlreadyAccepted());
    }

    @Test
    void only_the_first_update_of_one_acceptance_gets_accepted() {
        script.on("accept", databaseDown(Duration.ofSeconds(3)));
        WorkflowStub run = fixture.start(fixture.request);
        var first = run.startUpdate("accept", WorkflowUpdateStage.ACCEPTED, AcceptResult.class, fixture.request);
        var second = run.startUpdate("accept", WorkflowUpdateStage.ACCEPTED, AcceptResult.class, fixture.request);

        assertThat(List.of(first.getResult().answer(), second.getResult().answer()))
                .containsExactlyInAnyOrder("accepted", "already_accepted");
    }
}

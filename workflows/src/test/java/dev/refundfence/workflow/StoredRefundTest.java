package dev.refundfence.workflow;

import static dev.refundfence.workflow.ActivityResults.conflict;
import static dev.refundfence.workflow.ActivityResults.due;
import static dev.refundfence.workflow.ActivityResults.failed;
import static dev.refundfence.workflow.ActivityResults.inReview;
import static dev.refundfence.workflow.ActivityResults.succeeded;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.refundfence.client.NoAnswerException;
import dev.refundfence.client.Refund;
import dev.refundfence.client.Refund.State;
import dev.refundfence.refund.CancelAnswer;
import dev.refundfence.workflow.contract.RefundSearchAttributes;
import io.temporal.client.WorkflowStub;
import java.time.Duration;
import java.util.NoSuchElementException;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Reading a refund from the database, whatever has become of its run. */
@Tag("service")
@Timeout(60)
class StoredRefundTest {

    private final Script script = new Script();

    @AutoClose
    private final WorkflowFixture fixture = WorkflowFixture.real(script);

    @Test
    void a_status_is_what_the_database_has_although_the_run_has_missed_its_wake_up() throws Exception {
        script.stored(inReview());
        fixture.startEagerly();
        fixture.awaitIdle();

        script.stored(failed(3, "no_such_debit"));

        assertThat(fixture.await()).isEqualTo(State.FAILED);
    }

    @Test
    void an_unknown_refund_is_not_found_and_is_not_created() {
        assertThatThrownBy(fixture::await).isInstanceOf(NoSuchElementException.class);
        assertThat(fixture.status()).isEmpty();

        assertThat(script.steps()).doesNotContain("accept", "send");
    }

    @Test
    void a_status_is_answered_while_the_provider_is_silent() {
        script.stored(due()).block("send");
        fixture.startEagerly();
        script.awaitStep("send");

        assertThat(fixture.status()).map(Refund::state).contains(State.RUNNING);
    }

    @Test
    void an_earlier_answer_cannot_be_passed_off_as_the_status() {
        script.stored(failed(3, "no_such_debit"));
        fixture.status();
        Object earlier = script.answer("status", script.asked("status").getFirst());
        script.stored(succeeded(4)).on("status", earlier);

        assertThatThrownBy(fixture::status)
                .isInstanceOf(NoAnswerException.class)
                .hasMessageContaining("not written by the refund service");
    }

    @Test
    void a_wait_that_starts_the_run_keeps_its_time_limit_and_the_refund_is_carried_out() throws Exception {
        script.stored(due()).block("send");

        assertThatThrownBy(() -> fixture.refunds.await(fixture.key, Duration.ofMillis(300)))
                .isInstanceOf(TimeoutException.class);
        script.release("send");
        assertThat(fixture.await()).isEqualTo(State.SUCCEEDED);
    }

    @Test
    void a_run_that_was_started_by_name_shows_what_was_requested_once_it_knows() {
        script.stored(inReview()).on("cancel", new CancelAnswer.AlreadyBegun(inReview()));
        fixture.cancel();
        fixture.awaitIdle();

        var run = fixture.newest().describe();
        assertThat(fixture.memo("refund")).isEqualTo("REFUND 12.50 EUR of pay-1001");
        assertThat(run.getTypedSearchAttributes().get(RefundSearchAttributes.PAYMENT_ID))
                .isEqualTo("pay-1001");
        assertThat(run.getTypedSearchAttributes().get(RefundSearchAttributes.AMOUNT_MINOR))
                .isEqualTo(1250);
        assertThat(run.getStaticSummary()).isEqualTo("REFUND shop/" + fixture.key);
    }

    @Test
    void a_waiting_client_starts_another_run_after_one_was_stopped() throws Exception {
        script.stored(inReview());
        var caller = BackgroundCall.start(fixture::await)
                .isIn("startIfMissingAndAwaitEnd")
                .isIn("longPollHistory");
        fixture.awaitIdle();

        script.stored(succeeded(1));
        fixture.newest().terminate("the test says so");

        assertThat(caller.answer()).isEqualTo(State.SUCCEEDED);
    }

    @Test
    void a_run_of_a_conflicting_request_says_nothing_of_the_stored_refund() throws Exception {
        script.stored(due()).on("accept", conflict()).block("accept");
        WorkflowStub run = fixture.start(fixture.refundRequest(999));
        var caller = BackgroundCall.start(fixture::await)
                .isIn("startIfMissingAndAwaitEnd")
                .isIn("longPollHistory");
        script.release("accept");

        assertThat(WorkflowFixture.failureOf(run).getType()).isEqualTo("operation_key_conflict");
        assertThat(caller.answer()).isEqualTo(State.SUCCEEDED);
    }
}

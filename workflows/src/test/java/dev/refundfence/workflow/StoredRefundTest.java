package dev.refundfence.workflow;

import static dev.refundfence.workflow.ActivityResults.DAY;
import static dev.refundfence.workflow.ActivityResults.conflict;
import static dev.refundfence.workflow.ActivityResults.databaseDown;
import static dev.refundfence.workflow.ActivityResults.due;
import static dev.refundfence.workflow.ActivityResults.failed;
import static dev.refundfence.workflow.ActivityResults.inReview;
import static dev.refundfence.workflow.ActivityResults.succeeded;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.refundfence.workflow.contract.Cancellation;
import dev.refundfence.workflow.contract.RefundResult;
import dev.refundfence.workflow.contract.RefundSearchAttributes;
import dev.refundfence.workflow.contract.RefundView;
import io.temporal.client.WorkflowStub;
import java.time.Duration;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Reading a refund by its key from the database, after its run has closed or been deleted. */
@Tag("service")
@Timeout(60)
class StoredRefundTest {

    private final Script script = new Script();

    @AutoClose
    private final WorkflowFixture fixture = WorkflowFixture.real(script);

    @Test
    void a_refund_without_a_run_is_answered_as_the_database_has_it_by_now() throws Exception {
        script.stored(failed(3, "no_such_debit"));
        assertThat(fixture.await()).isEqualTo(new RefundResult("failed", null, "no_such_debit"));
        assertThat(fixture.status()).isEqualTo(new RefundView("failed", null, 3, "no_such_debit", null));

        script.stored(succeeded(3));
        assertThat(fixture.status()).isEqualTo(new RefundView("succeeded", null, 3, null, "re_1"));
        assertThat(fixture.await().state()).isEqualTo("succeeded");
    }

    @Test
    void an_unknown_refund_is_not_found_and_is_not_created() throws Exception {
        assertThat(fixture.await()).isEqualTo(new RefundResult("not_found", null, null));
        assertThat(fixture.status()).isEqualTo(new RefundView("not_found", null, 0, null, null));
        assertThat(fixture.cancel()).isEqualTo(new Cancellation.NotFound());
        assertThat(script.steps()).containsOnly("claim", "recall", "cancel");
    }

    @Test
    void a_status_that_starts_the_run_is_answered_while_the_provider_is_silent() {
        script.stored(due()).block("send");

        assertThat(fixture.status()).isEqualTo(new RefundView("ready", "send", 0, null, null));
        fixture.assertAnsweredBeforeTheClaim();
        script.awaitStep("send");
    }

    @Test
    void a_stored_refund_is_not_called_unaccepted_because_its_run_has_not_read_it_yet() {
        script.stored(due()).on("claim", databaseDown(DAY));
        fixture.startEagerly();

        assertThat(fixture.status().state()).isEqualTo("ready");
    }

    @Test
    void a_wait_that_starts_the_run_keeps_its_time_limit_and_the_refund_is_carried_out() throws Exception {
        script.stored(due()).block("send");

        assertThatThrownBy(() -> fixture.refunds.await("shop", fixture.key, Duration.ofMillis(300)))
                .isInstanceOf(TimeoutException.class);
        script.release("send");
        assertThat(fixture.await()).isEqualTo(new RefundResult("succeeded", "re_1", null));
    }

    @Test
    void a_run_that_was_started_by_name_shows_what_was_ordered_once_it_knows() {
        script.stored(inReview());
        fixture.status();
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
        var caller = BackgroundCall.start(fixture::await).isIn("longPollHistory");
        fixture.awaitIdle();

        script.stored(succeeded(1));
        fixture.newest().terminate("the test says so");

        assertThat(caller.answer().state()).isEqualTo("succeeded");
    }

    @Test
    void a_run_of_a_conflicting_order_says_nothing_of_the_stored_refund() throws Exception {
        script.stored(succeeded(1)).on("accept", conflict()).block("accept");
        WorkflowStub run = fixture.start(fixture.order(999));
        var caller = BackgroundCall.start(fixture::await).isIn("longPollHistory");
        script.release("accept");

        assertThat(run.getResult(RefundResult.class))
                .isEqualTo(new RefundResult("conflict", null, "operation_key_conflict"));
        assertThat(caller.answer().state()).isEqualTo("succeeded");
    }
}

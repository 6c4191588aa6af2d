package dev.refundfence.workflow;

import static dev.refundfence.workflow.ActivityResults.accepted;
import static dev.refundfence.workflow.ActivityResults.databaseDown;
import static dev.refundfence.workflow.ActivityResults.due;
import static dev.refundfence.workflow.ActivityResults.inReview;
import static dev.refundfence.workflow.ActivityResults.refused;
import static dev.refundfence.workflow.WorkflowFixture.failureOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.refundfence.client.Acceptance;
import dev.refundfence.refund.AcceptAnswer;
import dev.refundfence.refund.RefusalCode;
import dev.refundfence.workflow.contract.RefundRequest;
import dev.refundfence.workflow.contract.RefundStarts;
import dev.refundfence.workflow.contract.RefundView;
import dev.refundfence.workflow.contract.RefundWorkflow.AcceptResult;
import dev.refundfence.workflow.contract.RefundWorkflow.CancelResult;
import io.temporal.client.UpdateOptions;
import io.temporal.client.WorkflowOptions;
import io.temporal.client.WorkflowStub;
import io.temporal.client.WorkflowUpdateStage;
import java.time.Duration;
import java.util.Collections;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A run either ends with its refund's outcome, or fails before anything is stored. */
@Tag("service")
@Timeout(60)
class WrongStartTest {

    private final Script script = new Script();

    @AutoClose
    private final WorkflowFixture fixture = WorkflowFixture.real(script);

    private WorkflowStub run(UnaryOperator<WorkflowOptions.Builder> change) {
        return fixture.client.newUntypedWorkflowStub(
                "RefundWorkflow",
                change.apply(RefundStarts.options(fixture.parsed()).toBuilder()).build());
    }

    @ParameterizedTest
    @ValueSource(strings = {"my/own/", "refund/other-shop/", "Refund/shop/"})
    void another_id_stores_nothing_and_names_the_right_one(String prefix) {
        WorkflowStub run = run(options -> options.setWorkflowId(prefix + fixture.key));
        run.start(fixture.request);

        assertThat(failureOf(run))
                .hasFieldOrPropertyWithValue("type", "workflow_id_invalid")
                .hasMessageContaining("refund/shop/" + fixture.key);
        assertThat(script.steps()).isEmpty();
    }

    @Test
    void an_update_that_starts_a_run_under_another_id_is_told_the_right_one() {
        WorkflowStub run = run(options -> options.setWorkflowId("Refund/shop/" + fixture.key));
        var accept = UpdateOptions.newBuilder(AcceptResult.class)
                .setUpdateName("accept")
                .build();
        Object[] request = {fixture.request};

        assertThatThrownBy(() -> run.executeUpdateWithStart(accept, request, request))
                .cause()
                .hasMessageContaining("refund/shop/" + fixture.key);
        assertThat(script.steps()).isEmpty();
    }

    @Test
    void an_update_that_starts_a_run_without_input_stores_nothing() {
        var accept = UpdateOptions.newBuilder(AcceptResult.class)
                .setUpdateName("accept")
                .build();

        assertThatThrownBy(() -> run(options -> options)
                        .executeUpdateWithStart(accept, new Object[] {fixture.request}, new Object[] {null}))
                .cause()
                .hasMessageContaining("the same request");
        assertThat(script.steps()).isEmpty();
    }

    @Test
    void a_time_out_that_could_end_the_run_before_its_refund_stores_nothing() {
        WorkflowStub run = run(options -> options.setWorkflowRunTimeout(Duration.ofHours(1)));
        run.start(fixture.request);

        assertThat(failureOf(run).getType()).isEqualTo("workflow_timeout_invalid");
        assertThat(script.steps()).isEmpty();
    }

    @Test
    void a_run_does_not_store_another_refund() {
        script.stored(inReview());
        WorkflowStub run = fixture.start(fixture.request);
        fixture.awaitIdle();

        assertThatThrownBy(() -> run.update(
                        "accept", AcceptResult.class, RefundRequest.of("shop", "other", "pay-1001", 5, "EUR")))
                .cause()
                .hasMessageContaining("refund/shop/other");
        assertThat(script.steps()).containsOnlyOnce("accept");
    }

    /** Temporal on MySQL may deliver the updates for {@code aB1} to the run of {@code Ab1}. */
    @Test
    void updates_for_a_key_that_differs_in_case_act_on_their_own_refund() {
        String twin = fixture.key.toUpperCase(Locale.ROOT);
        script.stored(inReview());
        WorkflowStub run = fixture.start(fixture.request);
        fixture.awaitIdle();
        script.on("accept", accepted());

        assertThat(run.update("accept", AcceptResult.class, RefundRequest.of("shop", twin, "pay-1001", 5, "EUR"))
                        .answer())
                .isEqualTo("accepted");
        assertThat(run.update("cancel", CancelResult.class, "signature", twin).answer())
                .isEqualTo("cancelled");

        assertThat(script.asked("cancel"))
                .containsExactly(RefundRequest.keyOnly("shop", twin).signed("signature"));
        assertThat(run.query("status", RefundView.class).state()).isEqualTo("manual_review");
    }

    @Test
    void on_mysql_a_plain_start_fails_and_the_same_request_with_its_update_is_paid() {
        script.refusingPlainStarts();

        assertThat(failureOf(fixture.start(fixture.request)).getType()).isEqualTo("accept_missing");
        assertThat(fixture.request()).isInstanceOf(Acceptance.Accepted.class);

        assertThat(fixture.result().state()).isEqualTo("succeeded");
        assertThat(script.steps()).containsExactly("refusePlainStart", "accept", "claim", "send", "complete");
    }

    @Test
    void on_mysql_an_update_that_comes_after_its_start_is_not_refused() {
        var updateHasArrived = new AtomicBoolean();
        Function<Object, AcceptAnswer> refusalAfterTheUpdate = request -> {
            if (!updateHasArrived.get()) {
                throw databaseDown(Duration.ofMillis(600));
            }
            return refused(RefusalCode.ACCEPT_MISSING);
        };
        script.refusingPlainStarts()
                .on(
                        "refusePlainStart",
                        Collections.nCopies(100, refusalAfterTheUpdate).toArray());
        WorkflowStub run = fixture.start(fixture.request);
        script.awaitStep("refusePlainStart");

        var update = run.startUpdate("accept", WorkflowUpdateStage.ACCEPTED, AcceptResult.class, fixture.request);
        updateHasArrived.set(true);

        assertThat(update.getResult().answer()).isEqualTo("accepted");
        assertThat(fixture.result().state()).isEqualTo("succeeded");
    }

    @Test
    void on_mysql_the_dispatcher_needs_no_update() {
        script.refusingPlainStarts().stored(due());

        fixture.startEagerly();

        assertThat(fixture.result().state()).isEqualTo("succeeded");
    }
}

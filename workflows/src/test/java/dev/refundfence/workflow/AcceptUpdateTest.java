package dev.refundfence.workflow;

import static io.temporal.api.enums.v1.EventType.EVENT_TYPE_WORKFLOW_EXECUTION_COMPLETED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.refundfence.core.NextAction;
import dev.refundfence.refund.IntakeResult;
import dev.refundfence.workflow.contract.RefundRequest;
import dev.refundfence.workflow.contract.RefundResult;
import dev.refundfence.workflow.contract.RefundWorkflow.AcceptResult;
import java.io.IOException;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** The optional update {@code accept}. */
@OnBothServers
class AcceptUpdateTest {
    private final FakeActivities activities = new FakeActivities();
    private final TestRefund refund;

    AcceptUpdateTest(TestServer server) {
        refund = new TestRefund(server, activities);
    }

    @Test
    void responds_before_the_refund_ends() throws IOException {
        activities.store(Statuses.queued());

        assertThat(refund.startWithUpdate(refund.request))
                .isEqualTo(new AcceptResult("accepted", "ready", null, null, null));
        assertThat(activities.calls).containsOnlyOnce("accept");

        refund.awaitSleep();
        activities.store(Statuses.due(NextAction.SEND));
        refund.wake();
        assertThat(refund.awaitResult().state()).isEqualTo("succeeded");
        refund.recordHistory("update-with-start");
    }

    @Test
    void responds_during_a_send() {
        var response = new CompletableFuture<AcceptResult>();
        activities.during("send", () -> response.complete(update(refund.request)));
        refund.start();

        assertThat(refund.awaitResult().state()).isEqualTo("succeeded");
        assertThat(response.join().answer()).isEqualTo("already_accepted");
    }

    @Test
    void reports_a_rejection_before_the_run_fails() {
        AcceptResult result = refund.startWithUpdate(RefundRequest.of("shop", refund.key, "pay-1", 1250, "euro"));

        assertThat(result.answer()).isEqualTo("rejected");
        assertThat(result.message()).startsWith("currency");
        assertThat(refund.awaitFailure().getType()).isEqualTo(result.code()).isEqualTo("body_invalid");
    }

    @Test
    void conflict_leaves_the_run_alone() {
        startQueued();
        activities.returnOnce("accept", new IntakeResult.Conflict("operation_key: it already names a refund"));

        AcceptResult result = update(RefundRequest.of("shop", refund.key, "pay-1", 999, "EUR"));

        assertThat(result.code()).isEqualTo("operation_key_conflict");
        assertRunStillPays();
    }

    @Test
    void invalid_update_leaves_the_run_alone() {
        startQueued();

        assertThatThrownBy(() -> update(Map.of("amount", 5))).cause().hasMessageContaining("amount: unknown field");
        assertThatThrownBy(() -> update(RefundRequest.of("shop", "other", "pay-1", 5, "EUR")))
                .cause()
                .hasMessageContaining("needs the id refund/shop/other");

        assertThat(activities.calls).containsOnlyOnce("accept");
        assertRunStillPays();
    }

    /** Temporal on MySQL may deliver a request for {@code RMA-5} to the run of {@code rma-5}. */
    @Test
    void key_in_another_case_is_a_separate_refund() {
        startQueued();
        String upperCase = refund.key.toUpperCase(Locale.ROOT);

        update(RefundRequest.of("shop", upperCase, "pay-1", 5, "EUR"));

        assertThat(activities.requests).extracting(RefundRequest::operationKey).containsExactly(refund.key, upperCase);
        assertRunStillPays();
    }

    private void startQueued() {
        activities.store(Statuses.queued());
        refund.start();
        refund.awaitSleep();
    }

    private AcceptResult update(Object request) {
        return refund.newestRun().update("accept", AcceptResult.class, request);
    }

    private void assertRunStillPays() {
        activities.store(Statuses.due(NextAction.SEND));
        refund.wake();
        RefundResult result = refund.awaitResult();
        assertThat(result.state()).isEqualTo("succeeded");
        assertThat(result.operationKey()).isEqualTo(refund.key);
        refund.awaitEvent(EVENT_TYPE_WORKFLOW_EXECUTION_COMPLETED);
    }
}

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

/** Tests the optional {@code accept} update. */
@WorkflowTest
class AcceptUpdateTest {
    private final FakeActivities activities = new FakeActivities();
    private final TestRefund refund = new TestRefund(activities);

    @Test
    void caller_learns_that_a_refund_is_accepted_before_it_finishes() throws IOException {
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
    void repeated_request_is_answered_without_waiting_for_the_provider() {
        var response = new CompletableFuture<AcceptResult>();
        activities.during("send", () -> response.complete(update(refund.request)));
        refund.start();

        assertThat(refund.awaitResult().state()).isEqualTo("succeeded");
        assertThat(response.join().status()).isEqualTo("already_accepted");
    }

    @Test
    void invalid_request_is_rejected_and_its_workflow_fails() {
        AcceptResult result = refund.startWithUpdate(RefundRequest.of("shop", refund.key, "pay-1", 1250, "euro"));

        assertThat(result.status()).isEqualTo("rejected");
        assertThat(result.message()).startsWith("currency");
        assertThat(refund.awaitFailure().getType()).isEqualTo(result.code()).isEqualTo("body_invalid");
    }

    @Test
    void conflicting_request_is_rejected_without_affecting_the_original_refund() {
        startQueued();
        activities.returnOnce("accept", new IntakeResult.Conflict("operation_key: already used for another refund"));

        AcceptResult result = update(RefundRequest.of("shop", refund.key, "pay-1", 999, "EUR"));

        assertThat(result.code()).isEqualTo("operation_key_conflict");
        assertRefundStillSucceeds();
    }

    @Test
    void invalid_workflow_update_does_not_affect_existing_refund() {
        startQueued();

        assertThatThrownBy(() -> update(Map.of("amount", 5))).cause().hasMessageContaining("amount: unknown field");
        assertThatThrownBy(() -> update(RefundRequest.of("shop", "other", "pay-1", 5, "EUR")))
                .cause()
                .hasMessageContaining("workflow ID: must be refund/shop/other");

        assertThat(activities.calls).containsOnlyOnce("accept");
        assertRefundStillSucceeds();
    }

    /** Temporal on MySQL may deliver a request for {@code RMA-5} to the run of {@code rma-5}. */
    @Test
    void keys_differing_in_case_are_separate_refunds() {
        startQueued();
        String upperCase = refund.key.toUpperCase(Locale.ROOT);

        update(RefundRequest.of("shop", upperCase, "pay-1", 5, "EUR"));

        assertThat(activities.requests).extracting(RefundRequest::operationKey).containsExactly(refund.key, upperCase);
        assertRefundStillSucceeds();
    }

    private void startQueued() {
        activities.store(Statuses.queued());
        refund.start();
        refund.awaitSleep();
    }

    private AcceptResult update(Object request) {
        return refund.newestRun().update("accept", AcceptResult.class, request);
    }

    private void assertRefundStillSucceeds() {
        activities.store(Statuses.due(NextAction.SEND));
        refund.wake();
        RefundResult result = refund.awaitResult();
        assertThat(result.state()).isEqualTo("succeeded");
        assertThat(result.operationKey()).isEqualTo(refund.key);
        refund.awaitEvent(EVENT_TYPE_WORKFLOW_EXECUTION_COMPLETED);
    }
}

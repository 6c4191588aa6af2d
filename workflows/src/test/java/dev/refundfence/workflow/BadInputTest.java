package dev.refundfence.workflow;

import static io.temporal.api.enums.v1.EventType.EVENT_TYPE_WORKFLOW_TASK_FAILED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.refund.IntakeResult;
import dev.refundfence.refund.RefundState;
import dev.refundfence.refund.RejectionCode;
import dev.refundfence.workflow.contract.RefundRequest;
import dev.refundfence.workflow.contract.RefundResult;
import io.temporal.failure.ApplicationFailure;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * An invalid start fails its run immediately, with a message that says how to fix it. {@link RequestDecoderTest} covers the messages for
 * malformed input.
 */
@WorkflowTest
class BadInputTest {
    private final FakeActivities activities = new FakeActivities();
    private final TestRefund refund = new TestRefund(activities);

    @Test
    void operation_key_can_be_reused_after_unreadable_input() throws IOException {
        refund.start(refund.options(), new byte[] {1, 2, 3});

        assertFails("body_invalid", "payload codec");
        assertThat(refund.events(EVENT_TYPE_WORKFLOW_TASK_FAILED)).isEmpty();
        assertThat(activities.calls).containsExactly("recordUndecodable");
        refund.recordHistory("undecodable");

        refund.start();
        assertThat(refund.awaitResult().state()).isEqualTo("succeeded");
    }

    @Test
    void rejects_workflow_started_without_arguments() {
        refund.start(refund.options());

        assertFails("body_invalid", "input: expected one JSON object");
    }

    @Test
    void rejects_workflow_started_with_two_arguments() {
        refund.start(refund.options(), refund.request, Map.of("seenRefundableMinor", 5000));

        assertFails("body_invalid", "but got 2 arguments");
    }

    @Test
    void error_uses_camel_case_field_names() throws IOException {
        refund.start(
                refund.options(),
                Map.of("caller", "shop", "operationKey", refund.key, "paymentId", "pay-1", "currency", "EUR"));

        assertFails("body_invalid", "amountMinor is missing");
        refund.recordHistory("rejected");
    }

    @Test
    void rejects_request_without_operation_key() {
        refund.start(refund.options(), Map.of("caller", "shop", "paymentId", "pay-1"));

        assertFails("idempotency_key_invalid", "operationKey is missing");
        assertThat(activities.calls).containsExactly("accept", "recordRejection");
    }

    @Test
    void rejects_huge_and_deeply_nested_values() {
        Object nested = "x".repeat(1_000_000);
        for (int depth = 0; depth < 900; depth++) {
            nested = List.of(nested);
        }
        Map<String, Object> fields = Map.of("items", nested);
        refund.start(
                refund.options(),
                new RefundRequest(
                        "shop", refund.key, "pay-1", 1250L, "EUR", null, null, null, null, null, null, fields));

        assertFails("body_invalid", "is nested too deeply");
    }

    @ParameterizedTest
    @ValueSource(strings = {"my-refund/", "refund/other-shop/", "Refund/shop/"})
    void rejects_wrong_workflow_id(String prefix) {
        refund.start(refund.options().setWorkflowId(prefix + refund.key), refund.request);

        assertFails("workflow_id_invalid", "workflow ID: must be " + refund.workflowId);
    }

    @Test
    void rejects_workflow_started_with_a_timeout() {
        refund.start(refund.options().setWorkflowRunTimeout(Duration.ofDays(30)), refund.request);

        assertFails("workflow_timeout_invalid", "do not set a timeout");
        assertThat(activities.calls).containsExactly("recordRejection");
    }

    @Test
    void workflow_fails_if_operation_key_was_used_for_different_refund() {
        activities.returnOnce("accept", new IntakeResult.Conflict("operation_key: already used for another refund"));
        refund.start();

        assertFails("operation_key_conflict", "operationKey: already used for another refund");
    }

    @Test
    void workflow_returns_a_failed_result_if_the_amount_exceeds_the_refundable_balance() {
        activities.returnOnce(
                "accept",
                new IntakeResult.Rejected(
                        RejectionCode.EXCEEDS_REFUNDABLE, "amount_minor: only 5.00 EUR is refundable"));
        activities.store(Statuses.closed(RefundState.FAILED, "exceeds_refundable"));
        refund.start();

        assertThat(refund.awaitResult())
                .extracting(RefundResult::state, RefundResult::code, RefundResult::message)
                .containsExactly("failed", "exceeds_refundable", "amountMinor: only 5.00 EUR is refundable");
    }

    private void assertFails(String code, String message) {
        ApplicationFailure failure = refund.awaitFailure();
        assertThat(failure.getType()).isEqualTo(code);
        assertThat(failure.getOriginalMessage()).contains(message);
        assertThat(failure.isNonRetryable()).isTrue();
        assertThat(activities.requests).isEmpty();
        assertThat(activities.calls).doesNotContain("claim");
    }
}

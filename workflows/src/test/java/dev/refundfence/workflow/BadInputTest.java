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

/** A bad start fails its run at once, and says how to fix it. {@link RequestDecoderTest} has all the messages for malformed input. */
@OnBothServers
class BadInputTest {
    private final FakeActivities activities = new FakeActivities();
    private final TestRefund refund;

    BadInputTest(TestServer server) {
        refund = new TestRefund(server, activities);
    }

    @Test
    void undecodable_input_does_not_block_its_key() {
        refund.start(refund.options(), new byte[] {1, 2, 3});

        assertFails("body_invalid", "payload codec");
        assertThat(refund.events(EVENT_TYPE_WORKFLOW_TASK_FAILED)).isEmpty();

        refund.start();
        assertThat(refund.awaitResult().state()).isEqualTo("succeeded");
    }

    @Test
    void rejects_a_start_without_arguments() {
        refund.start(refund.options());

        assertFails("body_invalid", "input: expected one JSON object");
    }

    @Test
    void rejects_a_second_argument() {
        refund.start(refund.options(), refund.request, Map.of("seenRefundableMinor", 5000));

        assertFails("body_invalid", "but got 2 arguments");
    }

    @Test
    void names_fields_as_the_input_does() throws IOException {
        refund.start(
                refund.options(),
                Map.of("caller", "shop", "operationKey", refund.key, "paymentId", "pay-1", "currency", "EUR"));

        assertFails("body_invalid", "amountMinor is missing");
        refund.recordHistory("rejected");
    }

    @Test
    void rejects_a_missing_key() {
        refund.start(refund.options(), Map.of("caller", "shop"));

        assertFails("idempotency_key_invalid", "operationKey is missing");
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
    void rejects_another_workflow_id(String prefix) {
        refund.start(refund.options().setWorkflowId(prefix + refund.key), refund.request);

        assertFails("workflow_id_invalid", "needs the id " + refund.workflowId);
    }

    @Test
    void rejects_a_workflow_timeout() {
        refund.start(refund.options().setWorkflowRunTimeout(Duration.ofDays(30)), refund.request);

        assertFails("workflow_timeout_invalid", "set none");
    }

    @Test
    void conflict_fails_the_run() {
        activities.returnOnce("accept", new IntakeResult.Conflict("operation_key: it already names a refund"));
        refund.start();

        assertFails("operation_key_conflict", "operationKey: it already names a refund");
    }

    @Test
    void stored_rejection_is_a_failed_refund() {
        activities.returnOnce(
                "accept",
                new IntakeResult.Rejected(RejectionCode.EXCEEDS_REFUNDABLE, "amount_minor: only 5.00 EUR are left"));
        activities.store(Statuses.closed(RefundState.FAILED, "exceeds_refundable"));
        refund.start();

        assertThat(refund.awaitResult())
                .extracting(RefundResult::state, RefundResult::code, RefundResult::message)
                .containsExactly("failed", "exceeds_refundable", "amountMinor: only 5.00 EUR are left");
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

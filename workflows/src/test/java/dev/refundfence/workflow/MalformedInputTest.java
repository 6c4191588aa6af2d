package dev.refundfence.workflow;

import static dev.refundfence.workflow.ActivityResults.inReview;
import static dev.refundfence.workflow.ActivityResults.waiting;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.refundfence.client.RefundClient;
import dev.refundfence.workflow.contract.RefundRequest;
import dev.refundfence.workflow.contract.RefundWorkflow.AcceptResult;
import dev.refundfence.workflow.contract.RefundWorkflow.CancelResult;
import io.temporal.client.WorkflowStub;
import io.temporal.client.WorkflowUpdateException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Malformed input that bypasses {@link RefundClient} gets a refusal. A failed workflow task would block the refund with that id. */
@Tag("service")
@Timeout(60)
class MalformedInputTest {

    private final Script script = new Script();

    @AutoClose
    private final WorkflowFixture fixture = WorkflowFixture.real(script);

    static Stream<Object> refundRequests() {
        return Stream.of(
                null,
                "text",
                List.of(1),
                Map.of(),
                Map.of("amountMinor", "all of it"),
                Map.of("caller", "shop", "operationKey", "k", "paymentId", "p", "amountMinor", 12.5, "currency", "EUR"),
                RefundRequest.keyOnly("Shop", "a/b"),
                RefundRequest.of("shop", "k", null, Long.MIN_VALUE, "XXX"),
                RefundRequest.of("shop", "k", "\u20ac\n".repeat(5_000), 1, "?"));
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("refundRequests")
    void a_run_that_is_started_with_it_fails_with_a_code(Object request) {
        assertThat(WorkflowFixture.failureOf(fixture.start(withOwnKey(request))).getType())
                .isIn("body_invalid", "idempotency_key_invalid");
    }

    @Test
    void a_run_that_is_sent_it_refuses_it_and_goes_on() {
        script.stored(inReview());
        WorkflowStub run = fixture.start(fixture.request);

        refundRequests()
                .forEach(request -> assertThat(run.update("accept", AcceptResult.class, withOwnKey(request))
                                .answer())
                        .isEqualTo("refused"));
        assertThat(run.update("accept", AcceptResult.class).answer()).isEqualTo("refused");
        assertThatThrownBy(() -> run.update("cancel", CancelResult.class, Map.of()))
                .isInstanceOf(WorkflowUpdateException.class);
        assertThatThrownBy(() -> run.update("complete", Object.class)).isInstanceOf(WorkflowUpdateException.class);
        run.signal("complete", "re_9");
        script.stored(waiting(Duration.ZERO));
        run.signal("wake", Map.of("state", "failed"));

        assertThat(fixture.outcome()).isEqualTo("succeeded re_1");
    }

    /** Else the run would refuse the request for its id, and never look at the other fields. */
    private Object withOwnKey(Object input) {
        return input instanceof RefundRequest request
                ? RefundRequest.of(
                        request.caller(), fixture.key, request.paymentId(), request.amountMinor(), request.currency())
                : input;
    }
}

package dev.refundfence.workflow.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.refundfence.core.Caller;
import dev.refundfence.core.Money;
import dev.refundfence.core.NextAction;
import dev.refundfence.core.OperationKey;
import dev.refundfence.core.RefundKey;
import dev.refundfence.refund.AcceptAnswer;
import dev.refundfence.refund.Attempt;
import dev.refundfence.refund.CallReport;
import dev.refundfence.refund.CancelAnswer;
import dev.refundfence.refund.ClaimAnswer;
import dev.refundfence.refund.Fence;
import dev.refundfence.refund.Permits;
import dev.refundfence.refund.RefundState;
import dev.refundfence.refund.RefundStatus;
import dev.refundfence.refund.RefusalCode;
import dev.refundfence.refund.WriteAnswer;
import dev.refundfence.workflow.contract.PaymentWorkflow.RegisterResult;
import dev.refundfence.workflow.contract.RefundWorkflow.AcceptResult;
import dev.refundfence.workflow.contract.RefundWorkflow.CancelResult;
import io.temporal.api.common.v1.Payload;
import io.temporal.common.converter.DataConverter;
import io.temporal.common.converter.DefaultDataConverter;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class RefundDataConverterTest {

    private static final DataConverter OURS = RefundDataConverter.create();
    private static final DataConverter TEMPORALS = DefaultDataConverter.newDefaultInstance();

    private static final Duration LONG_AND_FINE = Duration.ofHours(30).plusNanos(123_456_789);
    private static final Fence FENCE =
            new Fence(7, new Attempt(3), UUID.fromString("6fa459ea-ee8a-4ca4-894e-db77e160355e"));
    private static final RefundStatus BARE = status(null);
    private static final RefundStatus STATUS =
            status(LONG_AND_FINE).waitingFor("paused", "\"quoted\", \u00e4 and \u20ac");

    private static RefundStatus status(Duration dueIn) {
        Money amount = new Money(1250, "EUR");
        return new RefundStatus(
                7,
                "ledger",
                "pay-1",
                amount,
                RefundState.FAILED,
                NextAction.RECONCILE,
                new Attempt(0),
                dueIn,
                null,
                null,
                null,
                amount,
                3L);
    }

    static Stream<Object> values() {
        return Stream.of(
                FENCE,
                FENCE.claimId(),
                new RefundKey(new Caller("shop"), new OperationKey("order-1")),
                new AcceptAnswer.Accepted(STATUS, "key-1", Instant.parse("2026-11-30T12:00:00.123456Z")),
                new AcceptAnswer.AlreadyAccepted(BARE),
                new AcceptAnswer.Refused(RefusalCode.PAYMENT_UNKNOWN, "no such payment"),
                new AcceptAnswer.Conflict("a", "b"),
                new ClaimAnswer(ClaimAnswer.Result.CLAIMED, STATUS, FENCE, new Permits("ledger", 2)),
                new ClaimAnswer(ClaimAnswer.Result.NOT_FOUND, null, null, null),
                new CallReport(CallReport.Verdict.COMPLETE, "succeeded as re_1"),
                new WriteAnswer(WriteAnswer.Result.APPLIED, STATUS, "fail"),
                WriteAnswer.SUPERSEDED,
                new CancelAnswer.Cancelled(BARE),
                new CancelAnswer.CancelledBeforeRequest(),
                new CancelAnswer.AlreadyBegun(STATUS),
                new CancelAnswer.InProgress(LONG_AND_FINE),
                new CancelAnswer.Closed(STATUS),
                new CancelAnswer.NotFound(),
                new CancelAnswer.SignatureInvalid());
    }

    @ParameterizedTest
    @MethodSource("values")
    void what_crosses_temporal_comes_back_as_it_was(Object value) {
        assertThat(roundTrip(value, OURS, OURS, declared(value))).isEqualTo(value);
    }

    @Test
    void every_case_of_every_sealed_type_is_among_them() {
        Set<Class<?>> tried = values().map(Object::getClass).collect(Collectors.toSet());
        Stream.of(AcceptAnswer.class, CancelAnswer.class)
                .forEach(type -> assertThat(tried).contains(type.getPermittedSubclasses()));
    }

    @Test
    void an_operator_can_read_it_in_the_history() throws Exception {
        assertThat(RefundDataConverter.mapper().writeValueAsString(new CancelAnswer.InProgress(Duration.ofSeconds(5))))
                .isEqualTo("{\"type\":\"InProgress\",\"retryAfter\":\"PT5S\"}");
    }

    @Test
    void what_a_newer_version_added_is_ignored() {
        Payload newer =
                OURS.toPayload(Map.of("type", "NotFound", "severity", 3)).orElseThrow();
        assertThat(OURS.fromPayload(newer, CancelAnswer.class, CancelAnswer.class))
                .isEqualTo(new CancelAnswer.NotFound());
    }

    @Test
    void what_a_newer_worker_added_does_not_break_an_older_client() {
        Payload newer = TEMPORALS
                .toPayload(Map.of("state", "succeeded", "bookedAt", "2026-11-30T00:00:00Z"))
                .orElseThrow();
        assertThat(TEMPORALS
                        .fromPayload(newer, RefundResult.class, RefundResult.class)
                        .state())
                .isEqualTo("succeeded");
    }

    @Test
    void an_unknown_case_is_an_error_and_not_a_guess() {
        Payload newer = OURS.toPayload(Map.of("type", "Escalate")).orElseThrow();
        assertThatThrownBy(() -> OURS.fromPayload(newer, CancelAnswer.class, CancelAnswer.class))
                .hasMessageContaining("Escalate");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void an_order_service_may_keep_temporals_own_converter(boolean fromClient) {
        DataConverter from = fromClient ? TEMPORALS : OURS;
        DataConverter to = fromClient ? OURS : TEMPORALS;
        Stream.of(
                        RefundRequest.of("shop", "order-1", "pay-1", 1250, "EUR"),
                        new RefundRequest(
                                "shop",
                                "order-1",
                                "pay-1",
                                1250,
                                "EUR",
                                "broken",
                                Map.of("a", "b"),
                                true,
                                null,
                                null,
                                null,
                                null,
                                null,
                                Map.of("reverse_transfer", true)),
                        new AcceptResult(AcceptResult.ACCEPTED, "ready", null, null),
                        new StatusWorkflow.StatusRequest("shop", "order-1", "nonce", "signature"),
                        new RefundResult(
                                "succeeded",
                                "paid",
                                "order-1",
                                "pay-1",
                                1250,
                                "EUR",
                                1250L,
                                null,
                                "re_1",
                                null,
                                "/desk"),
                        new RefundView("ready", null, 3, "queue", null, "re_1"),
                        new CancelResult(CancelResult.IN_PROGRESS, null, 1500),
                        new PaymentRequest("shop", "pay-1", "ledger", null, "wallet-1/debit-1", 5000, "EUR"),
                        RegisterResult.refused(RefusalCode.PAYMENT_CONFLICT, "another payment"))
                .forEach(value ->
                        assertThat(roundTrip(value, from, to, value.getClass())).isEqualTo(value));
    }

    private static Object roundTrip(Object value, DataConverter from, DataConverter to, Class<?> type) {
        return to.fromPayload(from.toPayload(value).orElseThrow(), type, type);
    }

    // An activity's declared type is the sealed interface, where there is one.
    private static Class<?> declared(Object value) {
        return Arrays.stream(value.getClass().getInterfaces())
                .filter(Class::isSealed)
                .findFirst()
                .orElse(value.getClass());
    }
}

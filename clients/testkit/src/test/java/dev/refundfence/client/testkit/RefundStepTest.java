package dev.refundfence.client.testkit;

import static dev.refundfence.workflow.parent.RefundStep.OnCancel.CANCEL_REFUND;
import static dev.refundfence.workflow.parent.RefundStep.OnCancel.FINISH_REFUND;
import static dev.refundfence.workflow.parent.RefundStep.OnCancel.STOP_WAITING;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.refundfence.client.Cancellation;
import dev.refundfence.client.NewPayment;
import dev.refundfence.client.NewRefund;
import dev.refundfence.client.Refund;
import dev.refundfence.client.RefundClient;
import dev.refundfence.core.EarlierRefund;
import dev.refundfence.core.Money;
import dev.refundfence.workflow.parent.RefundStep;
import dev.refundfence.workflow.parent.RefundStep.OnCancel;
import dev.refundfence.workflow.parent.RefundStepOutcome;
import dev.refundfence.workflow.parent.RefundStepOutcome.Cancelled;
import dev.refundfence.workflow.parent.RefundStepOutcome.Failed;
import dev.refundfence.workflow.parent.RefundStepOutcome.KeyReused;
import dev.refundfence.workflow.parent.RefundStepOutcome.Lost;
import dev.refundfence.workflow.parent.RefundStepOutcome.PaidAnotherWay;
import dev.refundfence.workflow.parent.RefundStepOutcome.Rejected;
import dev.refundfence.workflow.parent.RefundStepOutcome.Returned;
import dev.refundfence.workflow.parent.RefundStepOutcome.Succeeded;
import dev.refundfence.workflow.parent.RefundStepOutcome.TakenOver;
import io.temporal.api.common.v1.Payload;
import io.temporal.client.WorkflowOptions;
import io.temporal.client.WorkflowStub;
import io.temporal.common.converter.DataConverter;
import io.temporal.common.converter.DefaultDataConverter;
import io.temporal.failure.CanceledFailure;
import io.temporal.testing.TestWorkflowEnvironment;
import io.temporal.worker.Worker;
import io.temporal.workflow.CancellationScope;
import io.temporal.workflow.CompletablePromise;
import io.temporal.workflow.SignalMethod;
import io.temporal.workflow.Workflow;
import io.temporal.workflow.WorkflowInterface;
import io.temporal.workflow.WorkflowMethod;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs the refund step in a parent workflow, against the fake client. */
@Timeout(120)
class RefundStepTest {

    private static final String KEY = "RMA-1";
    private static final NewPayment PAYMENT = new NewPayment("order-1", "stripe", "pi_1", eur(8_400));
    private static final NewRefund REFUND = new NewRefund(KEY, "order-1", eur(1_000));
    private static final Succeeded PAID = new Succeeded(eur(1_000), "fake-" + KEY);

    private final FakeRefundClient fake = new FakeRefundClient();
    private final List<String> calls = new CopyOnWriteArrayList<>();
    private final AtomicInteger cancelsThatFindTheRefundBusy = new AtomicInteger();

    @AutoClose
    private final TestWorkflowEnvironment temporal = TestWorkflowEnvironment.newInstance();

    @WorkflowInterface
    public interface Parent {
        @WorkflowMethod
        RefundStepOutcome run(NewRefund refund, OnCancel onCancel);

        /** Cancels only the step's scope, so that the workflow can still return the outcome. */
        @SignalMethod
        void cancelStep();
    }

    public static class ParentImpl implements Parent {
        private CancellationScope step;

        @Override
        public RefundStepOutcome run(NewRefund refund, OnCancel onCancel) {
            CompletablePromise<RefundStepOutcome> outcome = Workflow.newPromise();
            step = Workflow.newCancellationScope(() -> outcome.complete(RefundStep.run(refund, onCancel)));
            step.run();
            return outcome.get();
        }

        @Override
        public void cancelStep() {
            step.cancel();
        }
    }

    @BeforeEach
    void startWorker() {
        Worker worker = temporal.newWorker("returns");
        worker.registerWorkflowImplementationTypes(ParentImpl.class);
        worker.registerActivitiesImplementations(RefundStep.activities(recordingClient()));
        temporal.start();
        fake.register(PAYMENT);
    }

    @Test
    void lost_response_pays_once() {
        fake.loseNextResponse();

        assertThat(outcomeOf(start(REFUND, CANCEL_REFUND))).isEqualTo(PAID);
        assertThat(fake.paidRefunds()).containsExactly(REFUND);
    }

    @Test
    void failed_refund_reports_its_code() {
        fake.fail(KEY, "expired_or_canceled_card");

        assertThat(outcomeOf(start(REFUND, CANCEL_REFUND))).isEqualTo(new Failed("expired_or_canceled_card", null));
    }

    @Test
    void amount_above_the_balance_fails_and_reports_the_balance() {
        assertThat(outcomeOf(start(new NewRefund(KEY, "order-1", eur(9_000)), CANCEL_REFUND)))
                .isEqualTo(new Failed("exceeds_refundable", eur(8_400)));
    }

    @Test
    void repeated_step_reports_the_current_outcome() {
        fake.request(REFUND);
        fake.returnRefund(KEY);
        assertThat(outcomeOf(start(REFUND, CANCEL_REFUND))).isEqualTo(new Returned());

        fake.payAnotherWay(KEY);
        assertThat(outcomeOf(start(REFUND, CANCEL_REFUND))).isEqualTo(new PaidAnotherWay("manual_payout"));
    }

    @Test
    void invalid_request_is_rejected_and_can_be_corrected() {
        assertThat(outcomeOf(start(new NewRefund(KEY, "order-1", new Money(1_000, "USD")), CANCEL_REFUND)))
                .isInstanceOfSatisfying(
                        Rejected.class, rejected -> assertThat(rejected.code()).isEqualTo("currency_mismatch"));
        assertThat(outcomeOf(start(REFUND, CANCEL_REFUND))).isEqualTo(PAID);
    }

    @Test
    void reused_key_is_reported_while_the_first_refund_is_open() {
        fake.pauseSends(true);
        fake.request(REFUND);
        var samePaymentUnderAnotherId = new NewPayment("order-2", "stripe", "pi_1", eur(8_400));

        assertThat(outcomeOf(start(new NewRefund(KEY, "order-1", eur(4_000)), CANCEL_REFUND)))
                .isInstanceOf(KeyReused.class);
        assertThat(outcomeOf(start(new NewRefund(KEY, samePaymentUnderAnotherId, eur(4_000)), CANCEL_REFUND)))
                .as("a request that is also invalid")
                .isInstanceOf(KeyReused.class);
    }

    @Test
    void outages_and_deferrals_are_waited_out() {
        fake.reset();
        fake.setServiceDown(true);
        WorkflowStub parent = start(REFUND, CANCEL_REFUND);
        retryUntilCalled("request", 2);
        fake.rejectCredentials(true);
        fake.setServiceDown(false);
        retryUntilCalled("request", 2);
        fake.rejectCredentials(false);
        retryUntilCalled("request", 2);

        fake.register(PAYMENT);

        assertThat(outcomeOf(parent)).isEqualTo(PAID);
    }

    @Test
    void waiting_adds_nothing_to_the_history_and_never_requests_again() {
        fake.sendToReview(KEY);
        WorkflowStub parent = startAndAwaitAcceptance(CANCEL_REFUND);
        int events = historyLength(parent);

        retryUntilCalled("status", 50);
        fake.setServiceDown(true);
        retryUntilCalled("status", 5);
        fake.setServiceDown(false);

        assertThat(historyLength(parent)).isEqualTo(events);
        fake.succeed(KEY);
        assertThat(outcomeOf(parent)).isEqualTo(PAID);
        assertThat(calls).containsOnlyOnce("request");
    }

    @Test
    void refund_that_a_restore_lost_is_not_requested_again() {
        fake.pauseSends(true);
        WorkflowStub parent = startAndAwaitAcceptance(CANCEL_REFUND);

        restoreBackupWithoutTheRefund();

        assertThat(outcomeOf(parent)).isInstanceOf(Lost.class);
        assertThat(fake.status(KEY)).isEmpty();
    }

    @Test
    void cancelling_a_lost_refund_does_not_report_it_as_cancelled() {
        fake.sendToReview(KEY);
        WorkflowStub parent = startAndAwaitAcceptance(CANCEL_REFUND);
        fake.setServiceDown(true);
        cancel(parent);

        restoreBackupWithoutTheRefund();

        assertThat(outcomeOf(parent)).isInstanceOf(Lost.class);
        assertThat(calls).containsOnlyOnce("request").doesNotContain("cancel");
    }

    @Test
    void cancel_is_retried_until_it_stops_the_unsent_refund() {
        fake.pauseSends(true);
        cancelsThatFindTheRefundBusy.set(2);
        WorkflowStub parent = startAndAwaitAcceptance(CANCEL_REFUND);

        cancel(parent);

        assertThat(outcomeOf(parent)).isEqualTo(new Cancelled());
        fake.pauseSends(false);
        assertThat(fake.paidRefunds()).isEmpty();
    }

    @Test
    void late_cancel_yields_the_real_outcome() {
        fake.sendToReview(KEY);
        WorkflowStub parent = startAndAwaitAcceptance(CANCEL_REFUND);

        cancel(parent);
        retryUntilCalled("status", 4);
        fake.succeed(KEY);

        assertThat(outcomeOf(parent)).isEqualTo(PAID);
        // After a restore, a second cancel could succeed for a refund that was paid.
        assertThat(calls).containsOnlyOnce("cancel");
    }

    @Test
    void cancel_before_the_acceptance_blocks_a_late_request() {
        fake.reset();
        WorkflowStub parent = start(REFUND, CANCEL_REFUND);
        retryUntilCalled("request", 2);

        cancel(parent);

        assertThat(outcomeOf(parent)).isEqualTo(new Cancelled());
        fake.register(PAYMENT);
        fake.request(REFUND);
        assertThat(fake.paidRefunds()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"true, false", "false, false", "true, true", "false, true"})
    void request_that_operators_took_over_is_not_reported_as_cancelled(boolean isRetryValid, boolean isStepCancelled) {
        fake.reset();
        WorkflowStub parent = start(REFUND, CANCEL_REFUND);
        retryUntilCalled("request", 2);
        fake.setServiceDown(true);

        fake.takeOver(KEY);
        if (isStepCancelled) {
            cancel(parent);
        }
        synchronized (fake) {
            fake.setServiceDown(false);
            if (isRetryValid) {
                fake.register(PAYMENT);
            }
        }

        assertThat(outcomeOf(parent)).isEqualTo(new TakenOver());
        assertThat(fake.paidRefunds()).isEmpty();
    }

    @Test
    void cancel_after_a_lost_acceptance_cancels_the_stored_refund() {
        fake.pauseSends(true);
        fake.request(REFUND);

        assertThat(cancelDuringOutage(REFUND, CANCEL_REFUND).getResult(RefundStepOutcome.class))
                .isEqualTo(new Cancelled());
        assertThat(state()).isEqualTo(Refund.State.CANCELLED);
    }

    @Test
    void cancel_with_a_reused_key_leaves_the_other_refund_alone() {
        fake.pauseSends(true);
        fake.request(REFUND);

        WorkflowStub parent = cancelDuringOutage(new NewRefund(KEY, "order-1", eur(4_000)), CANCEL_REFUND);

        assertThat(outcomeOf(parent)).isInstanceOf(KeyReused.class);
        assertThat(state()).isEqualTo(Refund.State.READY);
    }

    @Test
    void finish_refund_ignores_the_cancel() {
        assertThat(outcomeOf(cancelDuringOutage(REFUND, FINISH_REFUND))).isEqualTo(PAID);
    }

    @Test
    void stop_waiting_still_stores_the_refund() {
        fake.pauseSends(true);

        WorkflowStub parent = cancelDuringOutage(REFUND, STOP_WAITING);

        assertThatThrownBy(() -> outcomeOf(parent)).hasCauseInstanceOf(CanceledFailure.class);
        assertThat(state()).isEqualTo(Refund.State.READY);
    }

    @ParameterizedTest
    @EnumSource(names = {"CANCEL_REFUND", "STOP_WAITING"})
    void cancelling_the_whole_workflow_reaches_the_step(OnCancel onCancel) {
        fake.pauseSends(true);
        WorkflowStub parent = startAndAwaitAcceptance(onCancel);

        parent.cancel();

        assertThatThrownBy(() -> outcomeOf(parent)).hasCauseInstanceOf(CanceledFailure.class);
        assertThat(state()).isEqualTo(onCancel == CANCEL_REFUND ? Refund.State.CANCELLED : Refund.State.READY);
    }

    @Test
    void every_outcome_survives_the_default_converter_even_in_a_list() {
        List<RefundStepOutcome> outcomes = List.of(
                PAID,
                new PaidAnotherWay("manual_payout"),
                new Failed(null, eur(5)),
                new Returned(),
                new Cancelled(),
                new TakenOver(),
                new Rejected("body_invalid", "why"),
                new KeyReused("why"),
                new Lost("why"));

        assertThat(outcomes).hasSameSizeAs(RefundStepOutcome.class.getPermittedSubclasses());
        assertThat(roundTrip(outcomes, RefundStepOutcome[].class)).containsExactlyElementsOf(outcomes);
    }

    @Test
    void request_with_every_option_survives_the_default_converter() {
        var earlier = new EarlierRefund(100, Instant.parse("2026-05-28T20:26:40Z"), "re_1", "old-1", false);
        NewRefund request = NewRefund.remainingBalance(
                        KEY, PAYMENT.withSeller("acct_1").withEarlierRefunds(List.of(earlier)), "EUR")
                .ifRefundableIs(eur(8_300))
                .withReason("too small", Map.of("ticket", "7"))
                .withProviderFields(Map.of("reverse_transfer", true, "splits", List.of(Map.of("amount", 5))))
                .asBulk();

        assertThat(roundTrip(request, NewRefund.class)).isEqualTo(request);
    }

    private static <T> T roundTrip(Object value, Class<T> type) {
        DataConverter converter = DefaultDataConverter.STANDARD_INSTANCE;
        Payload payload = converter.toPayload(value).orElseThrow();
        return converter.fromPayload(payload, type, type);
    }

    /** The fake, with each call recorded in {@link #calls} once it has finished. */
    private RefundClient recordingClient() {
        return (RefundClient) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {RefundClient.class}, (_, method, arguments) -> {
                    try {
                        return method.getName().equals("cancel") && cancelsThatFindTheRefundBusy.getAndDecrement() > 0
                                ? Cancellation.IN_PROGRESS
                                : method.invoke(fake, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    } finally {
                        calls.add(method.getName());
                    }
                });
    }

    private WorkflowStub start(NewRefund refund, OnCancel onCancel) {
        WorkflowStub parent = temporal.getWorkflowClient()
                .newUntypedWorkflowStub(
                        "Parent",
                        WorkflowOptions.newBuilder().setTaskQueue("returns").build());
        parent.start(refund, onCancel);
        return parent;
    }

    private WorkflowStub startAndAwaitAcceptance(OnCancel onCancel) {
        WorkflowStub parent = start(REFUND, onCancel);
        retryUntilCalled("status", 2);
        return parent;
    }

    private WorkflowStub cancelDuringOutage(NewRefund refund, OnCancel onCancel) {
        fake.setServiceDown(true);
        WorkflowStub parent = start(refund, onCancel);
        retryUntilCalled("request", 2);
        cancel(parent);
        fake.setServiceDown(false);
        return parent;
    }

    private void cancel(WorkflowStub parent) {
        parent.signal("cancelStep");
        temporal.sleep(Duration.ofSeconds(1));
    }

    private void restoreBackupWithoutTheRefund() {
        synchronized (fake) {
            fake.reset();
            fake.register(PAYMENT);
        }
    }

    /** Skips time until the activities have called this method of the client that many more times. */
    private void retryUntilCalled(String method, int times) {
        int wanted = Collections.frequency(calls, method) + times;
        Awaitility.await()
                .pollInSameThread()
                .pollInterval(Duration.ofMillis(1))
                .atMost(Duration.ofMinutes(1))
                .until(() -> {
                    temporal.sleep(Duration.ofSeconds(30));
                    return Collections.frequency(calls, method) >= wanted;
                });
    }

    private int historyLength(WorkflowStub parent) {
        return temporal.getWorkflowClient()
                .fetchHistory(parent.getExecution().getWorkflowId())
                .getEvents()
                .size();
    }

    private Refund.State state() {
        return fake.status(KEY).orElseThrow().state();
    }

    private static RefundStepOutcome outcomeOf(WorkflowStub parent) {
        return parent.getResult(RefundStepOutcome.class);
    }

    private static Money eur(long minor) {
        return new Money(minor, "EUR");
    }
}

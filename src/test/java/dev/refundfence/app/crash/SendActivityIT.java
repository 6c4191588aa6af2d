package dev.refundfence.app.crash;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.refundfence.app.crash.HeldRefunds.Moment;
import dev.refundfence.app.crash.HeldRefunds.Refund;
import dev.refundfence.app.startup.DatabaseStartup;
import dev.refundfence.app.support.Metrics;
import dev.refundfence.app.support.PausePointServer;
import dev.refundfence.app.support.RefundProbe;
import dev.refundfence.app.support.Shop;
import dev.refundfence.engine.db.ObservedApplication;
import dev.refundfence.fake.FakeProvider.ContractViolation;
import dev.refundfence.fake.FakeStripe;
import dev.refundfence.services.Instance;
import dev.refundfence.services.Progress;
import dev.refundfence.services.Stack;
import dev.refundfence.services.StackPlan;
import dev.refundfence.services.Waits;
import io.temporal.api.enums.v1.PendingActivityState;
import io.temporal.api.enums.v1.WorkflowExecutionStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Kills, freezes and stops a real application process around the send activity, and repeats that activity with Temporal's own commands.
 * The provider sends no webhooks. In the first round it ignores idempotency keys, so every second send pays twice. Unlike {@link CrashIT}, these tests shorten
 * no lease and terminate no run: the application has to recover by itself.
 */
@Tag("service")
@Tag("long")
@Tag("crashes")
@ParameterizedClass(name = "the provider honors keys: {0}")
@ValueSource(booleans = {false, true})
class SendActivityIT {

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private static Path folders;

    @Parameter
    private boolean honorsKeys;

    private static Path folder;

    private static FakeStripe stripe;
    private static PausePointServer pausePoints;
    private static Stack stack;
    private static Instance worker;
    private static Shop shop;
    private static RefundProbe probe;
    private static HeldRefunds held;

    @BeforeParameterizedClassInvocation
    static void start(boolean honorsKeys) throws IOException {
        folder = Files.createDirectory(folders.resolve("keys-" + honorsKeys));
        stripe = new FakeStripe();
        if (!honorsKeys) {
            stripe.violate(ContractViolation.IGNORES_KEYS);
        }
        pausePoints = new PausePointServer();
        stack = Stack.start(
                Progress.printingTo(System.out),
                StackPlan.temporary(folder)
                        .withoutLedger()
                        .with(stripe.environment("stripe"))
                        .with("REFUNDS_PROVIDERS_STRIPE_CONTRACT_KEY_LIFE", honorsKeys ? "1d" : "0s")
                        // Only the rule for a dead worker can resend this soon.
                        .with("REFUNDS_PROVIDERS_STRIPE_CONTRACT_VISIBILITY_DELAY", honorsKeys ? "1h" : "100ms")
                        .with("REFUNDS_PROVIDERS_STRIPE_CONTRACT_MAX_IN_FLIGHT", "20s")
                        .with("REFUNDS_PROVIDERS_STRIPE_READ_TIMEOUT", "8s")
                        .with(ProcessLogs.SETTING, "debug")
                        .with(ObservedApplication.PORT, pausePoints.port())
                        .withJavaArguments(PausePointServer.program()),
                DatabaseStartup::migrate);
        worker = stack.application();
        shop = Shop.at(stack, stack.caller().caller());
        probe = new RefundProbe(shop);
        held = new HeldRefunds(shop, stripe, pausePoints);
        assumeFalse(stack.temporal().isEmbedded(), "needs a real Temporal server");
    }

    @AfterParameterizedClassInvocation
    static void stop() throws IOException {

        shop.close();
        stack.close();
        pausePoints.close();
        stripe.close();
    }

    @BeforeEach
    void startWorker() {
        worker.start();
    }

    @AfterEach
    void releaseSteps() {
        held.releaseAll();
    }

    @Test
    void killed_worker_causes_no_duplicate_refund() {
        List<Refund> refunds = holdAtEveryMoment();

        worker.kill();
        held.releaseAll();
        worker.start();

        assertOutcomes("killed", refunds);
    }

    @Test
    void frozen_worker_causes_no_duplicate_refund() {
        List<Refund> refunds = holdAtEveryMoment();
        Instance other = stack.addApplication();
        var logs = new ProcessLogs(folder);

        worker.suspend();
        try {
            held.releaseAll();
            other.start();
            refunds.forEach(refund -> probe.awaitRest(refund.key()));
            worker.resume();
            // The worker finishes its interrupted steps before it exits, so no send can follow the count.
            worker.stop();

            assertOutcomes("frozen", refunds);
            assertThat(logs.rejectedCalls()).as("calls that the fence rejected").isPositive();
        } finally {
            worker.resume();
            other.stop();
        }
    }

    @Test
    void sigterm_does_not_lose_provider_response() throws IOException {
        Refund refund = held.requestAndHold(Moment.AT_PROVIDER);
        ProcessHandle process = worker.process().orElseThrow();
        int logged = Files.readString(worker.log()).length();

        process.destroy();
        Waits.await()
                .until(() -> Files.readString(worker.log()).substring(logged).contains("workers are stopping"));
        held.releaseAll();
        process.onExit().join();

        assertThat(shop.attempts(refund.key())).endsWith("send succeeded");
        worker.start();
        assertSucceededOnce(refund);
        assertThat(shop.attempts(refund.key())).as("needed no lookup").endsWith("send succeeded");
    }

    /** The new run repeats the claim with a new id, and finds the refund taken. */
    @Test
    void resetting_the_workflow_just_before_the_provider_call_causes_no_duplicate_refund() {
        Refund refund = held.requestAndHold(Moment.BEFORE_REQUEST);
        var logs = new ProcessLogs(folder);
        long claims = logs.ended(refund.key(), "claim");

        assertThat(probe.reset(refund.key(), "send")).isTrue();
        Waits.await().until(() -> logs.ended(refund.key(), "claim") > claims);
        held.releaseAll();

        assertSucceededOnce(refund);
    }

    /** A slow claim has its id from an earlier workflow task, so the new run gets the same fence, and repeats the send. */
    @Test
    void repeating_the_send_activity_after_a_workflow_reset_causes_no_duplicate_refund() {
        Refund refund = held.requestWithSlowClaimAndHold(Moment.BEFORE_REQUEST);
        double before = repeatedSends();

        assertThat(probe.reset(refund.key(), "send")).isTrue();
        Waits.await().until(() -> repeatedSends() > before || held.timesPaid(refund) > 0);
        held.releaseAll();

        shop.await(
                "the response", refund.key(), () -> shop.attempts(refund.key()).contains("send succeeded"));
        shop.awaitState(refund.key(), "succeeded");
        assertSucceededOnce(refund);
        assertThat(repeatedSends()).isEqualTo(before + 1);
    }

    @Test
    void resuming_a_paused_send_activity_causes_no_duplicate_refund() {
        Refund refund = held.requestAndHold(Moment.RESPONSE_RECEIVED);
        double before = repeatedSends();
        pauseAndFailSend(refund);

        probe.unpauseActivity(refund.key());

        assertSucceededOnce(refund);
        assertThat(repeatedSends()).isEqualTo(before + 1);
    }

    @Test
    void refund_completes_even_if_its_send_activity_is_paused() {
        Refund paid = held.requestAndHold(Moment.RESPONSE_RECEIVED);
        Refund unsent = held.requestAndHold(Moment.SEND_STARTED);
        Refund cancelled = held.requestAndHold(Moment.SEND_STARTED);

        List.of(paid, unsent, cancelled).forEach(SendActivityIT::pauseAndFailSend);
        probe.run(cancelled.key()).cancel();

        assertSucceededOnce(paid);
        assertSucceededOnce(unsent);
        assertThat(probe.awaitRest(cancelled.key()).state()).isEqualTo("cancelled");
        assertThat(held.timesPaid(cancelled)).isZero();
    }

    /** Temporal keeps a paused activity that has failed, although it has no retries, and runs it again when it is unpaused. */
    private static void pauseAndFailSend(Refund refund) {
        probe.pauseActivity(refund.key());
        held.fail(refund);
        Waits.await()
                .until(() -> probe.pendingActivity(refund.key()).getState()
                        == PendingActivityState.PENDING_ACTIVITY_STATE_PAUSED);
    }

    private static double repeatedSends() {
        return Metrics.of(stack).sum("refund_calls_rejected_total{why=\"already_sent\"");
    }

    /** Two refunds for each moment. Somebody has just cancelled the second one's workflow. */
    private static List<Refund> holdAtEveryMoment() {
        // A cold process is slow, and the held steps must not time out before the fault.
        assertSucceededOnce(held.request());
        List<Refund> refunds = new ArrayList<>();
        for (Moment moment : Moment.values()) {
            refunds.add(held.requestAndHold(moment));
            Refund cancelled = held.requestAndHold(moment);
            probe.run(cancelled.key()).cancel();
            refunds.add(cancelled.withCancel());
        }
        return refunds;
    }

    private void assertOutcomes(String fault, List<Refund> refunds) {
        refunds.forEach(refund -> probe.awaitRest(refund.key()));
        shop.awaitIdle();
        for (Refund refund : refunds) {
            System.out.printf(
                    "%s %-17s cancel %-5s paid %d  %-30s %s%n",
                    fault,
                    refund.moment(),
                    refund.hasCancel(),
                    held.timesPaid(refund),
                    shop.stateAndReason(refund.key()),
                    shop.attempts(refund.key()));
        }
        assertThat(refunds).as("paid twice").noneMatch(refund -> held.timesPaid(refund) > 1);
        assertThat(refunds).allSatisfy(this::assertOutcome);
        assertThat(shop.differences()).isEmpty();
    }

    private void assertOutcome(Refund refund) {
        String state = shop.state(refund.key());
        if (honorsKeys) {
            assertThat(state).isNotEqualTo("manual_review");
        }
        assertThat(state).isIn(allowedStates(refund));
        assertThat(held.timesPaid(refund)).isEqualTo(state.equals("succeeded") ? 1 : 0);
        if (state.equals("manual_review")) {
            return;
        }
        // The newest run must tell the same as the provider. It may have replaced a cancelled one.
        Waits.await()
                .alias("the end of the workflow of " + refund)
                .until(
                        () -> probe.run(refund.key()).describe().getStatus(),
                        status -> status == WorkflowExecutionStatus.WORKFLOW_EXECUTION_STATUS_COMPLETED
                                || (status == WorkflowExecutionStatus.WORKFLOW_EXECUTION_STATUS_CANCELED
                                        && state.equals("cancelled")));
    }

    private static List<String> allowedStates(Refund refund) {
        return switch (refund.moment()) {
            case CLAIMED, SEND_STARTED, READING_PAYMENT -> List.of(refund.hasCancel() ? "cancelled" : "succeeded");
            // The call is recorded, and the provider does not have it. Without keys, a resend would not be safe.
            // A frozen worker later makes the call, or reports that it has not.
            case CALL_BEGUN, BEFORE_REQUEST ->
                refund.hasCancel()
                        ? List.of("manual_review", "succeeded", "cancelled")
                        : List.of("manual_review", "succeeded");
            case RESPONSE_RECEIVED, SEND_FINISHED, COMPLETED, AT_PROVIDER -> List.of("succeeded");
        };
    }

    private static void assertSucceededOnce(Refund refund) {
        assertThat(probe.awaitRest(refund.key()).state()).isEqualTo("succeeded");
        assertThat(held.timesPaid(refund)).as("times paid").isOne();
    }
}

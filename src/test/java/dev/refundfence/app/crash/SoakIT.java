package dev.refundfence.app.crash;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.startup.DatabaseStartup;
import dev.refundfence.app.support.Invariants;
import dev.refundfence.app.support.PausePointServer;
import dev.refundfence.app.support.RefundProbe;
import dev.refundfence.app.support.Shop;
import dev.refundfence.engine.db.ObservedApplication;
import dev.refundfence.services.Instance;
import dev.refundfence.services.Progress;
import dev.refundfence.services.Stack;
import dev.refundfence.services.StackPlan;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Combines all faults for {@code -Dsoak.seconds=360}, then prints and checks the records. */
@Tag("service")
@Tag("long")
@Tag("soak")
class SoakIT {

    private static final Duration LENGTH = Duration.ofSeconds(Integer.getInteger("soak.seconds", 120));
    private static final Duration SLOWLY = Duration.ofMillis(700);
    private static final double REQUESTS_PER_SECOND = 50;

    /** Leaves room for a lease, an admission and a backoff. A lookup that is scheduled five minutes ahead would exceed this limit. */
    private static final Duration LONGEST_END = Duration.ofMinutes(3);

    private static final Set<String> SLOW =
            Set.of("send", "reconcile", "complete", "reschedule", "fail", "manualReview");

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;

    private PausePointServer observer;
    private Stack stack;
    private Shop shop;
    private RefundProbe watch;
    private Soak soak;

    @BeforeEach
    void start() {
        observer = new PausePointServer();
        observer.respondWith(SoakIT::takesItsTime);
        stack = Stack.start(
                Progress.printingTo(System.out),
                StackPlan.temporary(folder)
                        .with("REFUNDS_LEASE", "15s")
                        .with("REFUNDS_SWEEP_EVERY", "1s")
                        .with("REFUNDS_ADMISSION_TIMEOUT", "5s")
                        .with("REFUNDS_PROVIDERS_LEDGER_REQUESTS_PER_SECOND", "" + REQUESTS_PER_SECOND)
                        // A payment's refunds wait this long after one has failed with an unanswered send.
                        .with("REFUNDS_PROVIDERS_LEDGER_CONTRACT_MAX_IN_FLIGHT", "45s")
                        .with(ProcessLogs.SETTING, "debug")
                        .with(ObservedApplication.PORT, observer.port())
                        .withJavaArguments(PausePointServer.program()),
                DatabaseStartup::migrate);
        shop = Shop.at(stack, stack.caller().caller());
        List<Instance> killed = List.of(stack.application(), stack.addApplication());
        Instance stalled = stack.addApplication();
        killed.forEach(Instance::start);
        stalled.start();
        watch = new RefundProbe(shop);
        soak = new Soak(stack, shop, watch, killed, stalled);
    }

    /** Simulates a slow database, so that a stall always catches a step in progress. */
    private static String takesItsTime(PausePointServer.Arrival arrival) {
        if (arrival.point().equals("TRANSACTION_OPEN") && SLOW.contains(arrival.step())) {
            LockSupport.parkNanos(SLOWLY.toNanos());
        }
        return "go";
    }

    @AfterEach
    void stop() throws IOException {

        shop.close();
        stack.close();
        observer.close();
    }

    @Test
    void refunds_stay_correct_despite_process_crashes_and_provider_faults() {
        survives(LENGTH, () -> {});

        ProcessLogs logs = new ProcessLogs(folder);
        assertThat(logs.blockedWrites()).as("writes that came too late").isPositive();
        assertThat(logs.rejectedCalls()).as("calls that came too late").isPositive();
    }

    @Test
    void survives_temporal_data_loss_with_database_crash() {
        survives(LENGTH, () -> {
            forgetWorkflows();
            killDatabase();
        });
    }

    private void survives(Duration length, Runnable midway) {
        Soak.Run run = soak.run("soak", length, midway);

        ProcessLogs logs = new ProcessLogs(folder);
        System.out.printf(
                "refunds %d, kills %d, longest time from one to the next %d s, states %s%n",
                run.accepted(), run.kills(), run.longestPause().toSeconds(), shop.states());
        System.out.printf(
                "takeovers %d, late receipts %d, blocked writes %d, rejected calls %d, seconds to quiet %d%n",
                shop.takeovers(),
                shop.lateResponses(),
                logs.blockedWrites(),
                logs.rejectedCalls(),
                run.toQuiet().toSeconds());
        assertThat(Invariants.of(stack, REQUESTS_PER_SECOND).violations(System.out))
                .isEmpty();
        assertThat(run.toQuiet()).isLessThan(LONGEST_END);
        assertThat(shop.takeovers() + shop.lateResponses() + logs.blockedWrites() + logs.rejectedCalls())
                .as("a run in which no fence was needed proves nothing")
                .isPositive();
    }

    /** Kills Temporal and starts it again without any workflow. */
    private void forgetWorkflows() {
        stack.temporal().kill();
        stack.temporal().restart();
    }

    /** Kills the database and restarts it on the same files. */
    private void killDatabase() {
        stack.database().kill();
        stack.database().restart();
    }
}

package dev.refundfence.app.crash;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.crash.Cell.Kind;
import dev.refundfence.app.crash.Cell.Place;
import dev.refundfence.app.crash.CrashRunner.Outcome;
import dev.refundfence.app.startup.DatabaseStartup;
import dev.refundfence.app.support.Invariants;
import dev.refundfence.app.support.LedgerRecord;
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
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Injects faults at the pause points of every step, with two real application processes. Each run takes a random sample of the cells.
 * {@code -Dcrash.cells=300} sets its size, {@code -Dcrash.seed=7} repeats an earlier sample, and {@code -Dcrash.only='complete.*STALL'}
 * samples only the cells whose line matches.
 */
@Tag("service")
@Tag("long")
@Tag("crashes")
class CrashIT {

    // High enough that no refund queues, which would add a claim and its pause points.
    private static final double REQUESTS_PER_SECOND = 100;
    private static final int SAMPLE_SIZE = Integer.getInteger("crash.cells", 40);
    private static final Pattern ONLY = Pattern.compile(System.getProperty("crash.only", ""));

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;

    private PausePointServer observer;
    private Stack stack;
    private Shop shop;
    private RefundProbe watch;
    private CrashRunner runner;

    @BeforeEach
    void start() {
        observer = new PausePointServer();
        stack = Stack.start(
                Progress.printingTo(System.out),
                StackPlan.temporary(folder)
                        .with("REFUNDS_SWEEP_EVERY", "1s")
                        .with("REFUNDS_ADMISSION_TIMEOUT", "5s")
                        .with("REFUNDS_PROVIDERS_LEDGER_REQUESTS_PER_SECOND", "" + REQUESTS_PER_SECOND)
                        .with(ProcessLogs.SETTING, "debug")
                        .with(ObservedApplication.PORT, observer.port())
                        .withJavaArguments(PausePointServer.program()),
                DatabaseStartup::migrate);
        shop = Shop.at(stack, stack.caller().caller());
        watch = new RefundProbe(shop);
        List<Instance> instances = List.of(stack.application(), stack.addApplication());
        instances.forEach(Instance::start);
        ProcessLogs logs = new ProcessLogs(folder);
        runner = new CrashRunner(
                shop, watch, logs, instances, observer, new FaultInjector(watch, stack.database(), logs));
    }

    @AfterEach
    void stop() throws IOException {

        shop.close();
        stack.close();
        observer.close();
    }

    @Test
    void faults_cause_no_lost_or_duplicate_refunds() {
        long seed = Long.getLong("crash.seed", System.nanoTime());
        System.out.println("crash.seed=" + seed);
        List<Cell> cells = new ArrayList<>(cells());
        Collections.shuffle(cells, new Random(seed));
        run(cells.subList(0, Math.min(cells.size(), SAMPLE_SIZE)));
    }

    private List<Cell> cells() {
        List<Place> places = runner.places();
        System.out.println("places: " + places.size());
        LedgerRecord ledger = LedgerRecord.of(Invariants.asOwner(stack.ledgerSchema()));
        shop.awaitZero("events of the refunds that told the places", ledger::undelivered);
        ledger.markAllUndelivered();
        return places.stream()
                .flatMap(place -> Stream.of(Kind.values()).map(kind -> new Cell(place, kind)))
                .filter(cell -> ONLY.matcher(cell.toString()).find())
                .toList();
    }

    private void run(List<Cell> cells) {
        List<Outcome> wrong = new ArrayList<>();
        for (Cell cell : cells) {
            Outcome outcome = runner.run(cell);
            System.out.println(outcome);
            if (!outcome.isOk()) {
                wrong.add(outcome);
            }
        }
        System.out.printf("cells: %d, wrong: %d%n", cells.size(), wrong.size());
        assertThat(wrong).isEmpty();
        // A webhook may have reopened the last refund's review.
        Soak.awaitWebhooksSettled(stack, shop);
        assertThat(Invariants.of(stack, REQUESTS_PER_SECOND).violations(System.out))
                .isEmpty();
    }
}

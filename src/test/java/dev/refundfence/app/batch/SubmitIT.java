package dev.refundfence.app.batch;

import static dev.refundfence.app.cli.Commands.refunds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.cli.CommandFixture;
import dev.refundfence.app.cli.Commands;
import dev.refundfence.app.startup.DatabaseStartup;
import dev.refundfence.app.support.Shop;
import dev.refundfence.services.Progress;
import dev.refundfence.services.Stack;
import dev.refundfence.services.StackPlan;
import dev.refundfence.services.Waits;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A nightly job submits a file of refunds, is killed and runs again. The result is checked at the ledger. */
@Tag("service")
@Tag("long")
@Tag("files")
class SubmitIT {

    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(200);

    @TempDir
    private Path home;

    private Stack stack;
    private Shop shop;
    private CommandFixture house;

    @BeforeEach
    void start() {
        stack = Stack.start(
                Progress.printingTo(System.out),
                StackPlan.temporary(home.resolve(".cache/stack")),
                DatabaseStartup::migrate);
        shop = Shop.at(stack, stack.caller().caller());
        house = new CommandFixture(home, stack.addresses());
    }

    @AfterEach
    void stop() {
        house.close();
        shop.close();
        stack.close();
    }

    @Test
    void rerunning_killed_submit_command_pays_each_refund_once() throws Exception {
        NightlyFile batch = new NightlyFile(Integer.getInteger("submit.lines", 1_000));
        int accepted = batch.lines() - batch.rejected();
        IntStream.range(0, batch.payments())
                .forEach(i -> shop.captureAtLedger(NightlyFile.payment(i), NightlyFile.CAPTURED, NightlyFile.CURRENCY));
        Path file = batch.write(home.resolve("refunds.csv"));

        // While sends are paused, the command cannot end before it is killed.
        shop.allowSends(false);
        killOnceStarted(file, batch.lines());
        shop.allowSends(true);

        // This run finds the batch, or makes a new one if that has ended already.
        assertThat(refunds("submit", "--yes", "--confirm=repeats_line", file))
                .contains("lines not paid: " + batch.rejected() + ";")
                .endsWith("exit 1");
        assertThat(moved(batch)).isEqualTo(accepted);

        // The batch has ended with rejected lines, so the same file is now a new batch.
        assertThat(refunds("submit", "--yes", "--confirm=repeats_line", file))
                .contains(accepted + " skipped", "lines not paid: " + batch.rejected() + ";")
                .doesNotContain("uploaded before");
        assertThat(shop.count("ready") + shop.count("running")).isZero();
        assertThat(moved(batch)).isEqualTo(accepted);
        assertThat(shop.differences()).isEmpty();
    }

    private void killOnceStarted(Path file, int lines) throws Exception {
        Map<String, String> who = Map.of(
                "REFUNDS_URL", stack.applicationUrl(),
                "REFUNDS_CALLER", stack.caller().caller(),
                "REFUNDS_SECRET", stack.caller().secret());
        Process first =
                Commands.start(who, home.resolve("first.log"), "submit", "--yes", "--confirm=repeats_line", file);
        try {
            awaits(
                    lines,
                    () -> shop.updates
                            .sql("SELECT COUNT(*) FROM batch_verdicts")
                            .query(Long.class)
                            .single());
            awaits(1, () -> shop.storedRefunds("batch-"));
        } finally {
            first.destroyForcibly();
        }
        assertThat(first.waitFor()).isEqualTo(128 + 9);
    }

    /** How many refunds took money at the ledger. */
    private long moved(NightlyFile batch) {
        return IntStream.range(0, batch.payments())
                .mapToLong(i -> shop.movedAtLedger(NightlyFile.payment(i)).stream()
                        .filter(minor -> minor > 0)
                        .count())
                .sum();
    }

    /** Waits until the count is reached. Fails only if it stops rising, so that a slow machine does not fail the test. */
    private static void awaits(long wanted, LongSupplier counted) {
        Waits.awaitZero("missing of " + wanted, BETWEEN_LOOKS, () -> wanted - counted.getAsLong());
    }
}

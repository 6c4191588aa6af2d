package dev.refundfence.app.run;

import static dev.refundfence.app.cli.Commands.refunds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.cli.Batch;
import dev.refundfence.app.cli.CommandFixture;
import dev.refundfence.app.cli.Commands;
import dev.refundfence.app.startup.DatabaseStart;
import dev.refundfence.services.Progress;
import dev.refundfence.services.Stack;
import dev.refundfence.services.StackPlan;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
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
    private static final Duration LONGEST_STANDSTILL = Duration.ofMinutes(2);

    @TempDir
    private Path home;

    private Stack stack;
    private Shop shop;
    private CommandFixture house;

    @BeforeEach
    void start() {
        stack = Stack.start(
                Progress.to(System.out),
                StackPlan.passing(home.resolve(".cache/stack"))
                        .with("REFUNDS_CLIENTS_SHOP_REQUESTS_PER_SECOND", "2000"),
                DatabaseStart::migrate);
        shop = Shop.at(stack, stack.client().scope());
        house = new CommandFixture(home, stack.addresses());
    }

    @AfterEach
    void stop() {
        house.close();
        shop.close();
        stack.close();
    }

    @Test
    void file_killed_in_the_middle_and_run_again_moves_each_refund_once() throws Exception {
        nightlyJobRunsTwice(new Batch(Integer.getInteger("submit.lines", 5_000)));
    }

    @Test
    void huge_file_is_taken_in_twice_and_stored_once() throws Exception {
        // This tests acceptance only, which does not need Temporal; without it no worker competes for the machine.
        stack.temporal().close();
        Batch batch = new Batch(Integer.getInteger("submit.intake-lines", 75_000));
        int accepted = batch.lines() - batch.refused();
        refunds("submit", batch.writePayments(home.resolve("payments.csv")));
        Path file = batch.writeRefunds(home.resolve("refunds.csv"));

        assertThat(refunds("submit", file)).containsPattern("accepted +- +" + accepted);
        assertThat(refunds("submit", file, "--again")).containsPattern("replayed +- +" + accepted);

        assertThat(shop.storedRefunds("batch-")).isEqualTo(batch.lines());
    }

    private void nightlyJobRunsTwice(Batch batch) throws Exception {
        int accepted = batch.lines() - batch.refused();
        IntStream.range(0, batch.payments())
                .forEach(i -> shop.captureAtLedger(Batch.payment(i), Batch.CAPTURED, Batch.CURRENCY));
        assertThat(refunds("submit", batch.writePayments(home.resolve("payments.csv"))))
                .containsPattern("accepted +- +" + batch.payments())
                .endsWith("exit 0");
        Path file = batch.writeRefunds(home.resolve("refunds.csv"));

        killInTheMiddle(file, batch);
        String second = refunds("submit", file);
        awaits(accepted, () -> shop.count("succeeded"));

        assertThat(second)
                .containsPattern("refused +exceeds_refundable +" + batch.refused())
                .endsWith("exit 1");
        assertThat(moved(batch)).isEqualTo(accepted);
        assertThat(refunds("submit", file, "--again"))
                .containsPattern("replayed +- +" + accepted)
                .doesNotContain("accepted");
        assertThat(shop.storedRefunds("batch-")).isEqualTo(batch.lines());
        assertThat(shop.count("ready") + shop.count("running")).isZero();
        assertThat(moved(batch)).isEqualTo(accepted);
        assertThat(shop.differences()).isEmpty();
    }

    private void killInTheMiddle(Path file, Batch batch) throws Exception {
        Map<String, String> who = Map.of(
                "REFUNDS_URL", stack.applicationUrl(),
                "REFUNDS_CLIENT", stack.client().scope(),
                "REFUNDS_SECRET", stack.client().secret());
        try (Connection holder = Invariants.asOwner(stack.applicationSchema()).getConnection();
                PreparedStatement lock = holder.prepareStatement(
                        "SELECT 1 FROM payments WHERE scope = ? AND payment_id = ? FOR UPDATE")) {
            // The last lines wait for this lock, so the command cannot end before it is killed.
            holder.setAutoCommit(false);
            lock.setString(1, stack.client().scope());
            lock.setString(2, Batch.payment(batch.payments() - 1));
            lock.execute();
            Process first = Commands.start(who, home.resolve("first.log"), "submit", file);
            awaits(batch.lines() / 2, () -> shop.storedRefunds("batch-"));
            first.destroyForcibly();

            assertThat(first.waitFor()).isEqualTo(128 + 9);
            assertThat(shop.storedRefunds("batch-")).isLessThan(batch.lines());
        }
    }

    /** How many refunds took money at the ledger. */
    private long moved(Batch batch) {
        return IntStream.range(0, batch.payments())
                .mapToLong(i -> shop.movedAtLedger(Batch.payment(i)).stream()
                        .filter(minor -> minor > 0)
                        .count())
                .sum();
    }

    /** Waits until the count is reached. Fails only if it stops rising, so that a slow machine does not fail the test. */
    private static void awaits(long wanted, LongSupplier counted) {
        long before = -1;
        Instant limit = Instant.MAX;
        for (long now = counted.getAsLong(); now < wanted; now = counted.getAsLong()) {
            if (now > before) {
                before = now;
                limit = Instant.now().plus(LONGEST_STANDSTILL);
            }
            assertThat(Instant.now())
                    .as("%d of %d, and no more come", now, wanted)
                    .isBefore(limit);
            LockSupport.parkNanos(BETWEEN_LOOKS.toNanos());
        }
    }
}

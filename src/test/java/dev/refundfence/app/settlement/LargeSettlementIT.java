package dev.refundfence.app.settlement;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.cli.Commands;
import dev.refundfence.app.startup.DatabaseStartup;
import dev.refundfence.app.support.Metrics;
import dev.refundfence.services.Folders;
import dev.refundfence.services.Progress;
import dev.refundfence.services.Stack;
import dev.refundfence.services.StackPlan;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.json.JsonMapper;

/** A large report with seeded faults, through the command with 64 MiB of heap and the application with 256 MiB. */
@Tag("service")
@Tag("long")
@Tag("files")
@Timeout(value = 30, unit = TimeUnit.MINUTES)
class LargeSettlementIT {

    private static final int REFUNDS = Integer.getInteger("settlement.refunds", 200_000);
    private static final Path FOLDER = Folders.createTemporary("refunds-settlement");
    private static final String ACCOUNT = "Shop";

    private static Stack stack;

    @BeforeAll
    static void start() {
        StackPlan plan = StackPlan.temporary(FOLDER.resolve("stack"))
                // This variable overrides the command line.
                .with("_JAVA_OPTIONS", "-Xmx256m -Xmn64m -XX:+ExitOnOutOfMemoryError")
                // Nobody answers the lookups, so our records stay as they were seeded.
                .with("REFUNDS_PROVIDERS_LARGE_TYPE", "ledger")
                .with("REFUNDS_PROVIDERS_LARGE_BASE_URL", "http://127.0.0.1:1")
                .with("REFUNDS_PROVIDERS_LARGE_SECRET", "s".repeat(32))
                .with("REFUNDS_PROVIDERS_LARGE_ACCOUNT", ACCOUNT)
                .with("REFUNDS_PROVIDERS_LARGE_CONTRACT_POLLING", "1h")
                .with("REFUNDS_PROVIDERS_LARGE_SETTLEMENT_FORMAT", "stripe");
        stack = Stack.start(Progress.printingTo(System.out), plan, DatabaseStartup::migrate);
    }

    @AfterAll
    static void stop() {
        stack.close();
    }

    @Test
    void large_settlement_file_is_reconciled_in_bounded_memory() throws Exception {
        Path file = FOLDER.resolve("large.csv");
        Path output = FOLDER.resolve("large.out");
        SeededDay day = new SeededDay(SampleFormat.STRIPE, "large", ACCOUNT);
        day.write(stack.applicationSchema(), file, REFUNDS, 500);
        Map<String, String> login = Map.of(
                "REFUNDS_URL", stack.applicationUrl(),
                "REFUNDS_OPERATOR", stack.operators().first().name(),
                "REFUNDS_OPERATOR_PASSWORD", stack.operators().first().secret());
        long started = System.nanoTime();

        int status = Commands.start(login, output, "settlement", "large", file, "--json")
                .waitFor();

        List<String> lines = Files.readAllLines(output);
        String progress = String.join("\n", lines.subList(0, lines.size() - 1));
        Metrics numbers = Metrics.of(stack);
        System.out.printf(
                Locale.ROOT,
                "%s%n%d refunds, %d MB, %d s; the application's heap is at most %.0f MiB%n",
                progress,
                REFUNDS,
                Files.size(file) / 1_000_000,
                Duration.ofNanos(System.nanoTime() - started).toSeconds(),
                numbers.sum("jvm_memory_max_bytes{area=\"heap\"") / (1 << 20));
        assertThat(lines.getLast()).startsWith("{");
        assertThat(status).isOne();
        day.check(JsonMapper.shared().readTree(lines.getLast()));
        assertThat(progress).contains("storing: ", "comparing: ");
    }
}

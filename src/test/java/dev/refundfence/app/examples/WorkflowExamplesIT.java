package dev.refundfence.app.examples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.refundfence.app.support.EndToEndTest;
import dev.refundfence.app.support.Guide;
import dev.refundfence.app.support.OperatorProbe;
import dev.refundfence.app.support.SharedStack;
import dev.refundfence.app.support.Shop;
import dev.refundfence.client.NewRefund;
import dev.refundfence.core.Money;
import dev.refundfence.services.CondaForge;
import dev.refundfence.services.Folders;
import dev.refundfence.services.Processes;
import dev.refundfence.services.Progress;
import dev.refundfence.services.PythonPackages;
import dev.refundfence.services.Stack;
import io.temporal.client.WorkflowOptions;
import io.temporal.client.WorkflowStub;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the examples of docs/how-to/start-a-workflow.md. Only their keys and payments are changed, so that they can share a stack. */
@EndToEndTest
@Tag("slow")
@Timeout(300)
class WorkflowExamplesIT {

    private static final Stack STACK = SharedStack.STACK;
    private static final Path EXAMPLES = Folders.home().resolve("examples");

    enum Example {
        CLI,
        JAVA_PARENT,
        JAVA,
        PYTHON,
        TYPESCRIPT
    }

    @AutoClose
    private final Shop shop = Shop.at(STACK, "shop");

    private final OperatorProbe operators = new OperatorProbe(STACK);

    @TempDir
    private Path folder;

    private Guide shell;

    @BeforeEach
    void openShell() {
        assumeFalse(STACK.temporal().isEmbedded(), "needs a real Temporal server");
        shell = new Guide(
                folder,
                Map.of(
                        "TEMPORAL_ADDRESS", STACK.temporal().address(),
                        "REFUND_FENCE_URL", STACK.applicationUrl(),
                        "REFUND_FENCE_SECRET", STACK.caller().secret()));
    }

    @ParameterizedTest
    @EnumSource
    @Tag("long")
    @Tag("shop")
    void example_reports_a_key_that_an_open_refund_uses(Example example) throws Exception {
        String id = example + "-reused";
        String command = prepare(example, id);
        shop.capture(id, 8_400, "EUR");
        operators.pause("ledger");
        try {
            shop.refunds().request(new NewRefund(id, id, new Money(4_000, "EUR")));

            assertThat(shell.run("(%s) 2>&1 || true".formatted(command)))
                    .containsAnyOf("operation_key_conflict", "Conflict[", "KeyReused[");
        } finally {
            operators.resume("ledger");
        }
        shop.awaitState(id, "succeeded");
        assertThat(shop.movedAtLedger(id)).containsExactly(4_000L);
    }

    @ParameterizedTest
    @EnumSource
    @Tag("long")
    @Tag("shop")
    void example_gets_the_outcome_although_its_run_is_terminated(Example example) throws Exception {
        String id = example + "-replaced";
        String command = prepare(example, id);
        shop.capture(id, 8_400, "EUR");
        Path output = folder.resolve("output");
        operators.pause("ledger");
        Process process = shell.shell(command)
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            shop.await("the request", id, () -> shop.storedRefunds(id) == 1);
            // Lets the example get from its request to its wait.
            Thread.sleep(Duration.ofSeconds(3));
            terminateRun(id);
        } finally {
            operators.resume("ledger");
        }

        assertThat(process.waitFor()).as("%s", Files.readString(output)).isZero();
        assertThat(output).content().containsPattern("refunded 10.00 EUR|SUCCEEDED: 10.00 EUR|10.00 EUR was refunded");
        assertThat(shop.movedAtLedger(id)).containsExactly(1_000L);
    }

    /** While sends are paused, a refund that came over HTTP has no run yet. So this method starts one if necessary. */
    private void terminateRun(String key) {
        WorkflowStub run = shop.temporal.newUntypedWorkflowStub(
                "RefundWorkflow",
                WorkflowOptions.newBuilder()
                        .setTaskQueue("refunds")
                        .setWorkflowId("refund/shop/" + key)
                        .build());
        run.signalWithStart("wake", new Object[0], new Object[] {Map.of("caller", "shop", "operationKey", key)});
        run.terminate("test");
    }

    /** The guide no longer recommends a plain start or a child workflow, but shops use both. */
    @ParameterizedTest
    @ValueSource(strings = {"StartRefund", "StartAsChild"})
    void java_example_of_0_3_0_still_pays(String name) throws Exception {
        String id = "old-" + name;
        shop.capture(id, 8_400, "EUR");
        copy(Folders.home().resolve("src/test/resources/examples-0.3.0"), id);

        assertThat(shell.run(java(name))).contains("succeeded: 10.00 EUR was refunded");
        assertThat(shop.movedAtLedger(id)).containsExactly(1_000L);
    }

    /** Returns the command that runs the example, with {@code id} as its key and its payment. */
    private String prepare(Example example, String id) throws IOException, InterruptedException {
        return switch (example) {
            case CLI -> {
                assumeTrue(Processes.findOnPath("jq").isPresent(), "there is no jq on the PATH");
                Path cli = CondaForge.TEMPORAL
                        .findOnPathOrInstall(Progress.printingTo(System.out))
                        .orElseGet(() -> abort("Temporal's CLI is not installed"));
                yield "PATH='" + cli.getParent() + "':$PATH\n"
                        + rename(Guide.block("start-a-workflow", "execute-update-with-start"), id);
            }
            case JAVA_PARENT, JAVA -> {
                copy(EXAMPLES.resolve("java/src/main/java"), id);
                yield java(example == Example.JAVA ? "StartRefund" : "ReturnsWorker");
            }
            case PYTHON -> {
                Path python = PythonPackages.findOrInstallPythonWith(
                                "python-client", Files.readAllLines(EXAMPLES.resolve("python/requirements.txt")))
                        .orElseGet(() -> abort("there is no python3 on the PATH"));
                copy(EXAMPLES.resolve("python"), id);
                yield "'" + python + "' start_workflow.py";
            }
            case TYPESCRIPT -> {
                assumeTrue(Processes.findOnPath("npm").isPresent(), "there is no npm on the PATH");
                copy(EXAMPLES.resolve("typescript"), id);
                shell.run("npm ci --no-audit --prefer-offline");
                yield "node start-workflow.ts";
            }
        };
    }

    private void copy(Path example, String id) throws IOException {
        try (Stream<Path> files = Files.list(example)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Files.writeString(folder.resolve(file.getFileName()), rename(Files.readString(file), id));
            }
        }
    }

    private static String rename(String source, String id) {
        return source.replaceAll("RMA-10\\d|order-4711", id);
    }

    private String java(String mainClass) throws IOException {
        // In a file, because the class path may be too long for a shell's command.
        Files.writeString(
                folder.resolve("java-options"),
                "-XX:TieredStopAtLevel=1 -cp '%s'".formatted(System.getProperty("java.class.path")));
        return "'%s/bin/java' @java-options %s.java".formatted(System.getProperty("java.home"), mainClass);
    }
}

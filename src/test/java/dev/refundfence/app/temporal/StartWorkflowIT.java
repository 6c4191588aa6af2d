package dev.refundfence.app.temporal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.refundfence.app.intake.IntakeClient;
import dev.refundfence.app.support.EndToEndTest;
import dev.refundfence.app.support.SharedStack;
import dev.refundfence.app.support.Shop;
import dev.refundfence.app.support.TestSql;
import dev.refundfence.client.Cancellation;
import dev.refundfence.services.Folders;
import dev.refundfence.services.PythonPackages;
import dev.refundfence.services.Stack;
import dev.refundfence.workflow.contract.RefundRequest;
import dev.refundfence.workflow.contract.RefundResult;
import dev.refundfence.workflow.contract.RefundSearchAttributes;
import dev.refundfence.workflow.contract.RequestSigner;
import io.temporal.client.WorkflowOptions;
import io.temporal.client.WorkflowStub;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** Workflows that are started as docs/how-to/start-a-workflow.md says. Their results are compared with the ledger's books. */
@EndToEndTest
@Timeout(300)
class StartWorkflowIT {

    private static final String CALLER = "it-shop";
    private static final String SECRET = SharedStack.SECRET + CALLER;
    private static final String PYTHON_EXAMPLE = "examples/python/start_workflow.py";

    private final Stack stack = SharedStack.STACK;

    @AutoClose
    private final Shop shop = Shop.at(stack, CALLER);

    @TempDir
    private Path folder;

    private WorkflowStub start(String id, RefundRequest request) {
        WorkflowStub run = shop.temporal.newUntypedWorkflowStub(
                "RefundWorkflow",
                WorkflowOptions.newBuilder()
                        .setTaskQueue("refunds")
                        .setWorkflowId(id)
                        .build());
        run.start(request.signed(new RequestSigner(SECRET).signRefund(request)));
        return run;
    }

    private RefundResult run(String key, String payment, long cents) {
        return start("refund/it-shop/" + key, RefundRequest.of(CALLER, key, payment, cents, "EUR"))
                .getResult(RefundResult.class);
    }

    @Test
    void a_run_with_capitals_in_its_key_waits_behind_a_pause_and_ends_with_what_was_paid() {
        shop.capture("Order-5", 8_400, "EUR");
        var http = new IntakeClient(stack.applicationUrl(), CALLER, SECRET);
        WorkflowStub first;
        shop.allowSends(false);
        try {
            first = start(
                    "refund/it-shop/RMA-5",
                    new RefundRequest(CALLER, "RMA-5", "Order-5", 3_000, "EUR", "for Miller", null));
            shop.await(
                    "the pause",
                    "RMA-5",
                    () -> "paused"
                            .equals(first.describe().getTypedSearchAttributes().get(RefundSearchAttributes.WAITS_FOR)));
        } finally {
            shop.allowSends(true);
        }

        RefundResult result = first.getResult(RefundResult.class);

        assertThat(shop.temporal
                        .fetchHistory(
                                "refund/it-shop/RMA-5", first.getExecution().getRunId())
                        .getEvents())
                .as("the events with the caller's text: only its own input")
                .filteredOn(event -> event.toString().contains("Miller"))
                .hasSize(1);
        assertThat(result.message()).isEqualTo("30.00 EUR was refunded at ledger");
        assertThat(run("RMA-5", "Order-5", 3_000)).isEqualTo(result);
        assertThat(shop.movedAtLedger("Order-5")).containsExactly(result.movedMinor());
        assertThat(http.get("/v1/refunds/RMA-5").text("workflow_id")).isEqualTo("refund/it-shop/RMA-5");
    }

    @Test
    void a_refusal_names_the_field_and_pays_nothing() {
        shop.capture("order-6", 8_400, "EUR");
        WorkflowStub ownId = start("my-refund", RefundRequest.of(CALLER, "RMA-6", "order-6", 3_000, "EUR"));

        assertThatThrownBy(() -> ownId.getResult(RefundResult.class))
                .cause()
                .hasMessageContaining("refund/it-shop/RMA-6");
        assertThatThrownBy(() -> run("RMA-6", "ordre-6", 3_000))
                .cause()
                .hasMessageContainingAll("payment_unknown", "paymentId");
        assertThat(shop.storedRefunds("RMA-6")).isZero();
        assertThat(run("RMA-6", "order-6", 9_000).message()).startsWith("amountMinor: more than");
        assertThat(shop.movedAtLedger("order-6")).isEmpty();
    }

    @Test
    @Tag("slow")
    void the_python_example_pays_once() throws Exception {
        String python = python();
        shop.capture("by-python", 8_400, "EUR");

        assertThat(outputOf(python, PYTHON_EXAMPLE, "Py-1", "by-python", "700")).contains("Py-1 succeeded 700");
        assertThat(outputOf(python, PYTHON_EXAMPLE, "Py-1", "by-python", "700")).contains("Py-1 succeeded 700");
        assertThat(outputOf(python, PYTHON_EXAMPLE, "Py-1", "by-python", "800")).contains("operation_key_conflict");
        assertThat(shop.movedAtLedger("by-python")).containsExactly(700L);
    }

    @Test
    @Tag("slow")
    void the_python_example_stops_if_somebody_gives_it_an_id_of_their_own() throws Exception {
        String changed =
                Files.readString(Folders.home().resolve(PYTHON_EXAMPLE)).replace("refund/{caller}/{key}", "mine-{key}");

        assertThat(outputOf(python(), "-c", changed, "Py-2", "by-python", "700"))
                .contains("workflow_id_invalid", "refund/it-shop/Py-2");
    }

    @Test
    @Tag("slow")
    void the_python_example_does_not_request_a_lost_refund_again() throws Exception {
        String python = python();
        shop.capture("lost-by-python", 8_400, "EUR");
        WorkflowStub run = shop.temporal.newUntypedWorkflowStub("refund/it-shop/Py-3");
        shop.allowSends(false);
        Process example = launch(python, PYTHON_EXAMPLE, "Py-3", "lost-by-python", "700");
        try {
            shop.await(
                    "the pause",
                    "Py-3",
                    () -> shop.storedRefunds("Py-3") == 1
                            && "paused"
                                    .equals(run.describe()
                                            .getTypedSearchAttributes()
                                            .get(RefundSearchAttributes.WAITS_FOR)));
            rename("Py-3", "hidden");
            run.signal("wake");

            assertThat(outputOf(example)).contains("not_found", "Ask a person");
            assertThat(shop.storedRefunds("Py-3")).isZero();
            rename("hidden", "Py-3");
            assertThat(shop.refunds().cancel("Py-3")).isEqualTo(Cancellation.CANCELLED);
        } finally {
            example.destroy();
            shop.allowSends(true);
        }
    }

    private void rename(String key, String newKey) {
        var schema = stack.applicationSchema();
        var owner = new DriverManagerDataSource(schema.url(), schema.migrationUser(), schema.migrationPassword());
        TestSql.client(owner)
                .sql("UPDATE refund_jobs SET operation_key = ? WHERE caller = ? AND operation_key = ?")
                .params(newKey, CALLER, key)
                .update();
    }

    private static String python() throws IOException {
        Optional<Path> python = PythonPackages.findOrInstallPythonWith(
                "python-client", Files.readAllLines(Folders.home().resolve("examples/python/requirements.txt")));
        assumeTrue(python.isPresent(), "there is no python3 on the PATH");
        return python.get().toString();
    }

    @Test
    @Tag("slow")
    void the_java_example_pays() throws Exception {
        shop.capture("by-java", 8_400, "EUR");

        assertThat(outputOf(
                        System.getProperty("java.home") + "/bin/java",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        "examples/java/src/main/java/StartRefund.java",
                        "Java-1",
                        "by-java",
                        "700"))
                .contains("Java-1 SUCCEEDED");
        assertThat(shop.movedAtLedger("by-java")).containsExactly(700L);
    }

    private Process launch(String... command) throws IOException {
        var example = new ProcessBuilder(command)
                .directory(Folders.home().toFile())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("output").toFile());
        example.environment()
                .putAll(Map.of(
                        "TEMPORAL_ADDRESS",
                        stack.temporal().address(),
                        "REFUND_FENCE_CALLER",
                        CALLER,
                        "REFUND_FENCE_SECRET",
                        SECRET));
        return example.start();
    }

    private String outputOf(String... command) throws IOException, InterruptedException {
        return outputOf(launch(command));
    }

    private String outputOf(Process process) throws IOException, InterruptedException {
        try {
            process.waitFor();
        } finally {
            process.destroy();
        }
        return Files.readString(folder.resolve("output"));
    }
}

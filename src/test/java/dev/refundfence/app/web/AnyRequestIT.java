package dev.refundfence.app.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.refundfence.app.intake.IntakeClient;
import dev.refundfence.app.startup.DatabaseStartup;
import dev.refundfence.services.Folders;
import dev.refundfence.services.Progress;
import dev.refundfence.services.PythonPackages;
import dev.refundfence.services.Stack;
import dev.refundfence.services.StackPlan;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Sends authenticated requests that schemathesis generates from each OpenAPI document, to a stack of its own. Every response must match
 * the document, and none may be a server error. For another seed: {@code -Drefunds.seed=N}.
 *
 * <p>Operations that would keep later requests from their work come last.
 */
@Tag("service")
@Tag("long")
@Tag("files")
@TestMethodOrder(OrderAnnotation.class)
class AnyRequestIT {

    private static final String SEED = System.getProperty("refunds.seed", "20261217");
    private static final int EXAMPLES = Integer.getInteger("refunds.examples", 100);
    private static final String CHECKS =
            "not_a_server_error,status_code_conformance,content_type_conformance,response_schema_conformance";

    // After these nothing is sent any more, or the payment that all paths name is gone.
    private static final List<String> PAUSE_AND_ERASE = List.of("changeProviderControls", "erasePayment");
    // After these, decisions get 503, or all providers are paused.
    private static final List<String> START_AND_END_RECOVERY = List.of("startRecovery", "endRecovery");

    private static Path schemathesis;
    private static Stack stack;
    private static IntakeClient shop;

    @BeforeAll
    static void start() throws Exception {
        Optional<Path> python =
                PythonPackages.findOrInstallPythonWith("schemathesis", Files.readAllLines(file("requirements.txt")));
        assumeTrue(
                python.isPresent(), "there is no python3 on the PATH: requests that nobody thought of were not tried");
        schemathesis = python.get().resolveSibling("schemathesis");
        stack = Stack.start(
                Progress.printingTo(System.out),
                StackPlan.temporary(Folders.createTemporary("refunds-any-request")),
                DatabaseStartup::migrate);
        shop = IntakeClient.of(stack);
        // The payment and the refund that the document's examples and operator.toml name.
        assertThat(shop.pay("pay-1001", 1_000_000_000).status()).isEqualTo(201);
        assertThat(shop.refund("refund-1001", "pay-1001", 100).status()).isEqualTo(201);
    }

    @AfterAll
    static void stop() {
        if (stack != null) {
            stack.close();
        }
    }

    @Test
    @Order(1)
    void caller_api_responses_match_documentation() throws Exception {
        run("/v3/api-docs", Map.of("REFUNDS_SECRET", shop.secret()), List.of());

        assertThat(shop.get("/v1/refunds").body().path("items"))
                .as("requests got past the door")
                .hasSizeGreaterThan(1);
    }

    @Test
    @Order(2)
    void operator_api_responses_match_documentation() throws Exception {
        runAsOperator(
                "exclude",
                Stream.concat(PAUSE_AND_ERASE.stream(), START_AND_END_RECOVERY.stream())
                        .toList());
    }

    @Test
    @Order(3)
    void pause_and_erase_endpoints_respond_as_documented() throws Exception {
        runAsOperator("include", PAUSE_AND_ERASE);
    }

    @Test
    @Order(4)
    void recovery_responses_match_documentation() throws Exception {
        runAsOperator("include", START_AND_END_RECOVERY);
    }

    private static void runAsOperator(String filter, List<String> operationIds) throws Exception {
        var ann = stack.operators().first();

        run(
                "/operator/v1/api-docs",
                Map.of("REFUNDS_OPERATOR", ann.name(), "REFUNDS_SECRET", ann.secret()),
                operationIds.stream()
                        .map(id -> "--" + filter + "-operation-id=" + id)
                        .toList());
    }

    private static void run(String document, Map<String, String> login, List<String> filters) throws Exception {
        boolean isOperator = login.containsKey("REFUNDS_OPERATOR");
        Path folder = file("hooks.py").getParent();
        ProcessBuilder program = new ProcessBuilder(
                schemathesis.toString(),
                "run",
                shop.url() + document,
                "--checks=" + CHECKS,
                "--phases=examples,coverage,fuzzing",
                "--max-examples=" + EXAMPLES,
                "--seed=" + SEED,
                "--no-color");
        program.command().addAll(filters);
        if (isOperator) {
            program.command().add(1, "--config-file=operator.toml");
        }
        program.directory(folder.toFile());
        program.environment().put("SCHEMATHESIS_HOOKS", "hooks");
        program.environment().put("PYTHONPATH", folder.toString());
        program.environment().put("PYTHONDONTWRITEBYTECODE", "1");
        program.environment().put("REFUNDS_CALLER", shop.caller());
        program.environment().putAll(login);
        Process process = program.redirectErrorStream(true).start();
        String told = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(told).isZero();
        assertThat(told).as("requests got past the login").doesNotContain("Authentication failed");
        System.out.println("schemathesis, " + document + "\n" + told);
    }

    private static Path file(String name) throws Exception {
        return Path.of(AnyRequestIT.class.getResource("/schemathesis/" + name).toURI());
    }
}

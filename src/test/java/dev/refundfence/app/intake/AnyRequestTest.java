package dev.refundfence.app.intake;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.refundfence.services.DatabaseServer;
import dev.refundfence.services.PythonPackages;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Sends signed requests that schemathesis generates from the OpenAPI document. Every response must match the document.
 * For another seed: {@code -Drefunds.seed=N}.
 */
@Tag("service")
@Tag("long")
@Tag("files")
class AnyRequestTest {

    private static final String SEED = System.getProperty("refunds.seed", "20261217");
    private static final String CHECKS =
            "not_a_server_error,status_code_conformance,content_type_conformance,response_schema_conformance";

    @Test
    void any_request_is_answered_as_documented() throws Exception {
        Optional<Path> python =
                PythonPackages.findOrInstallPythonWith("schemathesis", Files.readAllLines(file("requirements.txt")));
        assumeTrue(
                python.isPresent(), "there is no python3 on the PATH: requests that nobody thought of were not tried");
        try (IntakeFixture fixture = new IntakeFixture(DatabaseServer.shared())) {
            IntakeClient shop = fixture.as(IntakeFixture.SHOP);
            // The one that the document's examples name.
            shop.pay("pay-1001", 1_000_000_000);

            String told = run(python.get(), shop);

            System.out.println("schemathesis, seed " + SEED + told.substring(told.indexOf("\nTest cases:")));
            assertThat(fixture.count("SELECT COUNT(*) FROM refund_jobs"))
                    .as("requests got past the door")
                    .isPositive();
        }
    }

    private static String run(Path python, IntakeClient shop) throws Exception {
        ProcessBuilder program = new ProcessBuilder(List.of(
                python.resolveSibling("schemathesis").toString(),
                "run",
                shop.url() + "/v3/api-docs",
                "--checks=" + CHECKS,
                "--phases=examples,coverage,fuzzing",
                // It generates no CSV.
                "--exclude-operation-id=uploadBatch",
                "--max-examples=100",
                "--seed=" + SEED,
                "--no-color"));
        Path hooks = file("hooks.py");
        program.directory(hooks.getParent().toFile());
        program.environment().put("SCHEMATHESIS_HOOKS", "hooks");
        program.environment().put("PYTHONPATH", hooks.getParent().toString());
        program.environment().put("PYTHONDONTWRITEBYTECODE", "1");
        program.environment().put("REFUNDS_CALLER", shop.caller());
        program.environment().put("REFUNDS_SECRET", shop.secret());
        Process process = program.redirectErrorStream(true).start();
        String told = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(told).isZero();
        return told;
    }

    private static Path file(String name) throws Exception {
        return Path.of(AnyRequestTest.class.getResource("/schemathesis/" + name).toURI());
    }
}

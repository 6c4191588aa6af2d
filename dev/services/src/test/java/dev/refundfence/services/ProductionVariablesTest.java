package dev.refundfence.services;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** Each case runs in a JVM of its own, which is started as from an operator's shell. */
class ProductionVariablesTest {
    private static final Map<String, String> OPERATORS_SHELL = Map.of(
            "TEMPORAL_ADDRESS", "real-temporal",
            "TEMPORAL_CONFIG_FILE", "real-file",
            "REFUNDS_DB_URL", "real-database",
            "refunds_providers_stripe_api_key", "real-key",
            "REFUND_FENCE_URL", "real-service",
            "LEDGER_DB_URL", "real-ledger",
            "SPRING_APPLICATION_JSON", "real-settings",
            "OTEL_EXPORTER_OTLP_ENDPOINT", "real-collector",
            "JAVA_TOOL_OPTIONS", "-Drefunds.db.url=real-property",
            "HTTPS_PROXY", "a-proxy");

    /** Starts JUnit as Surefire or an IDE does. */
    static final class TestJvm {
        public static void main(String[] arguments) {
            LauncherFactory.create()
                    .execute(LauncherDiscoveryRequestBuilder.request().build());
        }
    }

    /** Prints the environment of a child, without cleaning its own. */
    static final class Parent {
        public static void main(String[] arguments) {
            Path log = Path.of(arguments[0]);
            ChildProcess.run(List.of("env"), Map.of("REFUNDS_DB_URL", "our-database"), log, Duration.ofMinutes(1));
            System.out.println(Folders.readLines(log));
        }
    }

    @Test
    void tests_abort_when_production_variables_are_set() throws Exception {
        assertThat(java(TestJvm.class.getName()))
                .contains("TEMPORAL_ADDRESS", "JAVA_TOOL_OPTIONS", "Unset them")
                .doesNotContain("real-", "HTTPS_PROXY")
                .endsWith("exit 1");
    }

    @Test
    void child_process_inherits_no_production_settings(@TempDir Path folder) throws Exception {
        assertThat(java(Parent.class.getName(), "" + folder.resolve("env.log")))
                .contains("HTTPS_PROXY=a-proxy", "REFUNDS_DB_URL=our-database", "TEMPORAL_CONFIG_FILE=/no/such/file")
                .doesNotContain("real-");
    }

    @Test
    void only_environment_variables_with_a_test_prefix_configure_the_tests() {
        assertThat(ProductionVariables.testSettingsIn(
                        Map.of("TEST_REFUNDS_LEASE", "9s", "REFUNDS_DB_URL", "real", "TEST_SERVERS", "docker")))
                .isEqualTo(Map.of("REFUNDS_LEASE", "9s"));
    }

    private static String java(String... arguments) throws IOException, InterruptedException {
        ProcessBuilder jvm =
                new ProcessBuilder(Processes.javaCommand(List.of("-cp", System.getProperty("java.class.path"))));
        jvm.command().addAll(List.of(arguments));
        // Only these, so that a failure prints none of the developer's own variables.
        jvm.environment().keySet().retainAll(List.of("PATH"));
        jvm.environment().putAll(OPERATORS_SHELL);
        Process process = jvm.redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        // The JVM itself prints its JAVA_TOOL_OPTIONS, before our code runs.
        return output.replaceFirst("^Picked up .*", "") + "exit " + process.waitFor();
    }
}

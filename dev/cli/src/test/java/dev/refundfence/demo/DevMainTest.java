package dev.refundfence.demo;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.cli.ExitStatus;
import dev.refundfence.services.Folders;
import dev.refundfence.services.Ports;
import dev.refundfence.services.StackState;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

class DevMainTest {
    @TempDir
    Path home;

    private final String before = System.getProperty("refunds.home", "");
    private final Map<String, String> environment = new HashMap<>();
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @AfterEach
    void restoreHome() {
        System.setProperty("refunds.home", before);
    }

    @ParameterizedTest
    @ValueSource(strings = {"demo", "up", "down", "test-payment", "fake-stripe", "bench", "ledger"})
    void every_command_has_help_text_and_is_listed_in_the_launcher_script(String command) throws IOException {
        assertThat(run(command, "--help")).isEqualTo(ExitStatus.SUCCESS);
        assertThat(out.toString()).contains("refunds " + command);
        assertThat(Files.readAllLines(Folders.home().resolve("refunds")))
                .anyMatch(line -> line.contains(" " + command + " |") && line.endsWith("--version) ;;"));
    }

    @Test
    void down_command_succeeds_when_nothing_is_running() {
        assertThat(run("down")).isEqualTo(ExitStatus.SUCCESS);
    }

    @Test
    void error_explains_what_to_do_when_application_is_not_running() throws IOException {
        StackState.ofThisProcess(Map.of("application", "http://127.0.0.1:" + Ports.reserveFree()))
                .save(Files.createDirectories(home.resolve(".cache/stack")));

        assertThat(run("up")).isEqualTo(ExitStatus.SERVICE_MISSING);
        assertThat(err.toString()).contains("the application has stopped", "./refunds down");
    }

    @ParameterizedTest
    @CsvSource({
        "stripe, REFUNDS_PROVIDERS_STRIPE_API_KEY, sk_live_hidden, does not accept a live account",
        "stripe, TEST_REFUNDS_PROVIDERS_STRIPE_API_KEY, rk_live_hidden, does not accept a live account",
        "mollie, REFUNDS_PROVIDERS_MOLLIE_API_KEY, live_hiddenhiddenhiddenhiddenhidden, does not accept a live account",
        "stripe, REFUNDS_PROVIDERS_STRIPE_API_KEY, pk_test_hidden, api-key must be a secret",
        "stripe, REFUNDS_PROVIDERS_STRIPE_API_KEY, sk_test_hidden, --payment: ",
        "stripe, STRIPE_KEY, sk_test_hidden, REFUNDS_PROVIDERS_STRIPE_API_KEY is not set",
        "paypal, REFUNDS_PROVIDERS_PAYPAL_CLIENT_SECRET, hidden, docs/providers/paypal.md",
        "strip, REFUNDS_PROVIDERS_STRIPE_API_KEY, sk_test_hidden, --provider must be one of"
    })
    void rejects_invalid_provider_settings_without_printing_the_api_key(
            String provider, String variable, String key, String message) {
        environment.put(variable, key);

        assertThat(run("up", "--provider", provider, "--payment", "re_1")).isEqualTo(ExitStatus.USAGE_ERROR);
        assertThat(err.toString()).contains(message).doesNotContain("hidden");
        assertThat(home).isEmptyDirectory();
    }

    @Test
    void creating_test_payment_fails_when_ledger_is_not_running() throws IOException {
        StackState.ofThisProcess(Map.of()).save(Files.createDirectories(home.resolve(".cache/stack")));

        assertThat(run("test-payment", "order-1")).isEqualTo(ExitStatus.SERVICE_MISSING);
        assertThat(err.toString()).contains("without --provider");
    }

    @Test
    void help_and_completion_list_all_commands() {
        assertThat(DevMain.commandLine(Map.of()).getSubcommands().keySet())
                .startsWith(
                        "demo",
                        "up",
                        "down",
                        "test-payment",
                        "fake-stripe",
                        "bench",
                        "migrate",
                        "serve",
                        "ledger",
                        "submit");
        assertThat(run("generate-completion")).isEqualTo(ExitStatus.SUCCESS);
        assertThat(out.toString()).contains("complete", "ledger", "serve");
    }

    private int run(String... arguments) {
        System.setProperty("refunds.home", home.toString());
        CommandLine line = DevMain.commandLine(environment);
        line.setOut(new PrintWriter(out));
        line.setErr(new PrintWriter(err));
        return line.execute(arguments);
    }
}

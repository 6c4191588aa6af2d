package dev.refundfence.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.engine.report.ConsistencyCheck.Inconsistency;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

class MainTest {
    @TempDir
    Path home;

    private final String before = System.getProperty("refunds.home", "");
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @AfterEach
    void restoreHome() {
        System.setProperty("refunds.home", before);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "serve",
                "submit",
                "cancel",
                "pause",
                "resume",
                "rate-limit",
                "recovery",
                "verify",
                "erase",
                "generate-completion"
            })
    void every_command_has_help_text(String command) {
        assertThat(run(command, "--help")).isEqualTo(ExitStatus.SUCCESS);
        assertThat(out.toString()).contains("refunds " + command);
    }

    @Test
    void missing_or_unknown_command_is_usage_error() {
        assertThat(run()).isEqualTo(ExitStatus.USAGE_ERROR);
        assertThat(run("refund-everything")).isEqualTo(ExitStatus.USAGE_ERROR);
        assertThat(err.toString()).contains("refund-everything");
    }

    @Test
    void verify_command_lists_inconsistencies_and_fails_if_any_exist() {
        var differences = List.of(new Inconsistency("reserved_minor", "payment shop/p", 15, 1));

        assertThat(new Verify().printFindings(new Verify.Findings(List.of(), 3), new PrintWriter(out)))
                .isEqualTo(ExitStatus.SUCCESS);
        assertThat(new Verify().printFindings(new Verify.Findings(differences, 0), new PrintWriter(out)))
                .isEqualTo(ExitStatus.FAILURE);
        assertThat(out.toString())
                .contains(
                        "payment shop/p: reserved_minor is 1, recomputed 15",
                        "open cases: 3; see",
                        "use the settlement command");
    }

    @Test
    void shell_completion_lists_commands() {
        assertThat(run("generate-completion")).isEqualTo(ExitStatus.SUCCESS);
        assertThat(out.toString()).contains("complete", "serve");
    }

    private int run(String... arguments) {
        System.setProperty("refunds.home", home.toString());
        CommandLine line = Main.commandLine();
        line.setOut(new PrintWriter(out));
        line.setErr(new PrintWriter(err));
        return line.execute(arguments);
    }
}

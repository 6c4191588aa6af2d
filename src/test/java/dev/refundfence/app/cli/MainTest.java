package dev.refundfence.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.store.operations.BookAudit.BookDifference;
import dev.refundfence.store.review.Resolution;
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
                "get",
                "list",
                "history",
                "cancel",
                "call",
                "review",
                "orphans",
                "events",
                "pause",
                "resume",
                "rate-limit",
                "low-balance",
                "webhook-gap",
                "unwedge",
                "verify",
                "generate-completion"
            })
    void every_command_explains_itself(String command) {
        assertThat(run(command, "--help")).isEqualTo(ExitStatus.DONE);
        assertThat(out.toString()).contains("refunds " + command);
    }

    @Test
    void no_command_and_an_unknown_one_are_usage_errors() {
        assertThat(run()).isEqualTo(ExitStatus.USAGE);
        assertThat(run("refund-everything")).isEqualTo(ExitStatus.USAGE);
        assertThat(err.toString()).contains("refund-everything");
    }

    @Test
    void verify_names_each_difference_and_fails_only_if_there_is_one() {
        var differences = List.of(new BookDifference("reserved_minor", "payment shop/p", 15, 1));

        assertThat(new Verify().report(new Verify.Findings(List.of(), 3, List.of()), new PrintWriter(out)))
                .isEqualTo(ExitStatus.DONE);
        assertThat(new Verify().report(new Verify.Findings(differences, 0, List.of()), new PrintWriter(out)))
                .isEqualTo(ExitStatus.WRONG);
        assertThat(out.toString())
                .contains(
                        "payment shop/p: reserved_minor is 1, recomputed 15",
                        "open cases: 3; see",
                        "Only a settlement file");
    }

    @Test
    void help_of_resolve_explains_every_resolution() {
        assertThat(run("review", "resolve", "--help")).isEqualTo(ExitStatus.DONE);
        assertThat(Resolution.values())
                .allSatisfy(resolution -> assertThat(out.toString()).contains("  " + resolution.word() + "  "));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "list",
                "show r-1",
                "approve r-1",
                "reject r-1 --proposal 1 --reason r",
                "resolve r-1 --version v --resolution send_again --evidence e --reason r",
                "resolve-all --resolution send_again --evidence e --reason r",
                "approve-all"
            })
    void every_review_command_takes_json(String command) {
        CommandLine line = Main.commandLine();

        line.parseArgs(("review " + command + " --json").split(" "));

        assertThat(line.getSubcommands().get("review").<Review>getCommand().json)
                .isTrue();
    }

    @Test
    void shell_completion_knows_the_commands() {
        assertThat(run("generate-completion")).isEqualTo(ExitStatus.DONE);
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

package dev.refundfence.demo;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.services.Folders;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** The page of commands is their own help. */
class CommandsPageTest {

    private static final String REWRITE =
            "./refunds test -pl dev/cli -am -Dtest=CommandsPageTest -Drefunds.rewrite-docs=true";
    private static final int WIDTH = 120;
    private static final String PAGE = """
            # Commands

            Generated from each command's `--help`; a test fails if it differs. To regenerate it:

                %s

            Run each as `./refunds COMMAND`. The launcher finds a JDK and builds what has changed first.
            The [settings](settings.md#the-command-line) say how a command finds the application and logs in.

            The exit status is 0 when the command is done, 1 when something is wrong, 2 for a mistake in its use, and 3 when a
            service that it needs is not there.

            | command | what it does |
            |---|---|
            %s
            | [`install`](#install) | Installs or deploys the Java client libraries. |
            | [`test`](#test) | Runs the tests. |
            | `build` | Builds what has changed, and nothing else. |
            | `mvn ARGUMENT...` | Runs Maven on the JDK that the launcher found. |

            %s
            ## install

            ```text
            %s```

            ## test

            ```text
            %s```
            """;

    private final Path home = Folders.home();

    @Test
    void the_checked_in_page_is_what_the_commands_say() throws IOException {
        List<CommandLine> commands =
                below(DevMain.commandLine(Map.of()).setUsageHelpWidth(WIDTH)).toList();
        String text = PAGE.formatted(
                REWRITE,
                commands.stream().map(CommandsPageTest::row).collect(Collectors.joining("\n")),
                commands.stream().map(CommandsPageTest::section).collect(Collectors.joining("\n")),
                launcherHelp("install"),
                launcherHelp("test"));
        Path page = home.resolve("docs/reference/commands.md");
        if (Boolean.getBoolean("refunds.rewrite-docs")) {
            Files.writeString(page, text);
        }

        assertThat(Files.readString(page))
                .as("docs/reference/commands.md is not what the commands say; write it anew: %s", REWRITE)
                .isEqualTo(text);
    }

    private static Stream<CommandLine> below(CommandLine parent) {
        return parent.getSubcommands().values().stream()
                .distinct()
                .flatMap(command -> Stream.concat(Stream.of(command), below(command)));
    }

    private static String row(CommandLine command) {
        var usage = command.getCommandSpec().usageMessage();
        String description = String.join(" ", usage.header()) + " " + String.join(" ", usage.description());
        String firstSentence = description.replace("%n", " ").strip().replaceFirst("(?s)(?<=\\.)\\s.*", "");
        return "| [`%s`](#%s) | %s |".formatted(name(command), name(command).replace(' ', '-'), firstSentence);
    }

    private static String section(CommandLine command) {
        String usage = command.getUsageMessage(CommandLine.Help.Ansi.OFF)
                .lines()
                // Every command has these two options.
                .filter(line -> !line.matches(" *(-h, --help|-V, --version) .*|Options:"))
                .map(String::stripTrailing)
                .collect(Collectors.joining("\n"));
        return (name(command).contains(" ") ? "### " : "## ") + name(command) + "\n\n```text\n" + usage.strip()
                + "\n```\n";
    }

    private static String name(CommandLine command) {
        return command.getCommandSpec().qualifiedName().replaceFirst("^refunds ", "");
    }

    private String launcherHelp(String command) throws IOException {
        Process launcher = new ProcessBuilder("sh", home.resolve("refunds").toString(), command, "--help")
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        return new String(launcher.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
}

package dev.refundfence.demo;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.services.Folders;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** Checks that docs/reference/commands.md matches the commands' help. */
class CommandsPageTest {

    private static final String REWRITE =
            "./refunds test -pl dev/cli -am -Dtest=CommandsPageTest -Drefunds.rewrite-docs=true";
    private static final int WIDTH = 120;
    // Command groups, picocli's built-in commands and the benchmarks appear only in the table.
    private static final Set<String> WITHOUT_SECTION =
            Set.of("provider", "generate-completion", "help", "bench", "bench day");
    private static final String PAGE = """
            # Commands

            This page is generated from each command's `--help`. To regenerate it:

                %s

            Run a command as `./refunds COMMAND`. The script finds a JDK and builds the project if needed.
            Commands read the application's URL and your credentials from [environment variables](settings.md#the-command-line).

            The exit status is 0 for success, 1 for failure, 2 for a usage error, and 3 if a required service is unavailable.

            | command | what it does |
            |---|---|
            %s
            | [`install`](#install) | Installs or deploys the Java client libraries. |
            | [`test`](#test) | Runs the tests. |
            | `build` | Builds the project if it has changed. |
            | `mvn ARGUMENT...` | Runs Maven with a suitable JDK. |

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
    void documentation_matches_help_text_of_commands() throws IOException {
        List<CommandLine> commands =
                below(DevMain.commandLine(Map.of()).setUsageHelpWidth(WIDTH)).toList();
        String text = PAGE.formatted(
                REWRITE,
                commands.stream().map(CommandsPageTest::row).collect(Collectors.joining("\n")),
                commands.stream()
                        .filter(CommandsPageTest::hasSection)
                        .map(CommandsPageTest::section)
                        .collect(Collectors.joining("\n")),
                launcherHelp("install"),
                launcherHelp("test"));
        Path page = home.resolve("docs/reference/commands.md");
        if (Boolean.getBoolean("refunds.rewrite-docs")) {
            Files.writeString(page, text);
        }

        assertThat(Files.readString(page))
                .as("docs/reference/commands.md is not what the commands say; regenerate it: %s", REWRITE)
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
        String label = "`" + name(command) + "`";
        String anchor = name(command).replace(' ', '-');
        return "| %s | %s |".formatted(hasSection(command) ? "[" + label + "](#" + anchor + ")" : label, firstSentence);
    }

    private static boolean hasSection(CommandLine command) {
        return !WITHOUT_SECTION.contains(name(command));
    }

    private static String section(CommandLine command) {
        String usage = command.getUsageMessage(CommandLine.Help.Ansi.OFF)
                .lines()
                // Every command has these two options.
                .filter(line -> !line.matches(" *(-h, --help|-V, --version) .*|Options:"))
                .map(String::stripTrailing)
                .collect(Collectors.joining("\n"));
        return "## " + name(command) + "\n\n```text\n" + usage.strip() + "\n```\n";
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

package dev.refundfence.app.conventions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.refundfence.app.cli.Main;
import dev.refundfence.services.Processes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LauncherTest {
    private static final Path LAUNCHER = Path.of(System.getProperty("refunds.home"), "refunds");

    @Test
    void command_that_does_not_exist_is_refused_before_anything_is_built() throws Exception {
        Process launcher = run("refund-everything");

        assertThat(text(launcher))
                .contains("there is no command refund-everything", "usage: ./refunds")
                .doesNotContain("JDK", "building");
        assertThat(launcher.waitFor()).isEqualTo(2);
    }

    @Test
    void long_run_that_does_not_exist_is_refused_before_anything_is_built() throws Exception {
        Process launcher = run("test", "--all", "soak", "-Dsoak.seconds=1", "chrashes");

        assertThat(text(launcher))
                .contains("there is no long run chrashes", "crashes")
                .doesNotContain("building");
        assertThat(launcher.waitFor()).isEqualTo(2);
    }

    @Test
    void no_command_is_a_usage_error_with_the_commands() throws Exception {
        Process launcher = run();

        assertThat(text(launcher)).contains("demo", "up, down");
        assertThat(launcher.waitFor()).isEqualTo(2);
    }

    @Test
    void every_command_of_the_command_line_is_let_through_and_named_in_the_help() throws IOException {
        Set<String> commands = Main.commandLine().getSubcommands().keySet();
        List<String> letThrough = Files.readAllLines(LAUNCHER).stream()
                .filter(line -> line.contains("| build | help |"))
                .flatMap(line -> Stream.of(line.strip().split("[ |)]+")))
                .toList();

        assertThat(letThrough).containsAll(commands);
        assertThat(text(run("--help")).split("[ ,\n]+"))
                .containsAll(commands.stream()
                        .filter(command -> !command.equals("generate-completion"))
                        .toList());
    }

    @Test
    void builds_again_only_after_a_change_and_a_deleted_file_is_one(@TempDir Path home) throws Exception {
        Path source = project(home, """
        mkdir -p src/target ledger/target dev/ledger-faults/target dev/cli/target
        touch src/target/refunds-exec.jar ledger/target/ledger-exec.jar dev/ledger-faults/target/ledger-faults.jar dev/cli/target/dev-cli.jar
        echo "$(pwd -P)/src/target/refunds.jar" >dev/cli/target/classpath.txt
        """);

        assertThat(in(home, "build")).contains("building").endsWith("exit 0");
        assertThat(in(home, "build")).doesNotContain("building");
        Files.delete(source);
        assertThat(in(home, "build")).contains("building");
    }

    @Test
    void classes_of_a_users_build_are_compiled_again_with_the_checkers_and_a_finding_fails_the_run(@TempDir Path home)
            throws Exception {
        project(home, """
        case "$*" in
          *-Dquick*) mkdir -p src/target/classes ;;
          *) [ -d src/target/classes ] || { echo '[ERROR] NullAway'; exit 1; } ;;
        esac
        """);

        assertThat(in(home, "build")).endsWith("exit 0");
        assertThat(in(home, "test")).contains("NullAway").endsWith("0 passed, 1 failed, 0 skipped\nexit 1");
    }

    @Test
    void checkers_skip_only_an_unchanged_clone_outside_ci(@TempDir Path home) throws Exception {
        Path source = project(home, """
        case "$*" in *'!checkers'*) echo '[ERROR] without checkers' ;; *) echo '[ERROR] with checkers' ;; esac
        exit 1
        """);
        Files.writeString(home.resolve(".gitignore"), ".cache");
        String commit = "git -c user.name=a -c user.email=a@example.com -c commit.gpgsign=false commit -qam a";
        assumeTrue(Processes.onPath("git").isPresent(), "needs git");
        shell(home, "git init -q && git add . && " + commit + " && git update-ref refs/remotes/origin/HEAD HEAD");

        assertThat(in(home, "test", Map.of("CHECKERS_REQUIRED", ""))).contains("without checkers");
        assertThat(in(home, "test", Map.of("CHECKERS_REQUIRED", "1"))).contains("with checkers");
        Files.writeString(source, "class A {}");
        assertThat(in(home, "test", Map.of("CHECKERS_REQUIRED", ""))).contains("with checkers");
        shell(home, commit);
        assertThat(in(home, "test", Map.of("CHECKERS_REQUIRED", ""))).contains("with checkers");
    }

    private static void shell(Path folder, String command) throws Exception {
        Process shell = new ProcessBuilder("sh", "-c", command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .start();
        String said = text(shell);
        assertThat(shell.waitFor()).as(said).isZero();
    }

    @Test
    void serve_migrates_first_and_runs_without_the_migration_password(@TempDir Path home) throws Exception {
        project(home, "exit 0");
        for (String tool : List.of("java", "javac")) {
            script(
                    home.resolve("bin/" + tool),
                    "echo \"$* [$REFUNDS_DB_MIGRATION_PASSWORD] [$REFUNDS_DB_MIGRATION_PASSWORD_FILE]\"");
        }
        Files.writeString(home.resolve("release"), "JAVA_VERSION=\"21\"\n");

        assertThat(in(
                        home,
                        "serve",
                        Map.of(
                                "JAVA_HOME",
                                "" + home,
                                "REFUNDS_DB_MIGRATION_USER",
                                "owner",
                                "REFUNDS_DB_MIGRATION_PASSWORD",
                                "secret",
                                "REFUNDS_DB_MIGRATION_PASSWORD_FILE",
                                "/run/secret")))
                .containsSubsequence("migrate [secret] [/run/secret]", "serve [] []");
    }

    @Test
    void wrapper_is_preferred_to_an_installed_maven(@TempDir Path home) throws Exception {
        project(home, "echo the installed one ran");
        script(home.resolve("mvnw"), "echo the wrapper ran");

        assertThat(in(home, "mvn")).endsWith("the wrapper ran\nexit 0");
    }

    @Test
    void installed_maven_is_used_where_the_wrapper_cannot_download_and_the_download_is_tried_once(@TempDir Path home)
            throws Exception {
        project(home, "echo the installed one ran");
        script(home.resolve("mvnw"), "echo tried >>tries; exit 1");

        assertThat(List.of(in(home, "mvn"), in(home, "mvn")))
                .allSatisfy(said -> assertThat(said)
                        .contains("could not download Maven")
                        .endsWith("the installed one ran\nexit 0"));
        assertThat(home.resolve("tries")).hasContent("tried");
    }

    @Test
    void variable_that_is_set_but_empty_counts_as_unset(@TempDir Path home) throws Exception {
        project(home, "echo ${CHROMIUM-unset} ${REFUNDS_DB_URL-unset} ${KEPT-unset}");

        assertThat(in(home, "mvn", Map.of("CHROMIUM", "", "REFUNDS_DB_URL", "", "KEPT", "kept", "PEM", "a\nKEPT=\nb")))
                .endsWith("unset unset kept\nexit 0");
    }

    private static void script(Path file, String text) throws IOException {
        assertThat(Files.writeString(file, "#!/bin/sh\n" + text).toFile().setExecutable(true))
                .isTrue();
    }

    /** The launcher, a script in Maven's place, and one source file, which is returned. */
    private static Path project(Path home, String script) throws IOException {
        script(Files.createDirectories(home.resolve("bin")).resolve("mvn"), script);
        Files.copy(LAUNCHER, home.resolve("refunds"));
        return Files.createFile(
                Files.createDirectories(home.resolve("src/main")).resolve("A.java"));
    }

    private static String in(Path home, String command) throws Exception {
        return in(home, command, Map.of());
    }

    private static String in(Path home, String command, Map<String, String> environment) throws Exception {
        ProcessBuilder run = new ProcessBuilder("sh", "refunds", command).directory(home.toFile());
        run.environment().putAll(environment);
        run.environment().compute("PATH", (name, path) -> home.resolve("bin") + ":" + path);
        Process launcher = run.redirectErrorStream(true).start();
        return text(launcher) + "exit " + launcher.waitFor();
    }

    private static Process run(String... arguments) throws IOException {
        ProcessBuilder builder = new ProcessBuilder("sh", LAUNCHER.toString());
        builder.command().addAll(List.of(arguments));
        return builder.redirectErrorStream(true).start();
    }

    private static String text(Process launcher) throws IOException {
        return new String(launcher.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
}

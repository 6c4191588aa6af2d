package dev.refundfence.app.conventions;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.cli.Main;
import dev.refundfence.services.Folders;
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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LauncherTest {
    private static final Path LAUNCHER = Folders.home().resolve("refunds");

    @Test
    void unknown_command_is_rejected_before_build() throws Exception {
        Process launcher = run("refund-everything");

        assertThat(text(launcher))
                .contains("unknown command refund-everything", "./refunds --help")
                .doesNotContain("JDK", "building");
        assertThat(launcher.waitFor()).isEqualTo(2);
    }

    @Test
    void missing_command_prints_usage_error() throws Exception {
        Process launcher = run();

        assertThat(text(launcher)).contains("demo", "up, down");
        assertThat(launcher.waitFor()).isEqualTo(2);
    }

    @Test
    void every_cli_command_is_accepted_and_listed_in_help() throws IOException {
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
    void rebuilds_only_after_file_change_or_deletion(@TempDir Path home) throws Exception {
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
    void test_command_fails_when_maven_verify_fails(@TempDir Path home) throws Exception {
        project(home, "echo maven $*; exit 1");

        assertThat(in(home, "test")).endsWith(" verify\nexit 1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"test", "demo", "bench", "up", "up --provider stripe"})
    void local_server_commands_ignore_production_environment_variables(String command, @TempDir Path home)
            throws Exception {
        project(home, "case $* in *verify) env ;; esac");
        script(home.resolve("bin/java"), "env");
        script(home.resolve("bin/javac"), "");
        Files.writeString(home.resolve("release"), "JAVA_VERSION=\"25\"\n");
        Map<String, String> shell = Map.of(
                "JAVA_HOME", "" + home,
                "TEMPORAL_ADDRESS", "real-temporal",
                "TEMPORAL_CONFIG_FILE", "real-file",
                "refunds_db_url", "real-database",
                "REFUND_FENCE_URL", "real-service",
                "REFUNDS_PROVIDERS_STRIPE_API_KEY", "a-key",
                "TEST_REFUNDS_LEASE", "9s");

        List<String> seen = in(home, command, shell)
                .lines()
                .filter(line -> line.matches("(?i)(TEST_)?(TEMPORAL|REFUND)\\w+=.*"))
                .toList();

        assertThat(seen)
                .contains("TEST_REFUNDS_LEASE=9s", "TEMPORAL_CONFIG_FILE=/no/such/file")
                .noneMatch(line -> line.contains("real-"));
        assertThat(seen.contains("REFUNDS_PROVIDERS_STRIPE_API_KEY=a-key")).isEqualTo(command.contains("--provider"));
    }

    @Test
    void install_command_publishes_artifacts_only_if_a_repository_is_specified(@TempDir Path home) throws Exception {
        project(home, "echo maven $*");

        assertThat(in(home, "install -o")).contains(" -o install\n").endsWith("exit 0");
        assertThat(in(home, "install -s ci.xml --repository file:/srv/maven --server=shop"))
                .contains(
                        " -s ci.xml -Dmaven.install.skip -DdeployAtEnd -DaltDeploymentRepository=shop::file:/srv/maven deploy\n");
        assertThat(in(home, "install --repository /srv/maven"))
                .contains("must be a URL")
                .endsWith("exit 2");
        assertThat(in(home, "install -o --repository"))
                .contains("needs a value")
                .endsWith("exit 2");
    }

    @Test
    void install_fails_when_maven_fails(@TempDir Path home) throws Exception {
        project(home, "exit 1");

        assertThat(in(home, "install")).doesNotContain("installed in").endsWith("exit 1");
    }

    @Test
    void fails_if_requested_test_did_not_run(@TempDir Path home) throws Exception {
        project(home, """
        mkdir -p engine/target
        case $* in *A#right*) echo '<testcase/>' >engine/target/TEST-A.xml && touch -t 209901010000 engine/target/TEST-A.xml ;; esac
        """);

        assertThat(in(home, "test -Dtest=A#wrong")).contains("no test has run").endsWith("exit 1");
        assertThat(in(home, "test -Dtest=A#right")).endsWith("exit 0");
    }

    @Test
    void failed_build_shows_maven_errors_and_starts_nothing(@TempDir Path home) throws Exception {
        project(home, "echo '[ERROR] A.java'; exit 1");

        assertThat(in(home, "demo")).contains("[ERROR] A.java").endsWith("build.log\nexit 1");
    }

    @Test
    void password_for_database_migrations_is_not_passed_to_the_server(@TempDir Path home) throws Exception {
        project(home, "exit 0");
        for (String tool : List.of("java", "javac")) {
            script(
                    home.resolve("bin/" + tool),
                    "echo \"$* [$REFUNDS_DB_MIGRATION_PASSWORD] [$REFUNDS_DB_MIGRATION_PASSWORD_FILE]\"");
        }
        Files.writeString(home.resolve("release"), "JAVA_VERSION=\"25\"\n");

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
    void maven_wrapper_is_preferred_to_installed_maven(@TempDir Path home) throws Exception {
        project(home, "echo the installed one ran");
        script(home.resolve("mvnw"), "echo the wrapper ran");

        assertThat(in(home, "mvn")).endsWith("the wrapper ran\nexit 0");
    }

    @Test
    void uses_the_installed_maven_if_maven_cannot_be_downloaded(@TempDir Path home) throws Exception {
        project(home, "echo the installed one ran");
        script(home.resolve("mvnw"), "echo tried >>tries; exit 1");

        assertThat(List.of(in(home, "mvn"), in(home, "mvn")))
                .allSatisfy(said -> assertThat(said)
                        .contains("could not download Maven")
                        .endsWith("the installed one ran\nexit 0"));
        assertThat(home.resolve("tries")).hasContent("tried");
    }

    @Test
    void rejects_an_old_installed_maven_and_tries_the_download_again(@TempDir Path home) throws Exception {
        project(home, "echo 'Apache Maven 3.9.16 (2bdd9fdd)'");
        script(home.resolve("mvnw"), "exit 1");

        assertThat(in(home, "mvn"))
                .contains("is Maven 3.9.16, which is too old", "install Maven 3.10 or newer")
                .endsWith("exit 3");

        script(home.resolve("mvnw"), "echo the wrapper ran");
        assertThat(in(home, "mvn")).endsWith("the wrapper ran\nexit 0");
    }

    @Test
    void empty_environment_variable_counts_as_unset(@TempDir Path home) throws Exception {
        project(home, "echo ${CHROMIUM-unset} ${REFUNDS_DB_URL-unset} ${KEPT-unset}");

        assertThat(in(home, "mvn", Map.of("CHROMIUM", "", "REFUNDS_DB_URL", "", "KEPT", "kept", "PEM", "a\nKEPT=\nb")))
                .endsWith("unset unset kept\nexit 0");
    }

    @Test
    void approval_threshold_set_to_an_empty_string_is_passed_on_unchanged(@TempDir Path home) throws Exception {
        project(home, "echo \"[${REFUNDS_APPROVAL_ABOVE_EUR-unset}]\"");

        assertThat(in(home, "mvn", Map.of("REFUNDS_APPROVAL_ABOVE_EUR", ""))).endsWith("[]\nexit 0");
    }

    /** Apple's stub is first on the PATH, and reports the version of the newest JDK. Some shells also name it in JAVA_HOME. */
    @Test
    void uses_a_real_jdk_instead_of_the_placeholder_that_ships_with_macos(@TempDir Path home) throws Exception {
        project(home, "echo $JAVA_HOME");
        script(home.resolve("bin/javac"), "touch stub-ran; echo javac 99");
        Path jdk = newestJdk(home.resolve("Library/Java/JavaVirtualMachines/temurin.jdk/Contents/Home"));

        for (String javaHome : List.of("", "" + home)) {
            assertThat(in(home, "mvn", Map.of("HOME", "" + home, "JAVA_HOME", javaHome)))
                    .endsWith(jdk + "\nexit 0");
        }
        assertThat(home.resolve("stub-ran")).doesNotExist();
    }

    @Test
    void accepts_homebrew_java_home_with_symlinks(@TempDir Path home) throws Exception {
        project(home, "echo $JAVA_HOME");
        Path brew = home.resolve("openjdk");
        Path jdk = newestJdk(brew.resolve("libexec/openjdk.jdk/Contents/Home"));
        Files.createSymbolicLink(Files.createDirectory(brew.resolve("bin")).resolve("javac"), jdk.resolve("bin/javac"));

        assertThat(in(home, "mvn", Map.of("JAVA_HOME", "" + brew))).endsWith(jdk.toRealPath() + "\nexit 0");
    }

    private static Path newestJdk(Path folder) throws IOException {
        script(Files.createDirectories(folder.resolve("bin")).resolve("javac"), "echo javac 99");
        Files.writeString(folder.resolve("release"), "JAVA_VERSION=\"99.0.1\"\n");
        return folder;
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
        ProcessBuilder run = new ProcessBuilder("sh", "refunds").directory(home.toFile());
        run.command().addAll(List.of(command.split(" ")));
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

package dev.refundfence.runner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real forks, over a project of a few tests. */
@Tag("slow")
class TestRunTest {
    private static final String TESTS = """
        package a;
        import org.junit.jupiter.api.*;
        class SomeTest {
            @Test void holds() { System.out.println("database: started in 7.0 s"); }
            @Test void breaks() { Assertions.fail("one\\n\\ttwo"); }
            @Test @Tag("service") void stores() { dev.refundfence.ledger.Rows.tested(); Assertions.assertFalse(Boolean.getBoolean("database.embedded")); }
            @Test void waits() { Assumptions.abort("no python"); }
            @Test @Tag("long") @Tag("soak") void soaks() { Assertions.assertEquals(60, Integer.getInteger("soak.seconds")); }
            @Test @Tag("long") @Tag("crashes") void hangs() throws Exception { Thread.currentThread().join(); }
            @Test @Tag("slow") void dawdles() {}
            @Test @Tag("long") @Tag("typo") void forgotten() {}
        }
        class SetUpTest {
            @BeforeAll static void start() { throw new IllegalStateException("no database"); }
            @Test void never() {}
        }
        class ZExitTest {
            @Test void exits() { System.exit(0); }
        }
        """;

    private static final String PRODUCT = """
        package dev.refundfence.ledger;
        public class Rows { // Stands for a class that imports org.jooq.
            public static void tested() { Rows.execute(); }
            public static void forgotten() { Rows.execute(); }
            static void execute() {}
        }
        """;

    @TempDir
    private static Path home;

    @BeforeAll
    static void build() throws IOException {
        Files.writeString(home.resolve("pom.xml"), "<module>ledger</module>");
        Files.createFile(Files.createDirectories(home.resolve(".mvn")).resolve("short-lived.options"));
        Files.createDirectories(home.resolve("ledger/src/test"));
        Path classes = Files.createDirectories(home.resolve("ledger/target/test-classes"));
        Files.writeString(home.resolve("ledger").resolve(Fork.CLASSPATH), "" + classes);
        Path sources = Files.createDirectories(home.resolve("ledger/src/main/java/dev/refundfence/ledger"));
        Path product = Files.createDirectories(home.resolve("ledger/target/classes"));
        compile("-d", "" + product, "" + Files.writeString(sources.resolve("Rows.java"), PRODUCT));
        compile(
                "-d",
                "" + classes,
                "-cp",
                product + File.pathSeparator + System.getProperty("java.class.path"),
                "" + Files.writeString(home.resolve("Tests.java"), TESTS));
    }

    private static void compile(String... arguments) {
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments))
                .isZero();
    }

    @Test
    void failed_test_failed_set_up_and_early_exit_each_fail_the_run() throws Exception {
        assertThat(run())
                .contains(
                        "failed: SomeTest#breaks",
                        "one two",
                        "failed: SetUpTest",
                        "ended early, with status 0",
                        "skipped: SomeTest#waits",
                        "7 s  starting services")
                .endsWith("3 passed, 3 failed, 1 skipped\nfalse");
    }

    @Test
    void slow_test_runs_when_it_is_asked_for_or_named_and_every_day_in_ci() throws Exception {
        assertThat(run("--slow")).endsWith("4 passed, 3 failed, 1 skipped\nfalse");
        assertThat(List.of(Plan.of(List.of(), "3"), Plan.of(List.of("--all"), ""), Plan.of(List.of("SomeTest"), "")))
                .extracting(Plan::tags)
                .containsOnly(Plan.of(List.of("--slow"), "").tags());
    }

    @Test
    void long_run_is_run_alone_and_with_its_size() throws Exception {
        assertThat(run("--daily", "soak")).endsWith("1 passed, 0 failed, 0 skipped\ntrue");
    }

    @Test
    void name_that_matches_nothing_fails_the_run() throws Exception {
        assertThat(run("Some*#hol*", "OtherTest"))
                .contains("failed: OtherTest")
                .endsWith("1 passed, 1 failed, 0 skipped\nfalse");
    }

    @Test
    void test_that_hangs_fails_the_run() throws Exception {
        assertThat(run("--daily", "crashes", "-Dfork.seconds=1"))
                .contains("still running after 1 s")
                .endsWith("false");
    }

    @Test
    void week_has_every_long_run_and_each_day_has_the_second_engine() {
        List<List<LongRun>> week = IntStream.rangeClosed(1, 7)
                .mapToObj(day -> Plan.of(List.of(), "" + day).longRuns())
                .toList();

        assertThat(week).allSatisfy(day -> assertThat(day).contains(LongRun.MARIADB));
        assertThat(week.stream().flatMap(List::stream))
                .containsOnlyOnceElementsOf(EnumSet.complementOf(EnumSet.of(LongRun.MARIADB)));
    }

    @Test
    void test_that_uses_a_service_is_repeated_on_mariadb_and_a_statement_that_none_executes_fails_the_run()
            throws Exception {
        assertThat(run("--daily", "mariadb"))
                .contains("failed: SomeTest#stores (mariadb)", "failed: Rows.java:4: this statement was not executed")
                .endsWith("0 passed, 2 failed, 0 skipped\nfalse");
    }

    @Test
    void launcher_knows_the_same_long_runs() throws Exception {
        List<String> tags = Stream.of(LongRun.values()).map(LongRun::tag).toList();

        assertThat(Files.readAllLines(Path.of(System.getProperty("refunds.home"), "refunds")))
                .contains("long_runs='" + String.join(", ", tags) + "'");
    }

    @Test
    void unknown_part_is_refused_with_the_known_ones() {
        assertThatThrownBy(() -> Plan.of(List.of("--all", "crash"), "")).hasMessageContaining("crashes");
    }

    private static String run(String... arguments) throws Exception {
        ByteArrayOutputStream said = new ByteArrayOutputStream();
        boolean passed = new TestRun(home, new PrintStream(said, true, StandardCharsets.UTF_8))
                .passes(Plan.of(List.of(arguments), ""), 0);
        return said.toString(StandardCharsets.UTF_8) + passed;
    }
}

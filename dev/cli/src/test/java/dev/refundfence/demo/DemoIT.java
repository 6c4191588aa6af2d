package dev.refundfence.demo;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.services.Folders;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The demonstration itself, shortened: real processes, cut responses, a kill half way. */
@Tag("service")
class DemoIT {

    @Test
    @Tag("slow")
    void demo_pays_correctly_despite_lost_responses_and_crashes() throws Exception {
        ByteArrayOutputStream said = new ByteArrayOutputStream();
        boolean clean = new Demo().run(new PrintStream(said, true, StandardCharsets.UTF_8), true);

        System.out.println(said.toString(StandardCharsets.UTF_8));
        assertThat(clean).as(said.toString(StandardCharsets.UTF_8)).isTrue();
        assertThat(said.toString(StandardCharsets.UTF_8))
                .contains("differences: 0   duplicates: 0", "2 more refunds are waiting for your review")
                .contains("attempt 2: lookup, succeeded", "kept as evidence", "as attempt 1: REJECTED")
                .containsPattern("EUR +1,179.61 \\(9\\)")
                .doesNotContain(Folders.home().toString())
                // Records that agree prove nothing where nothing went wrong.
                .containsPattern("[1-9]\\d* +response lost after the provider paid")
                .containsPattern("[1-9]\\d* +response arrived after the timeout")
                .containsPattern("[1-9]\\d* +HTTP 502 after the provider paid")
                .containsPattern("1 +application killed")
                .containsPattern("[1-9]\\d* +succeeded: send \\(unknown\\)")
                .contains(": exceeds_refundable", ": currency_mismatch")
                .containsPattern("1 +response lost, and refund missing from lookups")
                .containsPattern("1 +response with a wrong amount")
                .containsPattern("1 +refund returned by the bank")
                .containsPattern("1 +response lost, and refund returned immediately");
    }

    /** With an empty cache and the embedded servers, as on a machine that has only a JDK. */
    @Test
    @Tag("long")
    @Tag("crashes")
    @Timeout(600)
    void demo_runs_without_installed_servers(@TempDir Path bare) throws Exception {
        for (String folder : List.of("src", "ledger", "dev", "examples", ".mvn", "docker-compose.yml")) {
            Files.createSymbolicLink(bare.resolve(folder), Folders.home().resolve(folder));
        }
        Path log = bare.resolve("demo.log");
        ProcessBuilder command = new ProcessBuilder(
                        System.getProperty("java.home") + "/bin/java",
                        "@.mvn/short-lived.options",
                        "-cp",
                        System.getProperty("java.class.path"),
                        DevMain.class.getName(),
                        "demo")
                .directory(bare.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        command.environment().put("TEST_SERVERS", "embedded");

        Process demo = command.start();
        try {
            assertThat(demo.waitFor()).as(Files.readString(log)).isZero();
        } finally {
            demo.destroy();
        }
        assertThat(log).content().contains("MariaDB", "Temporal's test server");
    }
}

package dev.refundfence.app.cli;

import static dev.refundfence.app.cli.Commands.refunds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.services.LoginFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class SubmitTest {

    private static final String HEAD = "operation_key,payment_id,amount_minor,currency,reason\n";

    @TempDir
    Path home;

    private FakeIntake intake;
    private CommandFixture fixture;

    @BeforeEach
    void start() throws IOException {
        intake = FakeIntake.start();
        fixture = CommandFixture.at(home, intake);
    }

    @AfterEach
    void stop() {
        fixture.close();
        intake.close();
    }

    @Test
    void every_line_is_asked_for_and_its_answer_kept() throws IOException {
        Path file = new Batch(100).writeRefunds(home.resolve("refunds.csv"));

        String response = refunds("submit", file);

        assertThat(response)
                .containsPattern("accepted +- +98")
                .containsPattern("refused +exceeds_refundable +2")
                .endsWith("exit 1");
        assertThat(intake.taken()).isEqualTo(98);
        assertThat(results("refunds.csv"))
                .hasSize(101)
                .contains("{\"line\":2,\"key\":\"batch-1\",\"answer\":\"accepted\"}")
                .anyMatch(line -> line.startsWith(
                        "{\"line\":51,\"key\":\"batch-50\",\"answer\":\"refused\",\"code\":\"exceeds_refundable\""));
    }

    @Test
    void the_same_file_again_asks_only_for_what_was_refused_and_with_again_for_everything() throws IOException {
        Path file = new Batch(100).writeRefunds(home.resolve("refunds.csv"));
        refunds("submit", file);
        intake.asked().clear();

        assertThat(refunds("submit", file))
                .contains("98 of them were answered in an earlier run")
                .endsWith("exit 1");
        assertThat(intake.asked()).containsExactlyInAnyOrder("batch-50", "batch-100");

        assertThat(refunds("submit", file, "--again")).containsPattern("replayed +- +98");
        assertThat(intake.taken()).isEqualTo(98);
        assertThat(home.resolve("refunds.csv.results.ndjson.1")).exists();
    }

    @Test
    void outcome_tells_how_each_line_ended_and_sends_nothing() throws IOException {
        refunds("submit", file("r-4,pay-1,9,EUR,"));
        Path file = file("r-1,pay-1,5,EUR,", "r-2,pay-1,5,EUR,", "r-3,pay-1,5000,EUR,", "r-4,pay-1,5,EUR,");
        refunds("submit", file);
        intake.ends("r-1", Map.of("state", "succeeded", "moved_minor", 5, "provider_refund_id", "re_1"));
        intake.ends("r-2", Map.of("state", "failed", "failure_code", "card_closed"));
        intake.ends("r-4", Map.of("state", "succeeded"));
        intake.asked().clear();

        assertThat(refunds("submit", "--outcome", file).replaceAll(" +", " "))
                .containsSubsequence(
                        "2 r-1 succeeded 5 re_1 -",
                        "3 r-2 failed - - card_closed",
                        "4 r-3 not_accepted - - exceeds_refundable",
                        "5 r-4 conflict",
                        "succeeded: 1",
                        "exit 1");
        assertThat(refunds("submit", "--outcome", "--json", file("r-1,pay-1,5,EUR,")))
                .startsWith("{\"line\":2,\"key\":\"r-1\",\"outcome\":\"succeeded\",\"refund\":{")
                .endsWith("}}\nexit 0");
        assertThat(intake.asked()).isEmpty();
    }

    @Test
    void outcome_without_an_answer_is_not_mistaken_for_not_accepted() throws IOException {
        intake.close();

        assertThat(refunds("submit", "--outcome", "--give-up-after=0", file("r-1,pay-1,5,EUR,")))
                .doesNotContain("not_accepted")
                .endsWith("exit 3");
    }

    @Test
    void payments_are_registered_from_csv_and_refunds_asked_for_from_json() throws IOException {
        assertThat(refunds("submit", new Batch(100).writePayments(home.resolve("payments.csv"))))
                .containsPattern("accepted +- +10")
                .endsWith("exit 0");
        Path json = Files.writeString(home.resolve("refunds.ndjson"), """
                {"operation_key": "r-1", "payment_id": "batch-pay-1", "amount_minor": 5, "currency": "TWD", "metadata": {"order": "7"}}

                {"operation_key": "r-2", "payment_id": "batch-pay-1", "amount_minor": 5, "currency": "TWD"}
                """);

        assertThat(refunds("submit", json)).containsPattern("accepted +- +2").endsWith("exit 0");
    }

    @Test
    void an_answer_that_was_lost_is_asked_for_again_with_the_same_key_and_a_new_signature() throws IOException {
        intake.failsWith(
                FakeIntake.cutAfterItWasTaken(),
                FakeIntake.says(503, "database_unavailable", 1),
                FakeIntake.says(429, "rate_limited", 1),
                FakeIntake.says(502, ""),
                FakeIntake.says(401, "replayed_request"));

        String response = refunds("submit", "--at-once=1", file("r-1,pay-1,5,EUR,", "r-2,pay-1,5,EUR,"));

        assertThat(intake.asked()).containsExactly("r-1", "r-1", "r-1", "r-1", "r-1", "r-1", "r-2");
        assertThat(response)
                .containsPattern("replayed +- +1")
                .containsPattern("accepted +- +1")
                .endsWith("exit 0");
    }

    @Test
    void an_application_that_stops_answering_ends_the_run_which_can_be_resumed() throws IOException {
        Path file = file("r-1,pay-1,5,EUR,", "r-2,pay-1,5,EUR,", "r-3,pay-1,5,EUR,");
        intake.failsWith(FakeIntake.none(), FakeIntake.says(503, "database_unavailable", 60));

        assertThat(refunds("submit", "--at-once=1", "--give-up-after=1", file))
                .containsPattern("accepted +- +1")
                .contains("2 of 3 lines have no answer: run the same command again")
                .endsWith("exit 3");
        assertThat(refunds("submit", file)).containsPattern("accepted +- +3").endsWith("exit 0");
        assertThat(intake.asked()).containsExactlyInAnyOrder("r-1", "r-2", "r-2", "r-3");
    }

    @Test
    void a_line_that_gets_no_answer_does_not_keep_the_others_from_theirs() throws IOException {
        Path file = new Batch(300).writeRefunds(home.resolve("refunds.csv"));
        // Line 2 gets a response while line 1 waits. Line 3 blocks that sender until the other has given up and moved
        // on.
        CountDownLatch first = new CountDownLatch(1);
        CountDownLatch third = new CountDownLatch(1);
        CountDownLatch fourth = new CountDownLatch(1);
        intake.alwaysFails("batch-1", (exchange, answer) -> {
            exchange.getResponseHeaders().set("Retry-After", "60");
            FakeIntake.holds(first, third)
                    .strike(exchange, () -> new FakeIntake.Reply(500, Map.of("code", "internal_error")));
        });
        intake.alwaysFails("batch-2", FakeIntake.holds(new CountDownLatch(1), first));
        intake.alwaysFails("batch-3", FakeIntake.holds(third, fourth));
        intake.alwaysFails("batch-4", FakeIntake.holds(fourth, fourth));

        assertThat(refunds("submit", "--at-once=2", "--give-up-after=1", file))
                .containsPattern("accepted +- +293")
                .contains("1 of 300 lines have no answer")
                .endsWith("exit 3");
    }

    @Test
    @Tag("long")
    @Tag("files")
    void killed_in_the_middle_it_goes_on_with_the_same_keys() throws Exception {
        Path file = new Batch(500).writeRefunds(home.resolve("refunds.csv"));
        CountDownLatch held = new CountDownLatch(1);
        CountDownLatch letGo = new CountDownLatch(1);
        intake.failsWith(Stream.generate(FakeIntake::none).limit(200).toArray(FakeIntake.Fault[]::new));
        intake.failsWith(FakeIntake.holds(held, letGo));

        Process process = Commands.start(intake.variables(), home.resolve("said"), "submit", file, "--at-once=4");
        assertThat(held.await(1, TimeUnit.MINUTES)).isTrue();
        process.destroyForcibly().waitFor();
        letGo.countDown();
        int before = results("refunds.csv").size();

        assertThat(before).isBetween(190, 500);
        assertThat(refunds("submit", file))
                .containsPattern("refused +exceeds_refundable +10")
                .endsWith("exit 1");
        assertThat(intake.taken()).isEqualTo(490);
        assertThat(refunds("submit", file, "--again")).containsPattern("replayed +- +490");
        assertThat(intake.taken()).isEqualTo(490);
    }

    @Test
    @Tag("long")
    @Tag("files")
    void on_a_signal_it_finishes_requests_in_flight_and_starts_no_more() throws Exception {
        Path file = file("r-1,pay-1,5,EUR,", "r-2,pay-1,5,EUR,", "r-3,pay-1,5,EUR,");
        CountDownLatch held = new CountDownLatch(1);
        CountDownLatch letGo = new CountDownLatch(1);
        intake.failsWith(FakeIntake.none(), FakeIntake.holds(held, letGo));

        Process process = Commands.start(intake.variables(), home.resolve("said"), "submit", file, "--at-once=1");
        assertThat(held.await(1, TimeUnit.MINUTES)).isTrue();
        assertThat(refunds("submit", file))
                .contains("another process is sending the same file")
                .endsWith("exit 2");
        process.destroy();
        assertThat(process.waitFor(500, TimeUnit.MILLISECONDS)).isFalse();
        letGo.countDown();

        assertThat(process.waitFor()).isEqualTo(128 + 15);
        assertThat(home.resolve("said"))
                .content()
                .containsPattern("accepted +- +2")
                .contains("1 of 3 lines have no answer");
        assertThat(intake.asked()).containsExactly("r-1", "r-2");
    }

    @Test
    void nothing_is_sent_when_any_line_is_wrong() throws IOException {
        Path file = file("r-1,pay-1,5,EUR,", "r-2,pay-1,15.00,EUR,", "r-1,pay-1,6,EUR,", "r 3,pay-1,5,EUR,");

        String response = refunds("submit", file);

        assertThat(response)
                .contains(
                        "line 3: amount_minor must be a whole number of minor units",
                        "line 4: its key r-1 stands on line 2 already, for something else",
                        "line 5: operation_key must be 1 to 128 characters",
                        "nothing was sent, because 3 of 4 lines are wrong")
                .endsWith("exit 2");
        assertThat(intake.asked()).isEmpty();
    }

    @Test
    void file_that_is_changed_while_it_is_sent_ends_the_run_before_anything_unchecked_is_asked_for()
            throws IOException {
        Path file = new Batch(2000).writeRefunds(home.resolve("refunds.csv"));
        intake.failsWith((exchange, answer) -> {
            Files.writeString(file, Files.readString(file).replace(",100,", ",900,"));
            FakeIntake.none().strike(exchange, answer);
        });

        assertThat(refunds("submit", "--at-once=1", file))
                .contains("the file was changed while it was being sent", "1999 of 2000 lines have no answer")
                .endsWith("exit 2");
        assertThat(intake.asked()).containsExactly("batch-1");
    }

    @Test
    void excessive_retry_after_ends_the_run_cleanly() throws IOException {
        intake.failsWith((exchange, answer) -> {
            exchange.getResponseHeaders().set("Retry-After", "Fri, 31 Dec 9999 23:59:59 GMT");
            FakeIntake.says(503, "database_unavailable").strike(exchange, answer);
        });

        assertThat(refunds("submit", "--at-once=1", file("r-1,pay-1,5,EUR,")))
                .contains("1 of 1 lines have no answer")
                .endsWith("exit 3");
    }

    @Test
    void what_a_file_holds_does_not_steer_the_terminal() throws IOException {
        Path file = Files.writeString(home.resolve("refunds.csv"), "key\u001b[31m,payment_id\nr-1,pay-1\n");

        assertThat(refunds("submit", file))
                .contains("unknown columns: key?[31m")
                .endsWith("exit 2");
    }

    @Test
    void check_sends_nothing_and_needs_no_application() throws IOException {
        assertThat(refunds("submit", "--check", file("r-1,pay-1,5,EUR,")))
                .contains("1 lines, each well formed; nothing was sent")
                .endsWith("exit 0");
        assertThat(intake.asked()).isEmpty();
    }

    @Test
    void wrong_secret_ends_the_run_at_once_and_says_what_to_set() throws IOException {
        Path access = LoginFile.of(home.resolve(".cache/stack"));
        Files.writeString(access, "client." + FakeIntake.CLIENT + "=another secret, longer than 32 bytes too");

        String response = refunds("submit", "--at-once=1", file("r-1,pay-1,5,EUR,", "r-2,pay-1,5,EUR,"));

        assertThat(response)
                .contains("signature_invalid", "REFUNDS_SECRET", "2 of 2 lines have no answer")
                .endsWith("exit 1");
    }

    private Path file(String... lines) throws IOException {
        return Files.writeString(home.resolve("refunds.csv"), HEAD + String.join("\n", lines));
    }

    private List<String> results(String file) throws IOException {
        return Files.readAllLines(home.resolve(file + ".results.ndjson"));
    }
}

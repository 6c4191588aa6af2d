package dev.refundfence.app.reviews;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.reviews.Caller.Response;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.UUID;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Lines of a settlement file as evidence. */
@Tag("service")
class SettlementTest {

    private static final String PATH = "/operator/v1/settlements/ledger";

    private static ReviewApiFixture fixture;

    @BeforeAll
    static void open() {
        fixture = ReviewApiFixture.shared();
    }

    @Test
    void line_about_our_refund_is_kept_as_a_hint_and_reopens_its_review() {
        String key = fixture.inReview(900, "TWD");

        Response taken = bring(hash(), line(1, fixture.providerKey(key), 900, "succeeded"));

        assertThat(taken.body().toString()).isEqualTo("{\"stored\":1,\"seen_before\":0,\"unmatched\":0}");
        assertThat(evidence(key)).contains("\"kind\":\"settlement\"", "\"outcome\":\"succeeded\"");
        assertThat(evidence(key)).contains("\"verified\":false", "\"unread\":true");
        assertThat(fixture.state(key)).isEqualTo("ready");
    }

    @Test
    void same_line_of_the_same_file_again_does_nothing_and_the_same_line_of_another_file_is_another() {
        String key = fixture.inReview(900, "TWD");
        String file = hash();
        String line = line(1, fixture.providerKey(key), 900, "succeeded");
        bring(file, line);

        assertThat(bring(file, line).body().toString()).contains("\"stored\":0", "\"seen_before\":1");
        assertThat(bring(hash(), line).body().toString()).contains("\"stored\":1");
    }

    @Test
    void line_with_another_amount_is_a_mismatch_and_never_a_success() {
        String key = fixture.inReview(900, "TWD");

        bring(hash(), line(1, fixture.providerKey(key), 800, "succeeded"));

        assertThat(evidence(key)).contains("\"outcome\":\"mismatch\"").doesNotContain("\"outcome\":\"succeeded\"");
    }

    @Test
    void unmatched_line_is_an_orphan() {
        assertThat(bring(hash(), line(1, "nobodys-key", 900, "returned")).body().toString())
                .contains("\"unmatched\":1");
        assertThat(fixture.as("vera")
                        .get("/operator/v1/orphans?limit=500")
                        .body()
                        .toString())
                .contains("\"kind\":\"settlement\"", "nobodys-key");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            value = {
                "\"line\":0|\"amount_minor\":1|\"currency\":\"TWD\"|\"status\":\"failed\"",
                "\"line\":1|\"amount_minor\":0|\"currency\":\"TWD\"|\"status\":\"failed\"",
                "\"line\":1|\"amount_minor\":1.5|\"currency\":\"TWD\"|\"status\":\"failed\"",
                "\"line\":1|\"amount_minor\":\"1\"|\"currency\":\"TWD\"|\"status\":\"failed\"",
                "\"line\":1|\"amount_minor\":1|\"currency\":\"twd\"|\"status\":\"failed\"",
                "\"line\":1|\"amount_minor\":1|\"currency\":\"TWD\"|\"status\":\"done\"",
                "\"line\":1|\"amount_minor\":1|\"currency\":\"TWD\"|\"status\":null",
            })
    void one_bad_line_refuses_all_and_nothing_is_stored(String line, String amount, String currency, String status) {
        String good = line(7, "never-stored-" + UUID.randomUUID(), 900, "failed");
        String bad = "{\"provider_refund_id\":\"re_1\"," + String.join(",", line, amount, currency, status) + "}";

        assertThat(bring(hash(), good + "," + bad).brief()).isEqualTo("400 body_invalid");
        assertThat(fixture.as("vera")
                        .get("/operator/v1/orphans?limit=500")
                        .body()
                        .toString())
                .doesNotContain("never-stored-");
    }

    @Test
    void file_must_be_named_by_its_hash_and_the_provider_must_be_known_and_a_viewer_brings_nothing() {
        String line = line(1, "k", 900, "failed");

        assertThat(bring("not a hash", line).brief()).isEqualTo("400 body_invalid");
        assertThat(bring(hash(), "").brief()).isEqualTo("400 body_invalid");
        assertThat(fixture.as("ann")
                        .post("/operator/v1/settlements/nobody", body(hash(), line))
                        .brief())
                .isEqualTo("404 not_found");
        assertThat(fixture.as("vera").post(PATH, body(hash(), line)).brief()).isEqualTo("403 role_missing");
    }

    @Test
    void command_reads_a_spreadsheets_file_and_prints_json_in_any_locale(@TempDir Path home) throws IOException {
        Path file = Files.writeString(
                home.resolve("s.csv"),
                "\uFEFFPROVIDER_REFUND_ID,Amount_Minor,currency,status\r\nre_excel,5,EUR,failed\r\n,,,\r\n");
        Locale before = Locale.getDefault(Locale.Category.FORMAT);
        Locale.setDefault(Locale.Category.FORMAT, Locale.forLanguageTag("ar-EG"));
        try {
            assertThat(fixture.command(home, "ann", "reconcile", "ledger", file, "--json"))
                    .isEqualTo("{\"stored\":0,\"seen_before\":0,\"unmatched\":1}\nexit 0");
        } finally {
            Locale.setDefault(Locale.Category.FORMAT, before);
        }
    }

    @Test
    void command_names_every_wrong_line_before_it_stores_the_first(@TempDir Path home) throws IOException {
        Path file = Files.writeString(
                home.resolve("s.csv"),
                "provider_refund_id,amount_minor,currency,status\n" + "re_unstored,5,EUR,failed\n".repeat(228)
                        + "a,5,eur,failed\na,-5,EUR,failed\na b,5,EUR,failed\na,5,EUR,failed,x\n\"a");

        assertThat(fixture.command(home, "ann", "reconcile", "ledger", file))
                .contains("line 230: currency", "line 231: amount_minor", "line 232: provider_refund_id")
                .contains("line 233: it has 5 columns", "line 234: ", "exit 2");
        assertThat(fixture.command(home, "ann", "orphans")).doesNotContain("re_unstored");
    }

    private static Response bring(String hash, String lines) {
        return fixture.as("ann").post(PATH, body(hash, lines));
    }

    private static String body(String hash, String lines) {
        return "{\"file_sha256\":\"" + hash + "\",\"lines\":[" + lines + "]}";
    }

    private static String line(int number, String key, long minor, String status) {
        return """
                {"line":%d,"provider_key":"%s","provider_refund_id":"re_%s","amount_minor":%d,"currency":"TWD","status":"%s"}""".formatted(number, key, key, minor, status);
    }

    private static String hash() {
        return (UUID.randomUUID().toString() + UUID.randomUUID()).replace("-", "");
    }

    private static String evidence(String key) {
        return fixture.as("vera")
                .get("/operator/v1/refunds/desk-shop/" + key)
                .body()
                .path("evidence")
                .toString();
    }
}

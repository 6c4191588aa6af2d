package dev.refundfence.app.operator.api;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.read.ListAppender;
import dev.refundfence.services.SchemaAccess;
import dev.refundfence.sql.TransactionRunner;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Base64;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** Uploading a settlement file: who may, what is rejected, and which lines become evidence. */
@Tag("service")
@Tag("slow")
class SettlementTest {

    private static final String PATH = "/operator/v1/settlements/ledger";
    private static final String HEADER = "provider_key,provider_refund_id,amount_minor,currency,status\n";

    private final ReviewApiFixture fixture = ReviewApiFixture.shared();

    @TempDir
    Path home;

    @Test
    void refund_in_review_is_rechecked_when_settlement_file_lists_it() {
        String key = fixture.inReview(900, "TWD");

        upload(line(fixture.providerKey(key), 900, "succeeded"));

        assertThat(evidence(key)).contains("\"kind\":\"settlement\"", "\"outcome\":\"succeeded\"");
        assertThat(evidence(key)).contains("\"is_proof\":false", "\"unread\":true");
        assertThat(fixture.state(key)).isEqualTo("ready");
    }

    @Test
    void uploading_same_settlement_line_twice_stores_it_once() {
        String key = fixture.inReview(900, "TWD");
        String line = line(fixture.providerKey(key), 900, "succeeded");
        long first = upload(line);
        String evidence = evidence(key);

        assertThat(upload(line)).isEqualTo(first);
        assertThat(upload(line + "\n")).isNotEqualTo(first);
        assertThat(evidence(key)).isEqualTo(evidence);
    }

    @Test
    void upload_fails_with_a_helpful_error_if_a_database_privilege_is_missing() throws Exception {
        Path file = file(HEADER + line("rejected-key", 900, "succeeded"));
        SchemaAccess access = fixture.access;
        JdbcClient owner = JdbcClient.create(
                new DriverManagerDataSource(access.url(), access.migrationUser(), access.migrationPassword()));
        Logger runner = (Logger) LoggerFactory.getLogger(TransactionRunner.class);
        ListAppender<ILoggingEvent> log = new ListAppender<>();
        log.start();
        runner.addAppender(log);
        owner.sql("REVOKE INSERT ON settlement_files FROM " + access.user()).update();
        try {
            assertThat(reconcile(file))
                    .contains("database_error", "An administrator must fix the cause", "exit 1")
                    .doesNotContain("unknown whether", "denied");
        } finally {
            runner.detachAppender(log);
            owner.sql("GRANT INSERT ON settlement_files TO " + access.user()).update();
        }

        assertThat(log.list)
                .filteredOn(event -> event.getLevel() == Level.ERROR)
                .singleElement()
                .extracting(event -> ThrowableProxyUtil.asString(event.getThrowableProxy()))
                .asString()
                .contains("INSERT command denied");
        assertThat(reconcile(file)).contains("re_rejected-key");
    }

    @Test
    void one_operator_cannot_run_two_uploads_concurrently() throws SQLException {
        String first = HEADER + lines("ann-first-", 1);
        String second = HEADER + lines("ann-second-", 1);
        String colleagues = HEADER + lines("bob-", 1);
        SchemaAccess access = fixture.access;
        try (var holder =
                        DriverManager.getConnection(access.url(), access.migrationUser(), access.migrationPassword());
                var sql = holder.createStatement()) {
            sql.execute("LOCK TABLES settlement_lines READ");

            assertThat(fixture.as("ann").upload(PATH, "text/csv", first).status())
                    .isEqualTo(202);
            assertThat(fixture.as("ann").upload(PATH, "text/csv", second).brief())
                    .isEqualTo("429 too_many_concurrent_requests");
            assertThat(fixture.as("Bob").upload(PATH, "text/csv", colleagues).status())
                    .isEqualTo(202);
        }
        fixture.as("ann").upload("ledger", first);
        fixture.as("Bob").upload("ledger", colleagues);
        fixture.as("ann").upload("ledger", second);
    }

    @Test
    void settlement_line_with_different_amount_is_reported_as_mismatch() {
        String key = fixture.inReview(900, "TWD");

        upload(line(fixture.providerKey(key), 800, "succeeded"));

        assertThat(evidence(key)).contains("\"outcome\":\"mismatch\"").doesNotContain("\"outcome\":\"succeeded\"");
    }

    @Test
    void unmatched_settlement_line_stays_listed_until_operator_explains_it() throws IOException {
        Path file = file(HEADER + line("nobodys-key", 900, "returned"));
        assertThat(reconcile(file))
                .contains("[not_in_books]: 1, of which 1 open", "re_nobodys-key", "9.00 TWD", "exit 1");
        assertThat(fixture.as("vera")
                        .get("/operator/v1/orphans?limit=500")
                        .raw()
                        .body())
                .contains("\"kind\":\"settlement\"", "nobodys-key");

        assertThat(reconcile(file, "--explain", "re_typo", "--reason", "x"))
                .contains("no difference for re_typo", "exit 1");
        assertThat(reconcile(file, "--explain", "re_nobodys-key", "--reason", " "))
                .contains("reason must explain");
        assertThat(reconcile(file, "--explain", "re_nobodys-key", "--reason", "the old system's"))
                .contains("explained by ann", "the old system's", "No open differences.", "exit 0");
        assertThat(fixture.as("vera")
                        .get("/operator/v1/orphans?limit=500")
                        .raw()
                        .body())
                .doesNotContain("nobodys-key");
    }

    @Test
    void invalid_or_unauthorized_upload_is_rejected() {
        String file = HEADER + line("k", 900, "failed");

        assertThat(fixture.as("ann")
                        .upload("/operator/v1/settlements/nobody", "text/csv", file)
                        .brief())
                .isEqualTo("404 not_found");
        assertThat(fixture.as("vera").upload(PATH, "text/csv", file).brief()).isEqualTo("403 role_missing");
        assertThat(fixture.as("ann").upload(PATH, "text/plain", file).brief()).isEqualTo("415 media_type_unsupported");
        assertThat(fixture.as("ann").upload(PATH, "text/csv", "").brief()).isEqualTo("422 file_invalid");
        assertThat(fixture.as("ann").upload(PATH, "text/csv", HEADER).status())
                .as("a day without refunds")
                .isIn(200, 202);
    }

    @Test
    void csv_file_from_excel_can_be_uploaded_in_any_locale() throws IOException {
        Path file =
                file("\uFEFFPROVIDER_REFUND_ID,Amount_Minor,currency,status\r\nre_excel,5,EUR,succeeded\r\n,,,\r\n");
        Locale before = Locale.getDefault(Locale.Category.FORMAT);
        Locale.setDefault(Locale.Category.FORMAT, Locale.forLanguageTag("ar-EG"));
        try {
            assertThat(reconcile(file, "--json"))
                    .contains("{\"currency\":\"EUR\",\"refunded_in_file\":{\"count\":1,\"minor\":5}")
                    .endsWith("}\nexit 1");
        } finally {
            Locale.setDefault(Locale.Category.FORMAT, before);
        }
    }

    @Test
    void failed_upload_reports_the_invalid_lines_and_stores_nothing() throws IOException {
        Path file = file(HEADER + lines("unstored", 228)
                + ",a,5,EU,failed\n,a,-5,EUR,failed\n,a b,5,EUR,failed\n,a,5,EUR,failed,x\n\"a");

        assertThat(reconcile(file))
                .contains(
                        "nothing was stored",
                        "line 230: currency",
                        "line 231: amount_minor",
                        "line 232: provider_refund_id")
                .contains("line 233: the line has 6 columns", "line 234: ", "exit 2");
        assertThat(stored("unstored")).isZero();
    }

    @Test
    void file_with_only_unknown_refunds_is_rejected_unless_forced() throws IOException {
        Path file = file(HEADER + lines("foreign", 20));

        assertThat(reconcile(file)).contains("from another account", "add --force", "exit 2");
        assertThat(stored("foreign")).isZero();
        assertThat(reconcile(file, "--force"))
                .contains("[not_in_books]: 20,", "forced    although the file seems", "exit 1");
        assertThat(reconcile(file)).contains("[not_in_books]: 20,");
    }

    @Test
    void upload_with_wrong_command_line_options_stores_nothing() throws IOException {
        Path file = file(HEADER + lines("counted", 3));

        assertThat(reconcile(file, "--since", "monday")).contains("--since must be", "exit 2");
        assertThat(reconcile(file, "--explain", "re_counted0", "--reason", " ")).contains("--reason must", "exit 2");
        assertThat(reconcile(file, "--refunds", "6")).contains("the file has 3 refunds, but you expected 6", "exit 2");
        assertThat(stored("counted")).isZero();
        assertThat(reconcile(file, "--refunds", "3")).contains("does not show whether the file is complete", "exit 1");
        assertThat(reconcile(file, "--refunds", "6")).contains("you expected 6");
    }

    @Test
    void rejects_entire_file_if_last_line_is_not_utf8() throws IOException {
        String text = HEADER + lines("big5-", 2_000) + ",re_退款,900,TWD,succeeded\n";
        Path file = Files.write(home.resolve("big5.csv"), text.getBytes(Charset.forName("Big5")));

        assertThat(reconcile(file)).contains("not valid UTF-8", "CSV UTF-8", "exit 2");
        assertThat(stored("big5-")).isZero();
    }

    @Test
    void interrupted_upload_stores_nothing() throws IOException {
        String half = HEADER + lines("killed", 3);
        String login =
                Base64.getEncoder().encodeToString(("ann:" + ReviewApiFixture.SECRET).getBytes(StandardCharsets.UTF_8));
        try (Socket socket = new Socket("127.0.0.1", fixture.port())) {
            socket.getOutputStream()
                    .write(("POST " + PATH + " HTTP/1.1\r\nHost: x\r\nConnection: close\r\nAuthorization: Basic "
                                    + login + "\r\nContent-Type: text/csv\r\nContent-Length: " + 2 * half.length()
                                    + "\r\n\r\n" + half)
                            .getBytes(StandardCharsets.UTF_8));
            socket.shutdownOutput();

            assertThat(new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                    .startsWith("HTTP/1.1 400");
        }
        assertThat(stored("killed")).isZero();
    }

    private long upload(String lines) {
        return fixture.as("ann").upload("ledger", HEADER + lines);
    }

    private String reconcile(Path file, String... options) throws IOException {
        Object[] arguments = Stream.concat(Stream.of("settlement", "ledger", file), Stream.of(options))
                .toArray();
        return fixture.command(home, "ann", arguments);
    }

    private Path file(String text) throws IOException {
        return Files.writeString(home.resolve("settlement.csv"), text);
    }

    private long stored(String prefix) {
        return fixture.sql
                .sql("SELECT COUNT(*) FROM settlement_lines WHERE provider_refund_id LIKE ?")
                .param("re_" + prefix + "%")
                .query(Long.class)
                .single();
    }

    private static String lines(String prefix, int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> line(prefix + i, 5, "succeeded"))
                .collect(Collectors.joining());
    }

    private static String line(String key, long minor, String status) {
        return key + ",re_" + key + "," + minor + ",TWD," + status + "\n";
    }

    private String evidence(String key) {
        return fixture.as("vera")
                .get("/operator/v1/refunds/desk-shop/" + key)
                .body()
                .path("evidence")
                .toString();
    }
}

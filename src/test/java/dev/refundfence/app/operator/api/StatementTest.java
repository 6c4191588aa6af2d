package dev.refundfence.app.operator.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import dev.refundfence.app.settlement.SampleFormat;
import dev.refundfence.app.settlement.SeededBooks;
import dev.refundfence.app.settlement.SeededDay;
import dev.refundfence.app.settlement.Settlements;
import dev.refundfence.core.Money;
import dev.refundfence.core.Sha256;
import dev.refundfence.engine.report.AuditLog;
import dev.refundfence.engine.settlement.SettlementFile;
import dev.refundfence.engine.settlement.SettlementFiles;
import dev.refundfence.provider.SettlementLine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import tools.jackson.databind.JsonNode;

/** What a statement says. The hand-written tests share the provider {@code cards}, and each reads only its own refunds. */
@Tag("service")
@Tag("slow")
class StatementTest {

    private static final String ACCOUNT = "acct_2/test";
    private static final String PATH = "/operator/v1/settlements/";
    private static final String HEADER =
            "balance_transaction_id,created_utc,reporting_category,source_id,gross,currency\n";
    private static final Money TEN_EUROS = new Money(1_000, "EUR");
    private static final Instant NOW = Instant.now().truncatedTo(ChronoUnit.SECONDS);

    private final ReviewApiFixture fixture = ReviewApiFixture.shared();
    private final DeskShopOperator ann = fixture.as("ann");
    private final SettlementFiles files = fixture.engine.settlementFiles;

    @ParameterizedTest
    @CsvSource({"STRIPE,acct_1/test", "ADYEN,ShopEU", "PAYPAL,SHOPPAYPAL123"})
    void reconciliation_reports_each_type_of_discrepancy(SampleFormat format, String account, @TempDir Path folder)
            throws IOException, SQLException {
        SeededDay day = new SeededDay(format, format.word(), account);
        Path file = folder.resolve("report.csv");
        day.write(fixture.access, file, 1_200, 24);

        day.check(statement(ann.upload(format.word(), Files.readString(file)), ""));

        // Nine of the twelve kinds of fault have a line in the file that must be looked up.
        assertThat(count("provider_observations WHERE provider = '" + format.word() + "'"))
                .isEqualTo(18);
    }

    @Test
    void failed_refund_needs_no_action_if_the_provider_returned_the_money() throws SQLException {
        book("early", "failed", TEN_EUROS, 3);
        fixture.sql.sql("""
                INSERT INTO outflows (provider, provider_account, kind, reference, caller, payment_id, job_id, source, state, proven)
                SELECT provider, provider_account, 'refund', 're_early', caller, payment_id, id, 'lookup', 'reversed', 'failed'
                FROM refund_jobs WHERE provider = 'cards' AND operation_key = 'early'""").update();

        long file = upload(refund("txn_early", "early", 3) + back("txn_early_back", "early", "10.00"));

        assertThat(differences(file, "early")).containsExactly("came_back");
        assertThat(statement(file, "").required("differences").findValuesAsString("operation_key"))
                .contains("early");
    }

    @Test
    void overlapping_settlement_files_do_not_make_a_refund_look_paid_twice() throws SQLException {
        book("lap", "succeeded", TEN_EUROS, 3);
        long balance = upload(refund("txn_lap", "lap", 3));
        long payout = upload(charge(4) + refund("txn_lap", "lap", 3));
        assertThat(differences(balance, "lap")).isEmpty();
        assertThat(differences(payout, "lap")).isEmpty();

        assertThat(differences(upload(refund("txn_again", "lap", 2)), "lap")).containsExactly("twice open");
    }

    @Test
    void refund_absent_from_settlement_files_is_eventually_reported_missing() throws SQLException {
        book("slow-old", "succeeded", TEN_EUROS, 8);
        book("slow-young", "succeeded", TEN_EUROS, 6);
        book("slow-later", "succeeded", TEN_EUROS, 4);
        long first = upload(charge(9) + charge(5));
        assertThat(differences(first, "slow")).containsExactly("missing open", "not_yet");

        assertThat(differences(upload(charge(1)), "slow")).containsExactly("missing open", "not_yet", "not_yet");

        upload(refund("txn_slow", "slow-old", 8));
        assertThat(differences(first, "slow")).containsExactly("not_yet");
    }

    @Test
    void since_parameter_hides_discrepancies_before_that_date() throws SQLException {
        book("since-booked", "succeeded", TEN_EUROS, 14);
        book("since-agreeing", "succeeded", TEN_EUROS, 15);
        long file = upload(refund("txn_s", "since-unknown", 15) + refund("txn_t", "since-agreeing", 15) + charge(10));
        assertThat(differences(file, "since")).containsExactly("not_in_books open", "missing open");

        JsonNode later = statement(file, "?since=" + LocalDate.ofInstant(ago(12), ZoneOffset.UTC));

        assertThat(later.path("differences").toString()).doesNotContain("re_since");
        assertThat(later.path("refunds_before_since").asLong()).isEqualTo(2);
        assertThat(ann.get(PATH + file + "/statement?since=yesterday").brief()).isEqualTo("400 parameter_invalid");
    }

    @Test
    void amounts_are_not_compared_if_refund_settled_in_different_currency() throws SQLException {
        book("yen", "succeeded", new Money(1_600, "JPY"), 2);

        upload(charge(3) + refund("txn_yen", "yen", 2));
        long file = upload(refund("txn_yen", "yen", 2));

        assertThat(differences(file, "yen")).isEmpty();
        assertThat(statement(file, "").path("amounts_not_compared").asLong()).isOne();
    }

    @Test
    void dashboard_refund_that_came_back_after_the_file_was_written_is_in_our_records() throws SQLException {
        book("bounced", "failed", TEN_EUROS, 3);
        fixture.sql.sql("""
                INSERT INTO outflows (provider, provider_account, kind, reference, caller, payment_id, source, state, proven,
                    amount_minor, currency, counted_at, reversed_at)
                SELECT provider, provider_account, 'refund', 're_by_hand', caller, payment_id, 'lookup', 'reversed', 'failed',
                    1000, 'EUR', created_at, UTC_TIMESTAMP(6)
                FROM refund_jobs WHERE provider = 'cards' AND operation_key = 'bounced'""").update();

        long file = upload(refund("txn_by_hand", "by_hand", 3));

        assertThat(differences(file, "by_hand")).isEmpty();
    }

    @Test
    void unknown_refund_is_no_longer_flagged_once_the_provider_reverses_it() {
        long paid = upload(refund("txn_out", "undone", 2));
        assertThat(differences(paid, "undone")).containsExactly("not_in_books open");

        upload("txn_back," + time(1) + ",refund_failure,re_undone,10.00,eur\n");

        assertThat(differences(paid, "undone")).containsExactly("came_back");
    }

    @Test
    void duplicate_lines_that_are_far_apart_count_as_one_discrepancy() throws SQLException {
        book("far", "succeeded", TEN_EUROS, 2);
        String between = IntStream.range(0, SettlementFiles.CHUNK_SIZE / 2)
                .mapToObj(i -> refund("txn_out" + i, "gap" + i, 2) + "txn_in" + i + ",,refund_failure,re_gap" + i
                        + ",10.00,eur\n")
                .collect(Collectors.joining());

        long file = upload(refund("txn_far1", "far", 2) + between + refund("txn_far2", "far", 2));

        assertThat(differences(file, "far")).containsExactly("twice open");
    }

    @Test
    void resolved_discrepancy_is_reopened_if_its_amount_changes() throws SQLException {
        book("told", "succeeded", new Money(1_001, "EUR"), 2);
        long file = upload(refund("txn_told", "told", 2));
        String path = PATH + file + "/explanations";
        String body = explanation(file, "told");

        assertThat(ann.post(path, body.replace("digest\":\"", "digest\":\"0")).brief())
                .isEqualTo("409 difference_changed");
        assertThat(fixture.as("vera").post(path, body).brief()).isEqualTo("403 role_missing");
        assertThat(ann.post(path, body).brief()).isEqualTo("200 explained");
        assertThat(ann.post(path, body).brief()).isEqualTo("200 explained");
        assertThat(differences(file, "told")).containsExactly("other_amount");
        assertThat(fixture.engine.auditLog.page(
                        new AuditLog.Filter("ann", "explain_difference", null, null, null), null, 100))
                .extracting(AuditLog.Entry::detail)
                .containsOnlyOnce("cards, re_told, other_amount");

        upload(refund("txn_told", "told", 2).replace("-10.00", "-1000.00"));
        assertThat(differences(file, "told")).containsExactly("other_amount open");
        upload(refund("txn_told_again", "told", 1));
        assertThat(differences(file, "told")).containsExactly("twice open");
    }

    @ParameterizedTest
    @CsvSource({"failed,not_in_books open", "returned,came_back open"})
    void uploading_a_false_settlement_file_cannot_hide_that_a_refund_was_paid(String status, String difference)
            throws SQLException {
        String name = "silenced-" + status;
        book(name, "failed", TEN_EUROS, 2);
        String plain =
                "provider_key,provider_refund_id,amount_minor,currency,status\n" + name + ",re_" + name + ",1000,EUR,";
        ann.upload("cards", plain + status);

        long real = upload(refund("txn_" + name, name, 2));

        assertThat(differences(real, name)).containsExactly(difference);
        assertThat(count(
                        "provider_observations WHERE outcome = 'succeeded' AND provider_refund_id = 're_" + name + "'"))
                .isOne();
    }

    @Test
    void reports_a_discrepancy_if_a_refund_is_reversed_for_the_wrong_amount() throws SQLException {
        book("short", "returned", TEN_EUROS, 3);
        book("double", "returned", TEN_EUROS, 3);

        long file = upload(refund("txn_short", "short", 3)
                + back("txn_short1", "short", "1.00")
                + refund("txn_double", "double", 3)
                + back("txn_double1", "double", "10.00")
                + back("txn_double2", "double", "10.00")
                + refund("txn_stranger", "stranger", 3)
                + back("txn_stranger1", "stranger", "1.00"));

        assertThat(differences(file, "short")).containsExactly("other_amount open");
        assertThat(differences(file, "double")).containsExactly("twice open");
        assertThat(differences(file, "stranger")).containsExactly("other_amount open");
    }

    @Test
    void reports_a_discrepancy_if_the_money_of_a_failed_refund_never_comes_back() throws SQLException {
        book("ancient", "returned", TEN_EUROS, 90);
        JdbcClient.create(new DriverManagerDataSource(
                        fixture.access.url(), fixture.access.migrationUser(), fixture.access.migrationPassword()))
                .sql(
                        "UPDATE money_movements SET occurred_at = UTC_TIMESTAMP() - INTERVAL 10 DAY WHERE payment_id = 'ancient' AND amount_minor < 0")
                .update();

        assertThat(differences(upload(charge(11) + charge(9)), "ancient")).containsExactly("missing open");
    }

    @Test
    void totals_include_only_refunds_from_the_dates_that_the_settlement_file_covers() throws SQLException {
        Money francs = new Money(700, "CHF");
        book("apart-before", "succeeded", francs, 69);
        book("apart-within", "succeeded", francs, 65);
        book("apart-after", "succeeded", francs, 62);
        upload(charge(70));

        JsonNode statement = statement(upload(charge(66) + charge(64)), "");

        assertThat(statement.at("/totals/0/refunded_in_books/count").asLong()).isOne();
        assertThat(statement.at("/totals/0/carried_over/minor").asLong()).isEqualTo(700);
        assertThat(statement.path("booked_after_last_row").asLong()).isOne();
    }

    @Test
    void interrupted_settlement_upload_is_ignored_until_file_is_uploaded_again() throws SQLException {
        book("half-1", "succeeded", TEN_EUROS, 11);
        book("half-2", "succeeded", TEN_EUROS, 11);
        long other = upload(charge(12) + charge(10));
        String lines = refund("txn_h1", "half-1", 11) + refund("txn_h2", "half-2", 11);
        long stopped = crashAfterFirstLine(HEADER + lines, 2, "re_half-1");

        assertThatIllegalStateException().isThrownBy(() -> files.markStored(stopped));
        assertThat(ann.get(PATH + stopped).body().path("state").asString()).isEqualTo("interrupted");
        assertThat(ann.get(PATH + stopped + "/statement").brief()).isEqualTo("409 file_not_processed");
        assertThat(differences(other, "half")).containsExactly("missing open", "missing open");

        assertThat(upload(lines)).isEqualTo(stopped);
        assertThat(differences(other, "half")).isEmpty();
    }

    @Test
    void settlement_file_stored_before_crash_is_processed_without_reupload() {
        long stored = crashAfterFirstLine("stored", 1, "re_left");
        files.markStored(stored);

        fixture.bean(Settlements.class).resumeInterruptedComparison();

        assertThat(differences(stored, "left")).containsExactly("not_in_books open");
        assertThat(count("provider_observations WHERE provider_refund_id = 're_left'"))
                .isOne();
    }

    private long crashAfterFirstLine(String text, int lines, String firstId) {
        var content = new SettlementFile.Content(
                "cards", ACCOUNT, Sha256.hex(text), "stripe", "", lines, ago(11), ago(11), null, null);
        long id = files.beginUpload(content, "ann").id();
        files.addLines(
                id, 0, List.of(new SettlementLine(2, null, firstId, TEN_EUROS, SettlementLine.Status.SUCCEEDED)));
        fixture.sql
                .sql("UPDATE settlement_files SET progress_at = progress_at - INTERVAL 2 MINUTE WHERE id = " + id)
                .update();
        return id;
    }

    private void book(String name, String state, Money amount, int daysAgo) throws SQLException {
        try (SeededBooks books = new SeededBooks(fixture.access, "cards", ACCOUNT)) {
            books.payment(name, "pi_" + name, amount);
            books.refund(name, "re_" + name, state, amount, ago(daysAgo));
        }
    }

    private long upload(String lines) {
        return ann.upload("cards", HEADER + lines);
    }

    private JsonNode statement(long file, String query) {
        return fixture.as("vera").get(PATH + file + "/statement" + query).body();
    }

    private List<String> differences(long file, String prefix) {
        return statement(file, "")
                .required("differences")
                .valueStream()
                .filter(found -> found.path("provider_refund_id").asString().startsWith("re_" + prefix))
                .map(found ->
                        found.path("name").asString() + (found.path("open").asBoolean() ? " open" : ""))
                .toList();
    }

    private String explanation(long file, String name) {
        String digest = statement(file, "")
                .required("differences")
                .valueStream()
                .filter(found -> found.path("provider_refund_id").asString().equals("re_" + name))
                .findFirst()
                .orElseThrow()
                .path("digest")
                .asString();
        return "{\"provider_refund_id\":\"re_" + name + "\",\"digest\":\"" + digest + "\",\"reason\":\"rounding\"}";
    }

    private static String back(String entry, String name, String gross) {
        return entry + ",,refund_failure,re_" + name + "," + gross + ",eur\n";
    }

    private long count(String from) {
        return fixture.sql.sql("SELECT COUNT(*) FROM " + from).query(Long.class).single();
    }

    private static String refund(String entry, String name, int daysAgo) {
        return entry + "," + time(daysAgo) + ",refund,re_" + name + ",-10.00,eur\n";
    }

    private static String charge(int daysAgo) {
        return "txn_charge" + daysAgo + "," + time(daysAgo) + ",charge,ch_1,50.00,eur\n";
    }

    private static String time(int daysAgo) {
        return ago(daysAgo).toString().replace('T', ' ').replace("Z", "");
    }

    private static Instant ago(int days) {
        return NOW.minus(Duration.ofDays(days));
    }
}

package dev.refundfence.app.settlement;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.refundfence.app.batch.UploadedTable;
import dev.refundfence.app.batch.Workbook;
import dev.refundfence.csv.CsvFile;
import dev.refundfence.services.Folders;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** What is read of each format, and what is rejected before anything is stored. */
class SettlementFileCheckTest {

    private static final String KEY = "abcdefgh23456789";

    private static final Map<SampleFormat, String> FILES = Map.of(
            SampleFormat.PLAIN, """
            provider_refund_id,amount_minor,currency,status
            re_1,2500,EUR,succeeded
            """,
            SampleFormat.STRIPE, """
            "balance_transaction_id","created_utc","currency","gross","fee","reporting_category","source_id","charge_id","account_id"
            "txn_1","2026-12-20 08:26:29","eur","119.00","1.92","charge","ch_1","ch_1","Shop"
            "txn_2","2026-12-23 09:26:31","eur","-25.00","0.00","refund","re_1","ch_1","Shop"
            "txn_3","2026-12-24 09:26:31","jpy","700","0","refund_failure","re_2","ch_2","Shop"
            """,
            SampleFormat.ADYEN, """
            Merchant Account,Psp Reference,Creation Date,TimeZone,Type,Modification Reference,Gross Currency,Gross Debit (GC),Gross Credit (GC),Net Debit (NC),Modification Merchant Reference,Batch Number
            Shop,8800000000000001,2026-12-23 10:00:00,CET,Refunded,8800000000000002,KWD,1.250,,3.81,abcdefgh23456789,7
            Shop,8800000000000001,2026-12-23 11:00:00,CET,RefundFailed,8800000000000003,JPY,,700.00,,order 12,7
            Shop,,2026-12-24 02:00:00,CET,MerchantPayout,"batch 7, Shop",,,,9.00,,7
            """,
            SampleFormat.PAYPAL, """
            "RH",2026/12/24 02:00:00 -0800,"A","Shop",011
            "FH",01
            "SH",2026/12/23 00:00:00 -0800,2026/12/23 23:59:59 -0800,"Shop",""
            "CH","Transaction ID","Invoice ID","PayPal Reference ID","Transaction Event Code","Transaction Completion Date","Transaction Debit or Credit","Gross Transaction Amount","Gross Transaction Currency"
            "SB","7RE1","abcdefgh23456789","5PAY","T1107",2026/12/23 08:00:00 -0800,"DR",70000,"JPY"
            "SB","7FX1","","7RE1","T0200",2026/12/23 08:00:00 -0800,"DR",440,"EUR"
            "SB","7GOT","","5BUY","T1107",2026/12/23 09:00:00 -0800,"CR",100,"EUR"
            "FF",3
            """);

    @Test
    void parses_refunds_and_date_range_from_a_stripe_report() throws IOException {
        SettlementFileCheck check = check(SampleFormat.STRIPE);

        assertThat(lines(check))
                .containsExactly("3 re_1 succeeded 25.00 EUR [ch_1] null", "4 re_2 returned 700 JPY [ch_2] null");
        assertThat(period(check)).isEqualTo("2026-12-20T08:26:29Z 2026-12-24T09:26:31Z");
    }

    @Test
    void parses_refund_ids_and_amounts_from_adyen_report() throws IOException {
        SettlementFileCheck check = check(SampleFormat.ADYEN);

        assertThat(lines(check))
                .containsExactly(
                        "2 8800000000000002 succeeded 1.250 KWD [8800000000000001] " + KEY,
                        "3 8800000000000003 returned 700 JPY [8800000000000001] null");
        assertThat(period(check)).isEqualTo("2026-12-23T09:00:00Z 2026-12-24T01:00:00Z");
        assertThat(check.warning()).isNull();
    }

    @Test
    void finds_idempotency_key_in_adyen_and_paypal_reports() throws IOException {
        String key = "k".repeat(52);
        String adyen = FILES.get(SampleFormat.ADYEN).replace("abcdefgh23456789", "order-1001/" + key);
        String paypal = FILES.get(SampleFormat.PAYPAL)
                .replace("\"Invoice ID\"", "\"Invoice ID\",\"Custom Field\"")
                .replace("\"abcdefgh23456789\"", "\"order-1001/3f2a9c1b\",\"" + key + "\"")
                .replace(",\"\",\"", ",\"\",\"\",\"");

        assertThat(lines(check(SampleFormat.ADYEN, adyen)).getFirst()).endsWith(" " + key);
        assertThat(lines(check(SampleFormat.PAYPAL, paypal)).getFirst()).endsWith(" " + key);
    }

    @Test
    void adyen_report_may_list_two_chargebacks_for_one_payment() throws IOException {
        String row = "Shop,8801,2026-12-23 12:00:00,CET,%s,8809,EUR,%s,,,7\n";
        String rows = row.formatted("Chargeback", "47.00,")
                + row.formatted("ChargebackReversed", ",47.00")
                + row.formatted("SecondChargeback", "47.00,");

        assertThat(lines(check(SampleFormat.ADYEN, FILES.get(SampleFormat.ADYEN) + rows)))
                .endsWith(
                        "5 8809 chargeback 47.00 EUR [8801] null",
                        "6 8809 chargeback_reversed 47.00 EUR [8801] null",
                        "7 8809 chargeback 47.00 EUR [8801] null");
    }

    @Test
    void identifies_paypal_chargebacks_by_transaction_id() throws IOException {
        String row = "\"SB\",\"%s\",\"order-1\",\"%s\",\"%s\",2026/12/23 10:00:00 -0800,\"%s\",4700,\"EUR\"\n";
        String rows = row.formatted("7CB1", "5PAY", "T1201", "DR")
                + row.formatted("7CB2", "7CB1", "T1202", "CR")
                + row.formatted("7CB3", "5PAY", "T1106", "DR");

        assertThat(lines(check(
                        SampleFormat.PAYPAL, FILES.get(SampleFormat.PAYPAL).replace("\"FF\",3", rows + "\"FF\",6"))))
                .endsWith(
                        "8 7CB1 chargeback 47.00 EUR [5PAY] null",
                        "9 7CB1 chargeback_reversed 47.00 EUR [] null",
                        "10 7CB3 chargeback 47.00 EUR [5PAY] null");
    }

    @Test
    void parses_outgoing_refunds_from_paypal_report() throws IOException {
        SettlementFileCheck check = check(SampleFormat.PAYPAL);

        assertThat(lines(check)).containsExactly("5 7RE1 succeeded 700 JPY [5PAY] " + KEY);
        assertThat(period(check)).isEqualTo("2026-12-23T08:00:00Z 2026-12-24T07:59:59Z");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            PLAIN  | succeeded           | chargeback          | status must be succeeded, failed or returned
            STRIPE | refund_failure      | dispute             | negative for a dispute
            STRIPE | -25.00              | -2,500              | line 3: gross is '-2,500'
            STRIPE | -25.00              | -2.500              | line 3: gross is '-2.500'
            STRIPE | -25.00              | -2.5E+01            | line 3: gross is '-2.5E+01'
            STRIPE | -25.00              | -0.00               | above zero
            STRIPE | -25.00              | 25.00               | negative for a refund
            STRIPE | "700"               | "700.50"            | smallest unit of JPY
            STRIPE | "jpy"               | "yen"               | line 4: currency is 'yen'
            STRIPE | 2026-12-23 09:26:31 | 01/02/2026 09:26    | line 3: created_utc is '01/02/2026 09:26'
            STRIPE | 2026-12-23 09:26:31 | 2026-13-23 09:26:31 | line 3: created_utc
            STRIPE | re_1                | txn_2               | starts with re_
            STRIPE | "refund_failure"    | "dispute_reversal"  | a dispute ID, not a refund ID
            STRIPE | source_id           | count               | missing columns: source_id. In Stripe's dashboard
            STRIPE | "fee"               | "gross"             | repeated columns: gross
            STRIPE | "ch_2","Shop"       | "ch_2","acct_2"     | line 4: this row is for account 'acct_2'
            ADYEN  | 8800000000000002    | 8.8E+15             | a complete ID
            ADYEN  | 1.250               | -1.250              | without a sign
            ADYEN  | 1.250               | (1.250)             | without a sign
            PAYPAL | 70000               | 700.00              | digits only
            PAYPAL | 70000               | 70050               | smallest unit of JPY
            PAYPAL | "FF",3              | ~~                  | the file is truncated
            PAYPAL | "FF",3              | "FF",4              | counts '4' transactions, but the file has 3
            PAYPAL | "CH"                | "SC"                | the CH row
            PAYPAL | "Invoice ID"        | Transactional Status | (TRR)
            PLAIN  | re_1                | 8,8E+15             | the line has 5 columns
            PLAIN  | 2500                | 25.00               | line 2: amount_minor must be a whole number
            PLAIN  | succeeded           | lost                | line 2: status must be
            PLAIN  | provider_refund_id  | id                  | the file's header matches no known format
            """)
    void invalid_value_error_shows_line_and_column(SampleFormat format, String right, String wrong, String rejection) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> check(format, FILES.get(format).replace(right, wrong)))
                .withMessageContaining(rejection);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            STRIPE | -25.00             | -25
            STRIPE | -25.00             | -25,00
            STRIPE | -25.00             | −25.00
            STRIPE | -25.00             | (25.00)
            STRIPE | -25.00             | 25.00-
            STRIPE | reporting_category | Reporting Category
            PLAIN  | 2500,EUR           | 2 500,ＥＵＲ
            ADYEN  | 2026-12-23 10:00:00 | 23 Dec 2026 10:00
            ADYEN  | 2026-12-23 10:00:00 | 23.12.2026 10:00
            ADYEN  | 2026-12-23 10:00:00 | 2026/12/23 10:00
            ADYEN  | 2026-12-23 10:00:00 | 23/12/2026 10:00
            ADYEN  | 2026-12-23 10:00:00 | 12/23/2026 10:00
            PLAIN  | EUR,succeeded      | eur,Succeeded
            STRIPE | -25.00             | -25.0
            STRIPE | "refund",          | "Refund",
            ADYEN  | 1.250              | 1.25
            PAYPAL | Transaction Debit  | Transaction  Debit
            """)
    void reformatted_value_gives_the_same_result(SampleFormat format, String right, String changed) throws IOException {
        assertThat(FILES.get(format)).contains(right);
        assertThat(lines(check(format, FILES.get(format).replace(right, changed))))
                .isEqualTo(lines(check(format)));
        assertThat(period(check(format, FILES.get(format).replace(right, changed))))
                .isEqualTo(period(check(format)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            STRIPE | refund_failure | issuing_dispute          | 1 'issuing_dispute'
            STRIPE | refund_failure | partial_capture_reversal | 1 'partial_capture_reversal'
            ADYEN  | RefundFailed   | RefundNotCleared         | 1 'RefundNotCleared'
            ADYEN  | RefundFailed   | ~~                       | 1 'without a type'
            PAYPAL | T0200          | T1118                    | 1 'T1107 CR', 1 'T1118 DR'
            """)
    void reports_unrecognized_row_that_may_be_refund(SampleFormat format, String known, String other, String named)
            throws IOException {
        SettlementFileCheck check = check(format, FILES.get(format).replace(known, other));

        assertThat(check.toFileDescription("", "", null).skippedRows()).isEqualTo(named);
    }

    @ParameterizedTest
    @CsvSource({"STRIPE", "ADYEN", "PAYPAL"})
    void warns_if_the_report_is_for_the_wrong_account(SampleFormat format) throws IOException {
        assertThat(check(format, FILES.get(format).replace("Shop", "Other")).warning())
                .contains("the file is for account 'Other'");
    }

    @ParameterizedTest
    @CsvSource({"STRIPE", "PLAIN"})
    void accepts_report_of_day_without_activity(SampleFormat format) throws IOException {
        SettlementFileCheck check =
                check(format, FILES.get(format).lines().findFirst().orElseThrow());

        assertThat(check.firstLines()).isEmpty();
        assertThat(check.warning()).isNull();
    }

    @ParameterizedTest
    @CsvSource({"STRIPE,2", "ADYEN,1", "PAYPAL,4", "PLAIN,1"})
    void rejects_duplicate_line(SampleFormat format, int index) {
        String line = FILES.get(format).lines().toList().get(index) + "\n";

        assertThatIllegalArgumentException()
                .isThrownBy(() -> check(format, FILES.get(format).replace(line, line + line)))
                .withMessageContaining("line " + (index + 2) + ": duplicate of line " + (index + 1));
    }

    @ParameterizedTest
    @EnumSource(names = {"STRIPE", "ADYEN", "PAYPAL"})
    void rejects_a_report_from_the_wrong_provider(SampleFormat format) throws IOException {
        SampleFormat other = format == SampleFormat.ADYEN ? SampleFormat.STRIPE : SampleFormat.ADYEN;

        assertThatIllegalArgumentException()
                .isThrownBy(() -> check(other, FILES.get(format)))
                .withMessageContaining("the file is " + format.installed().title() + ", but cards accepts "
                        + other.installed().title());
        assertThat(check(format, FILES.get(SampleFormat.PLAIN)).firstLines()).hasSize(1);
    }

    @ParameterizedTest
    @EnumSource
    void rejects_file_truncated_within_row(SampleFormat format) {
        String whole = FILES.get(format);

        assertThatIllegalArgumentException().isThrownBy(() -> check(format, whole.substring(0, whole.length() - 12)));
    }

    @ParameterizedTest
    @EnumSource
    void title_above_the_header_is_skipped(SampleFormat format) throws IOException {
        assertThat(check(format, "Report for May\n" + FILES.get(format)).firstLines())
                .hasSameSizeAs(check(format).firstLines());
    }

    @Test
    void warns_if_the_last_amount_may_be_cut_off() throws IOException {
        String endsWithKey = "provider_refund_id,amount_minor,currency,status,provider_key\nre_1,25,EUR,succeeded,k";
        String cut = "provider_refund_id,currency,status,amount_minor\nre_1,EUR,succeeded,25";

        assertThat(check(SampleFormat.PLAIN, endsWithKey).warning()).isNull();
        assertThat(check(SampleFormat.PLAIN, cut).warning()).contains("amount_minor on line 2 may be cut off");
        assertThat(check(SampleFormat.PLAIN, FILES.get(SampleFormat.PLAIN).strip())
                        .warning())
                .isNull();
    }

    @Test
    void reads_a_workbook() throws IOException {
        byte[] file = new Workbook(
                        Workbook.row(1, "created_utc", "reporting_category", "source_id", "gross", "currency"),
                        Workbook.row(
                                2, "<c s=\"1\"><v>46154.5</v></c>", "refund", "re_1", Workbook.number("-25.5"), "eur"))
                .bytes();

        assertThat(lines(check(SampleFormat.STRIPE, file))).containsExactly("2 re_1 succeeded 25.50 EUR [] null");
        assertThat(period(check(SampleFormat.STRIPE, file))).startsWith("2026-05-12T12:00:00Z");
    }

    @Test
    void totals_row_must_match_the_rows_above_it() throws IOException {
        String stripe = FILES.get(SampleFormat.STRIPE);

        assertThat(check(SampleFormat.STRIPE, stripe + "Total,,eur,94.00").firstLines())
                .hasSize(2);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> check(SampleFormat.STRIPE, stripe + "Total,,eur,69.00"))
                .withMessageContaining("the gross total is '69.00', but the rows above add up to 94.00");
    }

    @Test
    void damaged_character_in_unused_column_is_ignored() throws IOException {
        String stripe = FILES.get(SampleFormat.STRIPE);

        assertThat(check(SampleFormat.STRIPE, stripe.replace("1.92", "\uFFFD")).firstLines())
                .hasSize(2);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> check(SampleFormat.STRIPE, stripe.replace("re_1", "re_\uFFFD")));
    }

    @Test
    void warns_if_an_adyen_report_looks_truncated() throws IOException {
        String cut = FILES.get(SampleFormat.ADYEN).replaceFirst(".*MerchantPayout.*", "");

        assertThat(check(SampleFormat.ADYEN, cut).warning()).contains("truncated");
    }

    @Test
    void rejects_file_listing_same_refund_more_than_ten_times() {
        String lines = IntStream.range(0, 11)
                .mapToObj(i -> "txn_" + i + ",refund,re_1,-1.00,eur\n")
                .collect(Collectors.joining());

        assertThatIllegalArgumentException()
                .isThrownBy(() -> check(
                        SampleFormat.STRIPE,
                        "balance_transaction_id,reporting_category,source_id,gross,currency\n" + lines))
                .withMessageContaining("line 12: the refund on line 2 appears on more than 10 lines");
    }

    @Test
    void documented_example_is_valid_settlement_file() throws IOException {
        String example = Files.readString(Folders.home().resolve("examples/settlement.csv"));

        assertThat(check(SampleFormat.PLAIN, example).firstLines()).hasSize(58);
    }

    private static SettlementFileCheck check(SampleFormat format) throws IOException {
        return check(format, FILES.get(format));
    }

    private static SettlementFileCheck check(SampleFormat configured, String text) throws IOException {
        return check(configured, text.getBytes(StandardCharsets.UTF_8));
    }

    private static SettlementFileCheck check(SampleFormat configured, byte[] file) throws IOException {
        var account = new SettlementAccount("cards", "Shop/live", configured.installed(), Duration.ZERO);
        try (UploadedTable table = account.newTable()) {
            table.receive(new ByteArrayInputStream(file));
            try (CsvFile csv = table.openCsv()) {
                return new SettlementFileCheck(csv, account);
            }
        }
    }

    private static List<String> lines(SettlementFileCheck check) {
        return check.firstLines().stream()
                .map(line -> line.line() + " " + line.providerRefundId() + " "
                        + line.status().word() + " " + line.amount() + " " + line.providerPaymentIds() + " "
                        + line.providerKey())
                .toList();
    }

    private static String period(SettlementFileCheck check) {
        return check.toFileDescription("", "", null).periodFrom() + " "
                + check.toFileDescription("", "", null).periodUntil();
    }
}

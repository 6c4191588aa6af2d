package dev.refundfence.app.batch;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A payment is judged by all of its rows, in any order. */
class PaymentRowsTest {
    private static final String ADYEN_HEADER = "Psp Reference,Record Type,Main Currency,Main Amount\n";
    private static final String ADYEN = "occasion=x&provider=adyen&provider_payment_id_column=Psp Reference"
            + "&captured_column=Main Amount&currency=EUR";
    private static final String PAYPAL_HEADER =
            "Type,Status,Currency,Gross,Transaction ID,Reference Txn ID,Balance Impact\n";
    private static final String PAYPAL =
            "occasion=x&provider=paypal&provider_payment_id_column=Transaction ID&amount=all";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Received Authorised SentForSettle Settled | P1 20.00 EUR
            Received Authorised                       | P1 20.00 EUR
            Authorised SentForSettle Cancelled        | P1 20.00 EUR
            Received Refused                           | Record Type: refused
            Received Authorised Cancelled             | Record Type: cancelled
            Authorised Expired                        | Record Type: expired
            Refunded                                  | Record Type: refunded
            Fee                                       | Record Type: fee
            Settled SentForRefund                     | P1 20.00 EUR, refunded in file
            Received Settled Refunded                 | P1 20.00 EUR, refunded in file
            Settled Chargeback ChargebackReversed     | P1 20.00 EUR, refunded in file
            """)
    void adyen_rows_of_same_payment_become_one_refund(String steps, String line) throws IOException {
        List<String> rows = List.of(steps.split(" ")).stream()
                .map(step -> "P1," + step + ",EUR,45.00\n")
                .toList();

        assertThat(read(ADYEN_HEADER, rows, ADYEN + "&amount=20")).containsExactly(line);
        assertThat(read(ADYEN_HEADER, rows.reversed(), ADYEN + "&amount=20")).containsExactly(line);
    }

    @Test
    void uses_the_captured_amount_in_an_adyen_report_as_the_refund_amount() throws IOException {
        List<String> rows =
                List.of("P1,Authorised,EUR,60.00\n", "P1,SentForSettle,EUR,45.00\n", "P1,Settled,EUR,44.10\n");

        assertThat(read(ADYEN_HEADER, rows, ADYEN + "&amount_column=Main Amount"))
                .containsExactly("P1 45.00 EUR");
    }

    @Test
    void net_amount_column_is_not_used_as_refund_amount() throws IOException {
        String header = ADYEN_HEADER.strip() + ",Captured (PC)\n";
        String settled = "P1,Settled,EUR,44.10,-45.00\n";

        assertThat(read(header, List.of(settled), ADYEN + "&amount=all")).containsExactly("net_amount");
        assertThat(read(header, List.of(settled), ADYEN + "&amount=20")).containsExactly("P1 20.00 EUR");
        assertThat(read(
                        header,
                        List.of(settled, "P1,SentForSettle,EUR,45.00,45.00\n"),
                        ADYEN + "&amount_column=Main Amount"))
                .containsExactly("P1 45.00 EUR");
    }

    @Test
    void full_refund_is_rejected_if_the_file_shows_several_captures_of_the_payment() throws IOException {
        List<String> rows = List.of("P1,Settled,EUR,30.00\n", "P1,Settled,EUR,15.00\n");

        assertThat(read(ADYEN_HEADER, rows, ADYEN + "&amount=all")).containsExactly("several_captures");
        assertThat(read(ADYEN_HEADER, rows, ADYEN + "&amount=20")).containsExactly("P1 20.00 EUR");
    }

    @Test
    void already_refunded_payment_is_detected_even_if_no_status_column_is_selected() throws IOException {
        assertThat(read(ADYEN_HEADER, List.of("P1,Refunded,EUR,45.00\n"), ADYEN + "&amount=20&status_column="))
                .containsExactly("P1 20.00 EUR, refunded in file");
    }

    @Test
    void every_row_whose_id_was_rounded_by_a_spreadsheet_is_rejected() throws IOException {
        List<String> rows = List.of("8.51546E+15,Settled,EUR,45.00\n", "8.51546E+15,Settled,EUR,45.00\n");

        assertThat(read(ADYEN_HEADER, rows, ADYEN + "&amount=20")).containsExactly("id_corrupted", "id_corrupted");
    }

    @Test
    void whole_file_is_rejected_if_one_row_is_truncated() {
        List<String> rows = List.of("P1,Settled,EUR,45.00\n", "P1,Refun");

        assertThatThrownBy(() -> read(ADYEN_HEADER, rows, ADYEN + "&amount=20"))
                .isInstanceOf(InvalidFileException.class)
                .hasMessageStartingWith("line 3:");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Express Checkout Payment,Completed,USD,60.00,T1,,Credit   | T1 all
            A type that is new,Completed,USD,60.00,T1,,Credit         | T1 all
            Website Payment,Pending,USD,60.00,T1,,Memo                | T1 all
            Website Payment,Denied,USD,60.00,T1,,Memo                 | Status: denied
            General Payment,Completed,USD,-9.00,T1,,Debit             | Gross: negative
            Invoice Sent,Paid,USD,60.00,INV2-1,,Memo                  | Type: Invoice Sent
            Payment Release,Completed,USD,60.00,T1,T0,Credit          | Type: Payment Release
            General Currency Conversion,Completed,USD,5.00,T1,,Credit | Type: General Currency Conversion
            Bank Deposit to PP Account,Completed,USD,5.00,T1,,Credit  | Type: Bank Deposit
            """)
    void only_paypal_sales_are_refunded(String row, String line) throws IOException {
        assertThat(read(PAYPAL_HEADER, List.of(row + "\n"), PAYPAL))
                .singleElement()
                .asString()
                .startsWith(line);
    }

    @Test
    void detects_already_refunded_payments_in_a_paypal_export() throws IOException {
        List<String> rows = List.of(
                "Payment Refund,Completed,USD,-20.00,R1,T1,Debit\n",
                "Website Payment,Completed,USD,60.00,T1,,Credit\n",
                "Payment Hold,Completed,USD,-60.00,H1,T2,Debit\n",
                "Website Payment,Completed,USD,60.00,T2,,Credit\n");

        assertThat(read(PAYPAL_HEADER, rows, PAYPAL))
                .filteredOn(line -> !line.startsWith("Type:"))
                .containsExactly("T1 all, refunded in file", "T2 all");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Datum;Uhrzeit;Zeitzone;Name;Typ;Status;Währung;Brutto;Gebühr;Netto;Transaktionscode;Zugehöriger Transaktionscode | 10.07.2026;12:09:12;CET;%1$s;x;Abgeschlossen;EUR;%2$s;%3$s;%4$s | Transaktionscode
            Date;Heure;Fuseau horaire;Description;Devise;Avant commission;Commission;Net;Solde;Numéro de transaction;Adresse email;Nom;Référence | 10/07/2026;12:09:12;CET;x;EUR;%2$s;0,00;%3$s;;%1$s;%4$s | Numéro de transaction
            """)
    void paypal_export_is_read_in_any_language(String header, String row, String idColumn) throws IOException {
        String first = "1AA00000AA0000001";
        String second = "2AA00000AA0000002";
        List<String> rows = Stream.of(
                        row.formatted("Ann", "1.060,00;-2,00;1.058,00", first, ""),
                        row.formatted("", "60,00;-2,00;58,00", second, ""),
                        row.formatted("Ann", "-20,00;0,00;-20,00", "3AA00000AA0000003", first),
                        row.formatted("", "-58,00;0,00;-58,00", "4AA00000AA0000004", second),
                        row.formatted("", "500,00;0,00;500,00", "5AA00000AA0000005", ""))
                .map(line -> line + "\n")
                .toList();

        assertThat(read(header + "\n", rows, PAYPAL.replace("Transaction ID", idColumn)))
                .containsExactly(
                        first + " all, refunded in file",
                        second + " all",
                        "Gross: negative, so this is not a received payment",
                        "Gross: negative, so this is not a received payment",
                        "No payer and no fee, so this is not a received payment");
        assertThat(Exports.summarize((header + "\n" + rows.getFirst()).getBytes(UTF_8))
                        .guess())
                .extracting("provider", "idColumn", "currency")
                .containsExactly("paypal", idColumn, "EUR");
    }

    @Test
    void negative_row_of_an_unknown_export_is_left_out_and_marks_its_payment() throws IOException {
        assertThat(read(
                        "ID;Bedrag\n",
                        List.of("tr_1;45,00\n", "tr_1;-20,00\n"),
                        "occasion=x&provider=mollie&provider_payment_id_column=ID&amount_column=Bedrag&currency=EUR"))
                .containsExactly(
                        "tr_1 45.00 EUR, refunded in file", "Bedrag: negative, so this is not a received payment");
    }

    @Test
    void detects_already_refunded_payments_in_a_mollie_export() throws IOException {
        List<String> rows = List.of("tr_1,45.00,paid,Ann,45.00\n", "tr_1,-20.00,paid,Ann,-20.00\n");

        assertThat(read(
                        "ID,Amount,Status,Consumer name,Settlement amount\n",
                        rows,
                        "occasion=x&provider=mollie&provider_payment_id_column=ID&amount=all"))
                .containsExactly("tr_1 all, refunded in file", "Amount: negative, so this is not a received payment");
    }

    @Test
    void statuses_like_paid_and_refunded_are_recognized_in_unknown_export_format() throws IOException {
        List<String> rows = List.of("pi_1,Refunded\n", "pi_2,Failed\n", "pi_1,Paid\n", "pi_2,Paid\n");

        assertThat(read("id,Status\n", rows, "occasion=x&provider=stripe&provider_payment_id_column=id&amount=all"))
                .containsExactly("Status: refunded", "Status: failed", "pi_1 all, refunded in file", "pi_2 all");
    }

    @Test
    @Tag("long")
    @Tag("files")
    void large_shuffled_report_is_grouped_by_payment() throws IOException {
        List<String> rows = new ArrayList<>();
        List<String> expected = new ArrayList<>();
        for (int i = 0; i < 50_000; i++) {
            String id = String.format(Locale.ROOT, "P%015d", i);
            rows.add(id + ",Received,EUR,45.00\n");
            rows.add(id + (i % 10 == 0 ? ",Refused" : ",Settled") + ",EUR,45.00\n");
            if (i % 10 == 1) {
                rows.add(id + ",Refunded,EUR,20.00\n");
            }
            expected.add(
                    i % 10 == 0
                            ? "Record Type: refused"
                            : id + " 20.00 EUR" + (i % 10 == 1 ? ", refunded in file" : ""));
        }
        Collections.shuffle(rows, new Random(1));

        assertThat(read(ADYEN_HEADER, rows, ADYEN + "&amount=20").stream()
                        .sorted()
                        .toList())
                .isEqualTo(expected.stream().sorted().toList());
    }

    private static List<String> read(String header, List<String> rows, String query) throws IOException {
        return Exports.describe((header + String.join("", rows)).getBytes(UTF_8), query);
    }
}

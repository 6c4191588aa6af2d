package dev.refundfence.app.batch;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import dev.refundfence.app.batch.ExportSummary.Guess;
import dev.refundfence.app.batch.ExportSummary.Status;
import dev.refundfence.core.Caller;
import dev.refundfence.csv.CsvFile;
import dev.refundfence.csv.TextFiles;
import dev.refundfence.engine.batch.BatchLine;
import dev.refundfence.engine.batch.BatchLine.ExportFacts;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An export is read as its uploader says, gives the same keys every time, and nothing in it is guessed. */
class ExportTest {
    private static final String STRIPE = "occasion=Festival 2026&provider=stripe&provider_payment_id_column=id";
    private static final String ALL = STRIPE + "&amount=all";
    private static final String FROM_COLUMN = STRIPE + "&amount_column=Amount&currency_column=Currency";
    private static final String ADYEN = "occasion=x&provider=adyen&provider_payment_id_column=Psp Reference&amount=all"
            + "&captured_column=Amount&currency=EUR";

    private static final String ATTEMPTS = """
            id,Amount,Currency,PaymentIntent ID,Status
            ch_1a,80.00,eur,pi_1,Failed
            ch_1b,80.00,eur,pi_1,Paid
            ,30.00,eur,pi_2,requires_payment_method
            ch_3,45.00,eur,pi_3,Partially refunded
            """;

    @Test
    void unsuccessful_payments_are_skipped_by_default() throws IOException {
        assertThat(read(ATTEMPTS, ALL))
                .containsExactly("Status: failed", "ch_1b all", "Status: requires payment method", "ch_3 all");
        assertThat(read(ATTEMPTS, ALL + "&statuses=PAID,failed"))
                .containsExactly(
                        "ch_1a all", "ch_1b all", "Status: requires payment method", "Status: partially refunded");
        assertThat(read(ATTEMPTS, ALL + "&status_column="))
                .containsExactly("ch_1a all", "ch_1b all", "payment_invalid", "ch_3 all");
    }

    @Test
    void refunds_created_from_an_exported_csv_file_have_no_metadata() throws IOException {
        var line = (BatchLine.Parsed)
                Exports.parse("id\nch_1\n".getBytes(UTF_8), ALL).getFirst();

        assertThat(line.request().metadata()).isEmpty();
    }

    @Test
    void already_refunded_payments_are_skipped_by_default() throws IOException {
        assertThat(read("id,Status\nch_1,Refunded\nch_2,charged_back\nch_3,Reversed\nch_4,partially_refunded\n", ALL))
                .containsExactly("Status: refunded", "Status: charged back", "Status: reversed", "ch_4 all");
    }

    @Test
    void csv_row_with_amount_but_empty_status_is_rejected() throws IOException {
        String order = "id,Ticket,Price,Total,Status\nch_1,1,20,40,paid\nch_1,2,20,,\n";
        String tickets = STRIPE + "&currency=EUR&amount=20&item_column=Ticket";

        for (String query :
                List.of(tickets, tickets + "&statuses=paid", STRIPE + "&currency=EUR&amount_column=Price")) {
            assertThat(read(order, query)).containsExactly("ch_1 20.00 EUR", "status_empty");
        }
        assertThat(read(order, tickets + "&statuses=paid,empty")).containsExactly("ch_1 20.00 EUR", "ch_1 20.00 EUR");
        assertThat(read(order, STRIPE + "&currency=EUR&amount_column=Total"))
                .containsExactly("ch_1 40.00 EUR", "Status: empty");
    }

    @Test
    void invalid_text_in_an_unused_column_is_ignored() throws IOException {
        byte[] file = ("id,Name,Note,Status\nch_1,Zo\u00eb," + "x".repeat(9_000) + ",Failed\n").getBytes(ISO_8859_1);

        assertThat(Exports.parse(file, ALL).getFirst().cells())
                .containsExactly("", "stripe", "ch_1", "all", "", "Festival 2026", "2", "Failed", "");
        assertThatThrownBy(() -> Exports.parse(file, STRIPE + "&amount=20&currency=EUR&item_column=Name"))
                .hasFieldOrPropertyWithValue("code", BatchProblem.FILE_UNREADABLE);
        assertThat(summary("id,Name\nch_1,Zo\ufffd\n").lines()).isOne();
    }

    @Test
    void duplicate_rows_are_not_allowed_when_refund_amounts_come_from_the_file() throws IOException {
        byte[] file = "id,Amount,Currency\nch_1,45.00,eur\n".getBytes(UTF_8);
        String result = "operation_key,payment_id,amount,currency,code\nk,p,45.00,EUR,key_repeated\nl,p,45.00,EUR,\n";

        assertThat(Exports.parse(file, FROM_COLUMN)).extracting("needsOwnKey").containsExactly(true);
        assertThat(Exports.parse(file, ALL)).extracting("needsOwnKey").containsExactly(false);
        try (var csv = new CsvFile(TextFiles.open(new ByteArrayInputStream(result.getBytes(UTF_8))))) {
            assertThat(new BatchFileParser(csv, new Caller("shop"), null))
                    .toIterable()
                    .extracting("needsOwnKey")
                    .containsExactly(true, false);
        }
    }

    @Test
    void same_payment_gets_same_operation_key_in_differently_formatted_files() throws IOException {
        List<String> first = keys("id,Amount,Currency\nch_1,45.00,eur\nch_2,45.00,eur\n".getBytes(UTF_8), FROM_COLUMN);
        List<String> second = keys(
                "Name, first;ID\r\nEve;ch_3\r\nBob;ch_2\r\nAnn;ch_1\r\n".getBytes(UTF_16),
                ALL.replace("Festival 2026", " festival-2026"));

        assertThat(second).doesNotHaveDuplicates().endsWith(first.get(1), first.get(0));
    }

    @Test
    void one_payment_can_get_a_separate_refund_for_each_purchased_item() throws IOException {
        byte[] tickets = "id,Ticket\nch_1,ann@example.com\nch_1,bob@example.com\n".getBytes(UTF_8);
        String each = STRIPE + "&amount=20.00&currency=EUR";

        assertThat(keys(tickets, each).stream().distinct()).hasSize(1);
        assertThat(keys(tickets, each + "&item_column=ticket"))
                .doesNotHaveDuplicates()
                .noneMatch(key -> key.contains("example"));
        assertThat(read("id,Ticket\nch_1,\nch_1,1.23457E+17\n", each + "&item_column=ticket"))
                .containsExactly("key_invalid", "id_corrupted");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            45,5     | eur | ch_1 45.50 EUR
            1,200.00 | usd | ch_1 1200.00 USD
            1.200,00 | eur | ch_1 1200.00 EUR
            1 200,5  | eur | ch_1 1200.50 EUR
            1’200.00 | chf | ch_1 1200.00 CHF
            45,00 €  | eur | ch_1 45.00 EUR
            $45.00   | usd | ch_1 45.00 USD
            $45.00   | eur | amount_unreadable
            1,20.00  | eur | amount_unreadable
            4500.00  | jpy | ch_1 4500 JPY
            4500.50  | jpy | amount_unreadable
            1.000    | jpy | amount_unreadable
            1,000    | eur | amount_unreadable
            1.000    | eur | amount_unreadable
            45.005   | eur | amount_unreadable
            45,-     | eur | amount_unreadable
            (45.00)  | eur | Amount: negative, so this is not a received payment
            -45.00   | eur | Amount: negative, so this is not a received payment
            4.5E+1   | eur | amount_unreadable
            45.00    |     | currency_invalid
            """)
    void ambiguous_amount_is_rejected(String amount, String currency, String line) throws IOException {
        String file = "id;Amount;Currency\nch_1;" + amount + ";" + (currency == null ? "" : currency) + "\n";

        assertThat(read(file, FROM_COLUMN)).containsExactly(line);
    }

    @Test
    void row_is_rejected_if_its_currency_differs_from_the_currency_of_the_batch() throws IOException {
        assertThat(read(
                        "id,Currency\nch_1,eur\nch_2,gbp\n",
                        STRIPE + "&amount=20&currency=eur&currency_column=Currency"))
                .containsExactly("ch_1 20.00 EUR", "currency_invalid");
    }

    @Test
    void rejects_ids_rounded_by_spreadsheet() throws IOException {
        String rounded =
                "Psp Reference,Amount\n8515461234567890,5\n8515461234567910,5\n8515461234568120,5\n8515461234569990,5\n";

        assertThat(read("Psp Reference,Amount\n8.51546E+15,5\n", ADYEN)).containsExactly("id_corrupted");
        assertThatThrownBy(() -> read(rounded, ADYEN)).hasMessageStartingWith("line 2: a spreadsheet has rounded");
        assertThat(read(rounded + "8515461234567893,5\n", ADYEN)).hasSize(5).allMatch(line -> line.endsWith(" all"));
    }

    @Test
    void columns_with_duplicate_or_empty_headers_are_selected_by_position() throws IOException {
        String file = ",id,Amount,amount,Currency\nAnn,ch_1,45.00,5.00,eur\n";

        assertThatThrownBy(() -> read(file, FROM_COLUMN))
                .hasMessageContaining("Its columns are column 1, id, Amount (column 3), amount (column 4), Currency");
        assertThat(read(file, FROM_COLUMN.replace("=Amount", "=Amount (column 4)")))
                .containsExactly("ch_1 5.00 EUR");
    }

    @Test
    void line_needs_confirmation_if_its_status_may_be_cut_off() throws IOException {
        assertThat(read("id,Status\nch_1,Paid\nch_2,Fai", ALL)).containsExactly("ch_1 all", "ch_2 all, may be cut off");
        assertThat(read("id,Status\nch_1,Pai", ALL + "&statuses=paid")).containsExactly("ch_1 all, may be cut off");
        assertThat(read("id,Status\nch_1,Failed", ALL)).containsExactly("Status: failed");
        assertThat(read("id,Name\nch_1,An", ALL)).containsExactly("ch_1 all");
        assertThat(read("Psp Reference,Amount,Record Type\nP1,5,Settled\nP2,5,Settled\nP1,5,Refun", ADYEN))
                .containsExactly("P1 all, may be cut off", "P2 all");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "Orders,,\n\n", "Report,Orders\nExported,2026-05-31\n", "Order,,Buyer\n"})
    void title_and_totals_are_not_refunded(String title) throws IOException {
        assertThat(read(title + "id,Amount,Name\nch_1,5,Ann\nch_2,5,Bob\nTotal,10,\n", ALL))
                .containsExactly("ch_1 all", "ch_2 all", BatchFileParser.TOTALS_ROW);
    }

    @Test
    void row_with_more_values_than_the_header_has_names_is_not_taken_for_the_header() throws IOException {
        assertThat(read("id,,\nch_1,Ann,Lee\nch_2,Bob,5\n", ALL)).containsExactly("ch_1 all", "ch_2 all");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            id,Amount          | &occasion=--                     | (occasion)
            id,Amount          | &provider=nobody                 | must be one of [adyen, mollie,
            id,Amount          | &provider=adyen                  | (captured_column)
            id,Amount          | &provider=                       | specify the provider
            id,Amount          | &amount=                         | either one amount
            id,Amount          | &amount_column=Amount            | either one amount
            id,Amount          | &amount=20                       | specify the currency of the amount
            id,Amount          | &amount=1,000&currency=EUR       | without a thousands separator
            id,Amount          | &amount=&amount_column=Amount    | (currency_column)
            id,Amount          | &item_column=Amount              | only once
            id,Amount          | &statuses=Paid                   | (status_column)
            id,operation_key   | &reason=x                        | has an operation_key column
            ch_3MtwBwLkd,45.00 | &provider_payment_id_column=ch_3MtwBwLkd | the first row looks like a payment
            """)
    void invalid_column_mapping_is_rejected_with_a_helpful_message(String header, String change, String fix) {
        assertThatThrownBy(() -> read(header + "\nch_1,5\n", ALL + change))
                .hasMessageContaining(fix)
                .hasFieldOrPropertyWithValue("code", BatchProblem.MAPPING_INVALID);
    }

    @Test
    void recognizes_common_export_formats() throws IOException {
        assertThat(summary(ATTEMPTS).guess()).isEqualTo(new Guess("stripe", "id", "Amount", "Currency", "EUR", ""));
        assertThat(summary(ATTEMPTS).statuses())
                .extracting(Status::asWritten, Status::isLeftOutByDefault)
                .startsWith(tuple("Failed", true), tuple("Paid", false));
        assertThat(summary("Psp Reference,Main Amount,Main Currency\nQFQTPCQ8HXSKGK82,5,EUR\nX,5,GBP\n")
                        .guess())
                .isEqualTo(new Guess("adyen", "Psp Reference", "Main Amount", "Main Currency", "", ""));
        assertThat(summary("Currency,Gross,Transaction ID\nUSD,5.00,2GG279541U471931P\n")
                        .guess())
                .isEqualTo(new Guess("paypal", "Transaction ID", "Gross", "Currency", "USD", ""));
        assertThat(summary("Order Number,Total,Payment Reference\n1001,5.00,tr_WDqYK6\n")
                        .guess())
                .isEqualTo(new Guess("mollie", "Payment Reference", "Total", "", "", "Order Number"));
    }

    @Test
    void order_number_column_is_detected_and_stored_by_default() throws IOException {
        byte[] file = "id,Order Number,Invoice\nch_1,A-7,R-9\n".getBytes(UTF_8);

        assertThat(Exports.firstLine(file, ALL)).containsEntry("order_number", "A-7");
        assertThat(Exports.firstLine(file, ALL + "&order_number_column=invoice"))
                .containsEntry("order_number", "R-9");
        assertThat(Exports.firstLine(file, ALL + "&order_number_column=")).doesNotContainValue("A-7");
    }

    @Test
    void shopify_name_column_is_treated_as_order_number() throws IOException {
        byte[] shopify = "id,Name,Financial Status,Lineitem name\nch_1,#1001,paid,Mug\n".getBytes(UTF_8);

        assertThat(Exports.firstLine(shopify, ALL)).containsEntry("order_number", "#1001");
        assertThat(Exports.firstLine("id,Name\nch_1,Ann\n".getBytes(UTF_8), ALL))
                .doesNotContainValue("Ann");
    }

    @Test
    void customer_is_stored_only_if_uploader_selects_customer_column() throws IOException {
        byte[] file = "id,Customer\nch_1,ann@example.com\n".getBytes(UTF_8);

        assertThat(Exports.firstLine(file, ALL)).doesNotContainValue("ann@example.com");
        assertThat(Exports.firstLine(file, ALL + "&customer_column=Customer"))
                .containsEntry("customer", "ann@example.com");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            id;Amount;Currency | ch_1;1,200.00;usd | 120000
            id;Amount;Currency | ch_1;4500.00;jpy  | 4500
            id;Price           | ch_1;45,00        | 4500
            id;Amount;Currency | ch_1;n/a;eur      |
            id;Seats           | ch_1;2            |
            """)
    void payment_amount_is_read_from_the_file_for_a_full_refund(String header, String row, Long shownMinor)
            throws IOException {
        assertThat(Exports.parse((header + "\n" + row + "\n").getBytes(UTF_8), ALL))
                .extracting("request.export")
                .containsExactly(new ExportFacts(false, shownMinor, false));
    }

    @Test
    void result_file_of_a_batch_keeps_the_payment_details_from_the_uploaded_file() throws IOException {
        byte[] file =
                "id,Ticket,Amount,Currency,Status\nch_1,1,45.00,eur,Paid\nch_1,2,45.00,eur,Refunded\n".getBytes(UTF_8);
        String tickets = STRIPE + "&amount=20&currency=EUR&item_column=Ticket&customer_column=Ticket";

        assertThat(Exports.parseResultFile(file, ALL).getFirst())
                .extracting("request.export")
                .isEqualTo(new ExportFacts(false, 4_500L, true));
        assertThat(Exports.parseResultFile(file, tickets).getFirst())
                .extracting("request.export")
                .isEqualTo(new ExportFacts(true, null, true));
    }

    private static ExportSummary summary(String text) throws IOException {
        return Exports.summarize(text.getBytes(UTF_8));
    }

    private static List<String> keys(byte[] file, String query) throws IOException {
        return Exports.parse(file, query).stream()
                .map(line -> ((BatchLine.Parsed) line).request().key().value())
                .toList();
    }

    private static List<String> read(String text, String query) throws IOException {
        return Exports.describe(text.getBytes(UTF_8), query);
    }
}

package dev.refundfence.app.batch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.refundfence.core.Caller;
import dev.refundfence.core.Money;
import dev.refundfence.csv.CsvFile;
import dev.refundfence.csv.TextFiles;
import dev.refundfence.engine.batch.BatchLine;
import dev.refundfence.engine.batch.BatchUploads;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A file is read as a spreadsheet saves it. A wrong value rejects its line, and damage rejects the file. */
class BatchFileParserTest {
    private static final String HEADER = "operation_key,payment_id,amount,currency\n";
    private static final Caller SHOP = new Caller("shop");

    @ParameterizedTest
    @ValueSource(
            strings = {
                "operation_key,payment_id,amount_minor,currency,reason\nk,p,1250,EUR,event cancelled\n",
                "\uFEFFOperation_Key;Payment_ID;Amount;Currency;;\r\nk;p;12,50;eur;;\r\n;;;;;\r\n;;;;;",
                "currency\tamount\tpayment_id\toperation_key\nEUR\t 12.5 \tp\tk\n\n",
                "operation_key,payment_id,amount,currency\nk,p,12.50,EUR",
                "operation_key,payment_id,amount,currency,customer\nk,p,12.50,EUR,Ann",
                "operation_key,payment_id,amount,currency,,\nk,p,12.50,EUR\n",
                "Operation Key,Payment ID,Amount,Currency\nk,p,１２．５,ＥＵＲ\n",
                "sep=;\r\noperation_key;payment_id;amount;currency\r\nk;p;12,50;EUR\r\n",
                "Refunds, May\nExported;2026-05-31\n\noperation_key;payment_id;amount;currency\nk;p;12,50;EUR\n",
                "operation_key, payment_id, amount, currency\nk, p, \"12,50\", EUR\n",
                "operation_key\treason\tpayment_id\tamount\tcurrency\nk\t\tp\t12.50\tEUR\n",
                "operation_key,payment_id,amount,currency,reason\nk,p,12.50,EUR,\"late, again\"",
                "operation_key,payment_id,amount,currency,outcome,code,detail\nk,p,12.50,EUR,rejected,x,y\n"
            })
    void different_delimiters_and_header_styles_parse_to_same_refund(String text) throws IOException {
        assertThat(requests(text)).singleElement().satisfies(request -> {
            assertThat(request.key().value() + " " + request.paymentId()).isEqualTo("k p");
            assertThat(request.export().mayBeCutOff()).isFalse();
            assertThat(new Money(request.amountMinor(), request.currency())).isEqualTo(new Money(1250, "EUR"));
        });
    }

    @Test
    void accepts_utf16_and_rejects_unsupported_encodings() throws IOException {
        String text = "operation_key,payment_id,amount,currency,reason\nk,p,1,TWD,ok\nl,p,\"1,500\",TWD,取消\n";

        var line =
                (BatchLine.Parsed) read(text.getBytes(StandardCharsets.UTF_16)).getLast();

        assertThat(line.request().reason() + line.request().amountMinor()).isEqualTo("取消150000");
        assertThat(rejection(text.getBytes(Charset.forName("Big5")))).startsWith("file_unreadable line 3");
    }

    @Test
    void csv_columns_can_specify_extra_parameters_to_send_to_the_provider() throws IOException {
        List<BatchLine.Request> lines = requests("""
                operation_key,payment_id,amount,currency,provider_fields.reverse_transfer,provider_fields.store
                a,p,1,EUR,FALSE,
                b,p,1,EUR,,0042
                """);

        assertThat(lines)
                .extracting(BatchLine.Request::providerFields)
                .containsExactly(Map.of("reverse_transfer", false), Map.of("store", "0042"));
    }

    @Test
    void csv_line_can_register_payment_and_refund_it_fully() throws IOException {
        List<BatchLine.Request> lines = requests("""
                operation_key,payment_id,provider,provider_payment_id,captured,amount,currency,metadata.order
                a,ticket-1,stripe,pi_1,120,ALL,EUR,4711
                b,,Stripe,pi_2,,all,,
                c,ticket-3,,,,5,EUR,
                """);

        assertThat(lines).extracting(BatchLine.Request::paymentId).containsExactly("ticket-1", "pi_2", "ticket-3");
        assertThat(lines).extracting(BatchLine.Request::amountMinor).containsExactly(null, null, 500L);
        assertThat(lines.get(0).payment().captured()).isEqualTo(new Money(12_000, "EUR"));
        assertThat(lines.get(0).metadata()).isEqualTo(Map.of("order", "4711"));
        assertThat(lines.get(1).payment().captured()).isNull();
        assertThat(lines.get(2).payment()).isNull();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            k;p;;8.81E+15;5;EUR      | id_corrupted
            8,81E+15;p;;;5;EUR       | id_corrupted
            no key;p;;;5;EUR         | key_invalid
            k;;;;5;EUR               | payment_invalid
            k;p;;pi_1;5;EUR          | payment_invalid
            k;p;;;5;                 | currency_invalid
            k;p;;;all;Euro           | currency_invalid
            k;p;;;;EUR               | amount_unreadable
            k;p;;;1.500;EUR          | amount_unreadable
            k;p;;;-5;EUR             | amount_unreadable
            k;p;;;15,50;TWD          | amount_unreadable
            """)
    void invalid_value_rejects_one_csv_line_not_whole_file(String line, String code) throws IOException {
        List<BatchLine> lines = read(utf8(
                "operation_key;payment_id;provider;provider_payment_id;amount;currency\n" + line + "\nl;p;;;5;EUR\n"));

        assertThat(((BatchLine.Invalid) lines.getFirst()).code()).isEqualTo(code);
        assertThat(lines.getLast()).isInstanceOf(BatchLine.Parsed.class);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "operation_key,payment_id,currency,amount\nk,p,EUR,5\nl,p,EUR,10",
                "operation_key,payment_id,currency,amount,,\nk,p,EUR,5\nl,p,EUR,10",
                "amount,currency,Operation Key,Payment ID\n5,EUR,k,p\n5,EUR,l,p",
                "payment_id,amount,currency,Operation_Key\np,5,EUR,k\np,5,EUR,l",
                "operation_key,amount,currency,payment_id\nk,5,EUR,p\nl,5,EUR,p",
                "operation_key,payment_id,amount,currency,warnings\nk,p,5,EUR,\nl,p,10,EUR,may_be_cut_off\n"
            })
    void last_line_needs_confirmation_if_its_amount_or_id_may_be_cut_off(String text) throws IOException {
        assertThat(requests(text))
                .extracting(request -> request.export().mayBeCutOff())
                .containsExactly(false, true);
    }

    @Test
    void totals_row_is_left_out() throws IOException {
        assertThat(read(utf8(HEADER + "total,p,5,EUR\nTotal,,5,\n")))
                .hasExactlyElementsOfTypes(BatchLine.Parsed.class, BatchLine.LeftOut.class);
    }

    @Test
    void duplicate_row_without_an_amount_is_skipped() throws IOException {
        List<BatchLine> lines = read(utf8(HEADER + "k,p,90,EUR\nk,p,,\nk,,,\nl,q,,\n"));

        assertThat(lines)
                .hasExactlyElementsOfTypes(
                        BatchLine.Parsed.class,
                        BatchLine.LeftOut.class,
                        BatchLine.LeftOut.class,
                        BatchLine.Invalid.class);
        assertThat(((BatchLine.Invalid) lines.getLast()).message()).contains("remove the rows without an amount");
    }

    @Test
    void malformed_file_is_rejected_with_line_number() {
        String good = HEADER + "k,p,5,EUR\n\n";

        assertThat(rejection(good + "l,p,5\n")).startsWith("line_malformed line 4");
        assertThat(rejection(good + "l,p,5,50,EUR\n")).startsWith("line_malformed line 4");
        assertThat(rejection(good + "l,\"p,5,EUR\nm,p,5,EUR\n")).startsWith("line_malformed line 4");
        assertThat(rejection(good + "l," + "p".repeat(8_000) + ",5,EUR\n")).startsWith("line_malformed line 4");
        assertThat(rejection(good + "l,p,5")).startsWith("file_truncated line 4");
        assertThat(rejection("operation_key,payment_id,currency,amount,reason,\nk,p,EUR,5,\nl,p,EUR,1,200.00,\n"))
                .startsWith("line_malformed line 3");
        assertThat(rejection("k,p,5,EUR\n" + HEADER + "l,p,5,EUR\n")).contains("line 1 looks like data");
        assertThat(rejection("Refunds\n\noperation_key,amount\nk,5\n")).startsWith("header_invalid line 3");
        assertThat(rejection("\"" + HEADER.strip() + "\"\n\"k,p,5,EUR\"\n")).contains("line 1", "in one cell");
        assertThat(rejection(good + "\"l,p,5,EUR\"\n")).contains("line 4", "in one cell");
        assertThat(rejection(good + "\n".repeat(2_000_000))).contains("more than 2000000 empty lines");
        assertThat(rejection(HEADER)).startsWith("no_lines line 2");
    }

    @Test
    void error_message_lists_unknown_or_missing_columns() {
        assertThat(rejection("operation_key,payment_id,amount,amount_minor,currency\nk,p,5,5,EUR\n"))
                .startsWith("header_invalid line 1: unknown columns: amount.");
        assertThat(rejection("operation_key,payment,amount,currency\nk,p,5,EUR\n"))
                .contains("missing columns: payment_id");
        assertThat(rejection("payment_id,provider,provider_payment_id,captured_minor,currency\np,stripe,pi_1,5,EUR\n"))
                .startsWith("mapping_invalid")
                .contains("no operation_key column", "provider_payment_id_column=id");
    }

    @Test
    @Tag("long")
    @Tag("files")
    void rejects_file_over_one_million_lines() throws IOException {
        byte[] bytes = utf8(HEADER + "k,p,all,\n".repeat(BatchUploads.MAX_LINES + 1));
        try (CsvFile csv = new CsvFile(TextFiles.open(new ByteArrayInputStream(bytes)))) {
            BatchFileParser file = new BatchFileParser(csv, SHOP, null);

            assertThat(catchThrowableOfType(InvalidFileException.class, () -> file.forEachRemaining(line -> {})))
                    .hasMessageStartingWith("line 1000002:")
                    .extracting(InvalidFileException::code)
                    .isEqualTo(BatchProblem.TOO_MANY_LINES);
        }
    }

    private static String rejection(String text) {
        return rejection(utf8(text));
    }

    private static String rejection(byte[] bytes) {
        InvalidFileException rejected = catchThrowableOfType(InvalidFileException.class, () -> read(bytes));
        assertThat(rejected).isNotNull();
        return rejected.code().word() + " " + rejected.getMessage();
    }

    private static List<BatchLine.Request> requests(String text) throws IOException {
        return read(utf8(text)).stream()
                .map(line -> ((BatchLine.Parsed) line).request())
                .toList();
    }

    private static List<BatchLine> read(byte[] bytes) throws IOException {
        return Exports.parse(bytes, null);
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}

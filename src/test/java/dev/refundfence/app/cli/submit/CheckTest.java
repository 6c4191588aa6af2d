package dev.refundfence.app.cli.submit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.refundfence.app.cli.submit.Check.SeenKeys;
import dev.refundfence.app.cli.submit.Order.RefundLine;
import dev.refundfence.csv.BoundedReader;
import dev.refundfence.http.RequestReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CheckTest {

    private static final String HEAD = "operation_key,payment_id,amount_minor,currency,reason\n";

    @TempDir
    Path folder;

    @Test
    void empty_lines_and_a_spreadsheets_mark_are_no_faults() throws IOException {
        Check check = check("\uFEFF" + HEAD + "r-1, pay-1 ,5,EUR,\n\n\"r-2\",pay-1,5,EUR,\"two\nlines, quoted\"\r\n\n");

        assertThat(check).isEqualTo(new Check(2, 0, List.of(), 0, true));
    }

    @Test
    void line_that_open_quotes_swallowed_is_a_fault_and_not_a_reason() throws IOException {
        Check check = check(HEAD + "r-1,pay-1,5,EUR,\"\nr-2,pay-2,5,EUR,\"\nr-3,pay-3,5,EUR,\n");

        assertThat(check.lines()).isEqualTo(1);
        assertThat(check.faults()).singleElement().asString().contains("close the quotes");
    }

    @Test
    void columns_may_stand_in_any_order_and_reason_may_be_missing() throws IOException {
        assertThat(check("currency,amount_minor,payment_id,operation_key\nEUR,5,pay-1,r-1\n")
                        .lines())
                .isEqualTo(1);
    }

    /** Either two equal partial refunds or a copied line: only the file's author knows. */
    @Test
    void line_that_repeats_another_one_is_counted() throws IOException {
        assertThat(check(HEAD + "r-1,pay-1,5,EUR,\nr-1,pay-1,5,EUR,again\nr-2,pay-1,5,EUR,\n"))
                .isEqualTo(new Check(3, 0, List.of(), 1, true));
    }

    @ParameterizedTest
    @CsvSource({"UTF-8,','", "UTF-8,;", "UTF-16LE,'\t'", "UTF-16BE,','"})
    void file_is_read_as_a_spreadsheet_saves_it(Charset encoding, char delimiter) throws IOException {
        String text =
                "\uFEFF\r\nOPERATION_KEY, Payment_Id ,amount_minor,currency,,\r\n,,,,,\r\nr-1,p,5,EUR,,\r\nr-2,p,5,EUR,,x\r\n";

        Check check = Check.of(
                InputFile.of(
                        "-",
                        new ByteArrayInputStream(text.replace(',', delimiter).getBytes(encoding))),
                line -> {});

        assertThat(check.lines()).isEqualTo(1);
        assertThat(check.faults()).singleElement().asString().startsWith("line 5: column 6 has a value but no name");
    }

    @Test
    void wrong_header_is_refused_with_each_column_by_name() {
        assertThatThrownBy(() -> check("operation_key,payment_id,amount,currency,CURRENCY\n"))
                .hasMessageContainingAll(
                        "missing columns: amount_minor; unknown columns: amount; repeated columns: currency",
                        "operation_key,payment_id,amount_minor,currency[,reason]",
                        "payment_id,provider,provider_payment_id,captured_minor,currency");
        assertThatThrownBy(() -> check("")).hasMessageContaining("the file is empty");
        assertThatThrownBy(() -> check("PK\3\4\0\0")).hasMessageContaining("not UTF-8");
        assertThatThrownBy(() -> check("\"open")).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void each_fault_is_reported_with_its_line_and_the_fix() throws IOException {
        assertThat(check(HEAD + "r-1,pay-1,5,EUR\nr-2,pay-1,0,EUR,\nr-3,pay-1,5,euro,\n")
                        .faults())
                .satisfiesExactly(
                        columns -> assertThat(columns).startsWith("line 2: it has 4 columns and the header has 5"),
                        amount -> assertThat(amount).startsWith("line 3: amount_minor must be 1 to"),
                        currency -> assertThat(currency).startsWith("line 4: currency must be an upper-case ISO 4217"));
        assertThat(check("""
                {"operation_key": "r-1", "payment_id": "pay-1", "amount_minor": "5", "currency": "EUR"}
                {"operation_key": "r-2", "payment_id": "pay-1", "amount_minor": 5, "currency": "EUR", "amount": 6}
                {"operation_key": "r-3"
                """).faults())
                .satisfiesExactly(
                        quoted -> assertThat(quoted).startsWith("line 1: the field amount_minor"),
                        unknown -> assertThat(unknown).startsWith("line 2: the field amount is not known"),
                        torn -> assertThat(torn)
                                .startsWith("line 3: the body is not well-formed JSON")
                                .doesNotContain("Source"));
    }

    @Test
    void unclosed_quote_does_not_exhaust_the_memory() throws IOException {
        String rest = "r-2,pay-1,5,EUR,\n".repeat(BoundedReader.LONGEST_LINE / 10);

        Check check = check(HEAD + "r-1,pay-1,5,EUR,\"never closed\n" + rest);

        assertThat(check.faults()).containsExactly("line 2: a line does not end: is a quote missing?");
    }

    @Test
    void line_that_no_request_can_carry_is_found_before_anything_is_sent() throws IOException {
        String labels = "x".repeat(RequestReader.MAX_BODY_BYTES);

        assertThat(check("""
                {"operation_key": "r-1", "payment_id": "pay-1", "amount_minor": 5, "currency": "EUR", "metadata": {"a": "%s"}}
                """.formatted(labels)).faults())
                .singleElement()
                .asString()
                .startsWith("line 1: it is too long");
    }

    @Test
    void refund_from_a_file_is_requested_as_bulk() {
        assertThat(new Order.RefundLine("r-1", "pay-1", 5, "EUR", null, null)
                        .call()
                        .body())
                .isEqualTo("{\"payment_id\":\"pay-1\",\"amount_minor\":5,\"currency\":\"EUR\",\"bulk\":true}");
    }

    @Test
    void wrong_encoding_is_reported() throws IOException {
        Path file = Files.write(
                folder.resolve("latin"), (HEAD + "r-1,pay-1,5,EUR,zurück\n").getBytes(StandardCharsets.ISO_8859_1));

        assertThat(Check.of(InputFile.of(file.toString(), InputStream.nullInputStream()), line -> {})
                        .faults())
                .singleElement()
                .asString()
                .contains("not UTF-8");
    }

    /** One fault is enough for nothing to be sent. */
    @Test
    void big5_far_down_the_file_is_a_fault_that_names_the_fix() throws IOException {
        String text = HEAD + "r-1,pay-1,500,TWD,\n".repeat(20_000) + "r-2,pay-1,500,TWD,商品瑕疵\n";
        Path file = Files.write(folder.resolve("big5"), text.getBytes(Charset.forName("Big5")));

        assertThat(Check.of(InputFile.of(file.toString(), InputStream.nullInputStream()), line -> {})
                        .faults())
                .singleElement()
                .asString()
                .contains("line 20002", "CSV UTF-8");
    }

    @Test
    void only_the_first_faults_are_shown_but_all_are_counted() throws IOException {
        Check check = check(HEAD + "r-1,pay-1,0,EUR,\n".repeat(1000));

        assertThat(check.faulty()).isEqualTo(1000);
        assertThat(check.faults()).hasSize(20);
    }

    @Test
    void same_key_for_something_else_is_found_among_many_and_the_same_twice_is_none() {
        SeenKeys seen = new SeenKeys();
        IntStream.rangeClosed(1, 200_000)
                .forEach(i -> assertThat(seen.conflict(line(i, "r-" + i, 5))).isZero());

        assertThat(seen.conflict(line(200_001, "r-77", 5))).isZero();
        assertThat(seen.conflict(line(200_002, "r-77", 6))).isEqualTo(77);
    }

    @Test
    void standard_input_is_kept_where_only_its_owner_can_read_it() throws IOException {
        byte[] text = (HEAD + "r-1,pay-1,5,EUR,\n").getBytes(StandardCharsets.UTF_8);

        InputFile input = InputFile.of("-", new ByteArrayInputStream(text));

        assertThat(Check.of(input, line -> {}).lines()).isEqualTo(1);
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(input.path())))
                .isEqualTo("rw-------");
    }

    private static Line.Good line(int number, String key, long amount) {
        return new Line.Good(number, new RefundLine(key, "pay-1", amount, "EUR", null, null));
    }

    private Check check(String text) throws IOException {
        Path file = Files.writeString(folder.resolve("file"), text);
        return Check.of(InputFile.of(file.toString(), InputStream.nullInputStream()), line -> {});
    }
}

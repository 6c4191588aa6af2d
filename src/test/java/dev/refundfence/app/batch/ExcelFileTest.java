package dev.refundfence.app.batch;

import static dev.refundfence.app.batch.Workbook.number;
import static dev.refundfence.app.batch.Workbook.row;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.refundfence.app.upload.UploadedFile;
import dev.refundfence.engine.batch.BatchLine;
import dev.refundfence.http.ProblemException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A workbook pays what a person sees in it, or nothing. */
class ExcelFileTest {
    private static final String MAPPING =
            "occasion=x&provider=stripe&provider_payment_id_column=id&amount_column=Amount&currency=EUR";
    private static final String HEADER = row(1, "id", "Amount", "Name");
    private static final String GOOD = row(2, "ch_1", number("45"));
    private static final String TOO_LARGE = "the workbook is too large when uncompressed";

    @Test
    void line_numbers_match_spreadsheet_row_numbers() throws IOException {
        byte[] file = new Workbook(
                        HEADER,
                        row(2, "<c t=\"s\"><v>0</v></c>", "<c s=\"2\"><v>12.5</v></c>", "Ann \"A\", and\nBob"),
                        row(4, "<c/>"),
                        row(7, "ch_2", "7,50"))
                .with("xl/media/logo.png", "\0".repeat(1 << 20))
                .bytes();

        assertThat(Exports.describe(file, MAPPING)).containsExactly("ch_shared 12.50 EUR", "ch_2 7.50 EUR");
        assertThat(Exports.parse(file, MAPPING)).extracting(BatchLine::number).containsExactly(2L, 7L);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            851546123456789      | 19.989999999999998 | 851546123456789 19.99 EUR
            1                    | 4.5E1              | 1 45.00 EUR
            8515461234567893     | 45                 | id_corrupted
            8.51546123456789E+15 | 45                 | id_corrupted
            1                    | 45.000000001       | amount_unreadable
            1                    | 45.005             | amount_unreadable
            1                    | 1E+999999999       | amount_unreadable
            """)
    void numbers_are_read_with_fifteen_significant_digits(String id, String amount, String line) throws IOException {
        byte[] file = new Workbook(HEADER, row(2, number(id), number(amount))).bytes();

        assertThat(Exports.describe(file, MAPPING)).containsExactly(line);
    }

    @Test
    void date_in_amount_cell_is_not_treated_as_amount() throws IOException {
        byte[] file = new Workbook(HEADER, row(2, "ch_1", "<c s=\"1\"><v>46154</v></c>")).bytes();

        assertThat(Exports.describe(file, MAPPING)).containsExactly("amount_unreadable");
    }

    @Test
    void rejects_unsupported_excel_features_such_as_formulas() throws IOException {
        assertThat(rejection(new Workbook(HEADER, GOOD, row(3, "ch_2", "<c r=\"B3\"><f>B2*2</f><v>90</v></c>"))))
                .startsWith("workbook_unsupported line 3: cell B3 is a formula");
        assertThat(rejection(new Workbook(HEADER, GOOD.replace("<row", "<row hidden=\"1\""))))
                .startsWith("workbook_unsupported line 2: the row is hidden");
        assertThat(rejection(new Workbook(HEADER, GOOD).with(Workbook.SECOND_SHEET, Workbook.sheet(HEADER))))
                .startsWith("workbook_unsupported line 1: a second sheet");
    }

    @Test
    void title_above_the_header_is_skipped() throws IOException {
        byte[] file = new Workbook(
                        row(1, "Orders of May"), row(3, "id", "Amount", "Name"), row(4, "ch_1", number("45")))
                .bytes();

        assertThat(Exports.describe(file, MAPPING)).containsExactly("ch_1 45.00 EUR");
    }

    @Test
    void unsupported_or_corrupt_file_is_rejected_with_a_helpful_message() throws IOException {
        byte[] good = new Workbook(HEADER, GOOD).bytes();
        // The checksum follows 16 bytes after the start of a part's entry in the directory.
        byte[] wrongChecksum = good.clone();
        wrongChecksum[new String(good, ISO_8859_1).lastIndexOf("PK\1\2") + 16] ^= 1;

        assertThat(rejection(HexFormat.of().parseHex("d0cf11e0a1b11ae1")))
                .contains("old Excel file", "save the table as");
        assertThat(rejection("<html><table>".getBytes(UTF_8))).contains("web page");
        assertThat(rejection(Arrays.copyOf(good, good.length / 2))).startsWith("file_unreadable line 1");
        assertThat(rejection(wrongChecksum)).contains("damaged");
        assertThat(rejection(new Workbook().with(Workbook.SHEET, "<worksheet><sheetData>" + HEADER + GOOD + "<row")))
                .startsWith("file_unreadable line 3");
    }

    @Test
    void xml_entities_are_never_resolved() throws IOException {
        String sheet = "<!DOCTYPE worksheet [<!ENTITY secret SYSTEM \"file:///etc/passwd\">]>"
                + Workbook.sheet(HEADER, row(2, "ch_1", number("45"), "&secret;"));

        assertThat(rejection(new Workbook().with(Workbook.SHEET, sheet))).startsWith("file_unreadable line 1");
    }

    @Test
    void rejects_small_file_that_would_exhaust_memory() throws IOException {
        var manyParts = new Workbook(HEADER, GOOD);
        for (int i = 0; i < 1_000; i++) {
            manyParts.with("part" + i, "");
        }

        assertThat(rejection(manyParts)).contains(TOO_LARGE);
        assertThat(rejection(new Workbook(HEADER, GOOD, row(3, "a".repeat(1 << 20)))))
                .contains("line 3: " + TOO_LARGE);
        assertThat(rejection(new Workbook(HEADER, row(2, "<c r=\"AAAA2\"/>")))).contains("line 2: " + TOO_LARGE);
        assertThat(rejection(withTexts("<si/>".repeat(1_200_001)))).contains(TOO_LARGE);
        assertThat(rejection(withTexts("<xf/>".repeat(2_000_000)))).contains(TOO_LARGE);
        assertThat(rejection(withTexts("<row><si/></row>"))).startsWith("file_unreadable");
    }

    @Test
    void rejects_workbook_with_too_many_or_duplicate_sheets() throws IOException {
        String many = IntStream.range(0, 101)
                .mapToObj("<sheet r:id=\"s%d\"/>"::formatted)
                .collect(joining());

        for (String sheets : List.of(many, "<sheet r:id=\"a\"/><sheet r:id=\"a\"/>")) {
            String xml = "<workbook xmlns:r=\"http://schemas.openxmlformats.org/officeDocument/2006/relationships\">"
                    + "<sheets>" + sheets + "</sheets></workbook>";
            assertThat(rejection(new Workbook(HEADER, GOOD).with("xl/workbook.xml", xml)))
                    .contains("too many sheets");
        }
    }

    @Test
    void only_one_excel_file_is_parsed_at_a_time() throws IOException {
        try (var upload = new UploadedFile()) {
            upload.receive(new ByteArrayInputStream(new Workbook(HEADER, GOOD).bytes()), 1 << 20);
            List<Throwable> meanwhile = new ArrayList<>();
            var output = new ByteArrayOutputStream() {
                @Override
                public void flush() {
                    meanwhile.add(catchThrowable(() -> ExcelFile.convertToCsv(upload, this, Duration.ZERO)));
                }
            };

            ExcelFile.convertToCsv(upload, output, Duration.ofMinutes(1));

            assertThat(meanwhile).singleElement().isInstanceOf(ProblemException.class);
        }
    }

    @Test
    @Tag("long")
    @Tag("files")
    void rejects_workbook_with_too_much_text() throws IOException {
        assertThat(rejection(withTexts(("<si><t>" + "a".repeat(100_000) + "</t></si>").repeat(520))))
                .contains(TOO_LARGE);
    }

    private static Workbook withTexts(String xml) {
        return new Workbook(HEADER, GOOD).with(Workbook.TEXTS, "<sst>" + xml + "</sst>");
    }

    private static String rejection(Workbook workbook) throws IOException {
        return rejection(workbook.bytes());
    }

    private static String rejection(byte[] file) {
        InvalidFileException rejected =
                catchThrowableOfType(InvalidFileException.class, () -> Exports.parse(file, MAPPING));
        assertThat(rejected).isNotNull();
        return rejected.code().word() + " " + rejected.getMessage();
    }
}

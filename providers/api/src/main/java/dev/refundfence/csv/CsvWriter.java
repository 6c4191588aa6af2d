package dev.refundfence.csv;

import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.commons.csv.CSVFormat;
import org.jspecify.annotations.Nullable;

/**
 * Writes CSV in UTF-8 that is safe to open in a spreadsheet. It never closes the stream, because that would make a half-written HTTP
 * download look complete. Throws {@link UncheckedIOException}. Not thread-safe.
 */
public final class CsvWriter {

    // Matches where a spreadsheet would see a formula begin (OWASP, "CSV Injection"): before - = + @ or their
    // full-width forms. A spreadsheet that expects another delimiter ignores our quotes, so a cell may also begin after
    // such a delimiter or after a line break.
    private static final String FORMULA_START = "(?:^|(?<=[%s\\t\\r\\n]))(?=[\\h\\v\\p{C}\"]*[-=+@－＝＋＠])";

    private final Writer text;
    private final CSVFormat format;
    private final Pattern formulaStart;

    /** Writes a byte order mark, without which Excel guesses another encoding, and the header. Cells are separated by commas. */
    public CsvWriter(OutputStream bytes, String... header) throws IOException {
        this(bytes, ',', header);
    }

    /** Like the other constructor, with a {@code delimiter} that is a comma or a semicolon. */
    public CsvWriter(OutputStream bytes, char delimiter, String... header) throws IOException {
        format = CSVFormat.RFC4180.builder().setDelimiter(delimiter).get();
        formulaStart = Pattern.compile(FORMULA_START.replace("%s", delimiter == ',' ? ";" : ";,"));
        text = new BufferedWriter(new OutputStreamWriter(bytes, StandardCharsets.UTF_8));
        text.write('\uFEFF');
        row((Object[]) header);
    }

    /** Writes a row. Null becomes an empty cell. Text that a spreadsheet could run as a formula is prefixed with an apostrophe. A negative {@link BigDecimal} is not, so that a spreadsheet adds it up. */
    public void row(@Nullable Object... cells) {
        try {
            format.printRecord(text, Stream.of(cells).map(this::toText).toArray());
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private String toText(@Nullable Object cell) {
        return switch (cell) {
            case null -> "";
            case BigDecimal number -> number.toPlainString();
            default -> formulaStart.matcher(cell.toString()).replaceAll("'");
        };
    }

    /** Writes the buffered rows to the stream. Call it after the last row. */
    public void flush() throws IOException {
        text.flush();
    }
}

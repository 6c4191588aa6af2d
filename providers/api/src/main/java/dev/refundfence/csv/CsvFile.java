package dev.refundfence.csv;

import java.io.BufferedReader;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;
import org.jspecify.annotations.Nullable;

/** Reads a CSV file with a header row by row, in the formats that spreadsheets save. Not thread-safe. */
public final class CsvFile implements Closeable {

    private final BoundedReader reader;
    private final char delimiter;
    private final CSVParser parser;
    private final Iterator<CSVRecord> records;
    private final List<String> headerAsWritten;
    private List<String> header;
    private boolean hasReadFailed;
    private boolean allowsUndecodable;
    private boolean allowsUnnamedColumns;

    /** Reads the header. Open {@code text} with {@link TextFiles#open}. Throws {@link IllegalArgumentException} if there is no header. */
    public CsvFile(BufferedReader text) throws IOException {
        delimiter = delimiterOf(TextFiles.preview(text));
        reader = new BoundedReader(text);
        parser = CSVParser.parse(
                reader, CSVFormat.RFC4180.builder().setDelimiter(delimiter).get());
        records = parser.iterator();
        try {
            headerAsWritten = readHeader();
        } catch (IOException invalid) {
            text.close();
            throw new IllegalArgumentException("the header cannot be read: " + invalid.getMessage(), invalid);
        }
        header = normalizeNames(headerAsWritten);
    }

    // The most frequent candidate in the first line that has any, outside quotes. A column may be named "Amount,
    // gross".
    private static char delimiterOf(String start) {
        return start.replaceAll("\"[^\"]*\"", "")
                .lines()
                .flatMap(line -> Stream.of('\t', ';', ',')
                        .filter(candidate -> line.indexOf(candidate) >= 0)
                        .max(Comparator.comparingLong(candidate ->
                                line.chars().filter(c -> c == candidate).count()))
                        .stream())
                .findFirst()
                .orElse(',');
    }

    private List<String> readHeader() throws IOException {
        List<String> names = nextCells();
        if (names.isEmpty()) {
            throw new IOException("the file is empty");
        }
        if (names.stream().anyMatch(TextFiles::isUndecodable)) {
            throw new IOException(TextFiles.WRONG_ENCODING);
        }
        return names.stream().map(CsvFile::withSingleBlanks).toList();
    }

    /** Allows values in columns that have no header. Read those values with {@link CsvRow#cell}. */
    public void allowUnnamedColumns() {
        allowsUnnamedColumns = true;
    }

    /** Returns the header's cells in their original case, with repeated spaces collapsed. Cells may be empty or repeated. */
    public List<String> headerAsWritten() {
        return headerAsWritten;
    }

    /** Stops treating text in a wrong encoding as an error. For a file whose free-text columns are not read. */
    public void allowUndecodable() {
        allowsUndecodable = true;
    }

    /** Uses this row as the header for the rows after it. Use it for files whose header is not the first row. */
    public void useAsHeader(CsvRow row) {
        header = normalizeNames(row.cells());
    }

    private static List<String> normalizeNames(List<String> names) {
        return names.stream()
                .map(name -> withSingleBlanks(name).toLowerCase(Locale.ROOT))
                .toList();
    }

    private static String withSingleBlanks(String name) {
        return name.replaceAll("\\h+", " ").strip();
    }

    /**
     * Returns the column names in lower case, with repeated spaces collapsed. Spreadsheets sometimes add unnamed columns. Those are
     * omitted, and their cells must be empty.
     */
    public List<String> header() {
        return header.stream().filter(name -> !name.isEmpty()).toList();
    }

    /** The next non-empty row; null at the end. A syntax error, such as an unclosed quote, gives one last row that has the error. */
    public @Nullable CsvRow next() {
        try {
            List<String> cells = hasReadFailed ? List.of() : nextCells();
            Map<String, String> fields = new HashMap<>();
            for (int i = 0; i < Math.min(cells.size(), header.size()); i++) {
                fields.put(header.get(i), cells.get(i).strip());
            }
            return cells.isEmpty() ? null : new CsvRow(parser.getRecordNumber(), cells, fields, rowError(cells));
        } catch (IOException unreadable) {
            hasReadFailed = true;
            return new CsvRow(parser.getRecordNumber() + 1, List.of(), Map.of(), "" + unreadable.getMessage());
        }
    }

    /** A comma, a semicolon or a tab. */
    public char delimiter() {
        return delimiter;
    }

    /**
     * Whether the file may be truncated, because this row ends without a line break or a closing quote. Call it with the last row, after
     * {@link #next} has returned null.
     */
    public boolean isUnfinished(CsvRow last) {
        return parser.getRecordNumber() == last.number() && "\r\n\"".indexOf(reader.lastCharacter()) < 0;
    }

    private List<String> nextCells() throws IOException {
        try {
            while (records.hasNext()) {
                List<String> cells = records.next().toList();
                reader.lineEnded();
                if (!cells.stream().allMatch(String::isBlank)) {
                    return cells;
                }
            }
            return List.of();
        } catch (UncheckedIOException unreadable) {
            throw unreadable.getCause();
        }
    }

    private @Nullable String rowError(List<String> cells) {
        if (cells.stream().anyMatch(this::swallowsRow)) {
            return "a quoted field continues onto the next line, which looks like a separate row;"
                    + " add the closing quote, or remove the line break";
        }
        if (!allowsUndecodable && cells.stream().anyMatch(TextFiles::isUndecodable)) {
            return TextFiles.WRONG_ENCODING;
        }
        if (cells.size() != header.size()) {
            return "the line has " + cells.size() + " columns, but the header has " + header.size()
                    + (cells.size() < header.size()
                            ? "; if this is the last line, the file is truncated"
                            : "; put quotes around any field that contains the delimiter");
        }
        for (int i = 0; i < cells.size(); i++) {
            if (!allowsUnnamedColumns
                    && header.get(i).isEmpty()
                    && !cells.get(i).isBlank()) {
                return "column " + (i + 1) + " has a value but no name in the header; name it or remove it";
            }
        }
        return null;
    }

    /**
     * Whether the cell seems to contain a whole row. Stray quotes in two rows form one valid multi-line field, which
     * would silently swallow the second row.
     */
    private boolean swallowsRow(String cell) {
        return (cell.indexOf('\n') >= 0 || cell.indexOf('\r') >= 0)
                && cell.lines().count() > 1
                && cell.lines()
                        .anyMatch(
                                line -> line.chars().filter(c -> c == delimiter).count() >= header().size() - 1);
    }

    @Override
    public void close() throws IOException {
        parser.close();
    }
}

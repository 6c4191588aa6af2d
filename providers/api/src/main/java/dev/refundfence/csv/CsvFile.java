package dev.refundfence.csv;

import java.io.BufferedReader;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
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
    private List<String> header;
    private boolean hasReadFailed;
    private boolean allowsUndecodable;

    /** Reads the header. Open {@code text} with {@link TextFiles#open}. Throws {@link IllegalArgumentException} if there is no header. */
    public CsvFile(BufferedReader text) throws IOException {
        // No column name contains a comma, a semicolon or a tab, so the first of these in the file is the delimiter.
        delimiter = (char) TextFiles.preview(text)
                .chars()
                .filter(c -> ",;\t".indexOf(c) >= 0)
                .findFirst()
                .orElse(',');
        reader = new BoundedReader(text);
        parser = CSVParser.parse(
                reader, CSVFormat.RFC4180.builder().setDelimiter(delimiter).get());
        records = parser.iterator();
        try {
            header = readHeader();
        } catch (IOException invalid) {
            text.close();
            throw new IllegalArgumentException("the header cannot be read: " + invalid.getMessage(), invalid);
        }
    }

    private List<String> readHeader() throws IOException {
        List<String> names = nextCells();
        if (names.isEmpty()) {
            throw new IOException("the file is empty");
        }
        if (names.stream().anyMatch(TextFiles::isUndecodable)) {
            throw new IOException(TextFiles.WRONG_ENCODING);
        }
        return normalizeNames(names);
    }

    /** Stops treating text in a wrong encoding as an error. For a file whose free-text columns are not read. */
    public void allowUndecodable() {
        allowsUndecodable = true;
    }

    /** Takes this row as the header of the following rows, for a file whose header is not its first row. */
    public void useAsHeader(CsvRow row) {
        header = normalizeNames(row.cells());
    }

    private static List<String> normalizeNames(List<String> names) {
        return names.stream()
                .map(name -> name.replaceAll("\\h+", " ").strip().toLowerCase(Locale.ROOT))
                .toList();
    }

    /** The column names in lower case, with single blanks. Unnamed columns, which spreadsheets add, are omitted and must be empty. */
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
     * Detects a cut-off file: returns the last column's name if the file ends without a line break or a closing quote,
     * and else an empty string. Call it after {@link #next} has returned null, with the last row.
     */
    public String unfinishedColumn(CsvRow last) {
        boolean isUnfinished =
                parser.getRecordNumber() == last.number() && "\r\n\"".indexOf(reader.lastCharacter()) < 0;
        return isUnfinished ? header.getLast() : "";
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
            return "a field in quotes goes on over the end of the line, and what follows looks like a line of its own:"
                    + " close the quotes, or take the line break out";
        }
        if (!allowsUndecodable && cells.stream().anyMatch(TextFiles::isUndecodable)) {
            return TextFiles.WRONG_ENCODING;
        }
        if (cells.size() != header.size()) {
            return "it has " + cells.size() + " columns and the header has " + header.size()
                    + (cells.size() < header.size()
                            ? "; if it is the last line, the file is cut off"
                            : "; a field that contains the delimiter needs quotes around it");
        }
        for (int i = 0; i < cells.size(); i++) {
            if (header.get(i).isEmpty() && !cells.get(i).isBlank()) {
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

package dev.refundfence.csv;

import dev.refundfence.csv.FileError.Kind;
import java.io.BufferedReader;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.apache.commons.csv.CSVException;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;
import org.jspecify.annotations.Nullable;

/** Reads a CSV file with a header row by row, in the formats that spreadsheets save. Not thread-safe. */
public final class CsvFile implements Closeable {

    private static final int ROWS_SEARCHED_FOR_HEADER = 20;
    // More than a spreadsheet has. Skipping as many as fit into an upload would take minutes.
    private static final int MAX_EMPTY_ROWS = 2_000_000;

    private final BoundedReader reader;
    private final char delimiter;
    private final CSVParser parser;
    private final Iterator<CSVRecord> records;
    private final Deque<CSVRecord> rowsAhead = new ArrayDeque<>();
    private final long headerLine;
    private final List<String> headerAsWritten;
    private List<String> header;
    // How many cells each row must have. Zero until a row has fitted the header.
    private int width;
    // The syntax error that follows rowsAhead.
    private @Nullable FileError readError;
    private int emptyRows;
    private boolean isAtEnd;
    private boolean allowsUndecodable;
    private boolean allowsUnnamedColumns;

    /** Reads the first row as the header. Open {@code text} with {@link TextFiles#open}. Throws {@link IllegalArgumentException} if there is none. */
    public CsvFile(BufferedReader text) throws IOException {
        this(text, _ -> true);
    }

    /**
     * Like the other constructor, but skips a title above the header.
     *
     * @param isKnownHeader tests a row's names, as {@link #header} would return them. If it accepts none of the first rows, the header is
     *     found by its shape
     */
    public CsvFile(BufferedReader text, Predicate<List<String>> isKnownHeader) throws IOException {
        delimiter = TableStart.readDelimiter(text);
        reader = new BoundedReader(text);
        parser = CSVParser.parse(
                reader,
                CSVFormat.RFC4180
                        .builder()
                        .setDelimiter(delimiter)
                        .setIgnoreSurroundingSpaces(true)
                        .get());
        records = parser.iterator();
        try {
            CSVRecord row = readHeader(isKnownHeader);
            headerLine = row.getRecordNumber();
            headerAsWritten = row.stream().map(CsvFile::withSingleBlanks).toList();
        } catch (FileErrorException invalid) {
            text.close();
            throw invalid;
        }
        List<String> names = normalizeNames(headerAsWritten);
        boolean isInWords = !isKnownHeader.test(named(names)) && isKnownHeader.test(named(withUnderscores(names)));
        header = isInWords ? withUnderscores(names) : names;
    }

    private CSVRecord readHeader(Predicate<List<String>> isKnownHeader) {
        readAhead(ROWS_SEARCHED_FOR_HEADER);
        if (rowsAhead.isEmpty()) {
            throw invalid(parser.getRecordNumber() + 1, Objects.requireNonNullElse(readError, Kind.EMPTY.with()));
        }
        int position = TableStart.findHeader(peek(), row -> {
            List<String> names = named(normalizeNames(row));
            return isKnownHeader.test(names) || isKnownHeader.test(withUnderscores(names));
        });
        CSVRecord names = List.copyOf(rowsAhead).get(position);
        if (names.stream().anyMatch(TextFiles::isUndecodable)) {
            throw invalid(names.getRecordNumber(), Kind.WRONG_ENCODING.with());
        }
        if (TableStart.isInOneCell(names.toList())) {
            throw invalid(names.getRecordNumber(), Kind.IN_ONE_CELL.with());
        }
        for (int i = 0; i < position; i++) {
            CSVRecord above = rowsAhead.remove();
            // Sorting a sheet can move its header below some refunds.
            if (TableStart.mayBeData(above.toList())) {
                throw Kind.DATA_ABOVE_HEADER.exception(names.getRecordNumber(), above.getRecordNumber());
            }
        }
        return rowsAhead.remove();
    }

    private static FileErrorException invalid(long line, FileError error) {
        return new FileErrorException(List.of(error.at(line)));
    }

    /** People write "Payment ID" for {@code payment_id}. */
    private static List<String> withUnderscores(List<String> names) {
        return names.stream().map(name -> name.replace(' ', '_')).toList();
    }

    /** The name, as in {@link #header}, of the column in which this row {@linkplain CsvRow#mayBeCutOff may be cut off}; else empty. */
    public String cutOffColumn(CsvRow row) {
        int last = row.size() - 1;
        return row.mayBeCutOff(last) && last < header.size() ? header.get(last) : "";
    }

    /** The cells of some of the rows that {@link #next} will return. Before its first call, these are the first rows below the header. */
    public List<List<String>> peek() {
        return rowsAhead.stream().map(CSVRecord::toList).toList();
    }

    /** The header's {@linkplain CsvRow#number row number}. */
    public long headerLine() {
        return headerLine;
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
        width = 0;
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
        return named(header);
    }

    private static List<String> named(List<String> names) {
        return names.stream().filter(name -> !name.isEmpty()).toList();
    }

    /** The next non-empty row; null at the end. A syntax error, such as an unclosed quote, gives one last row that has the error. */
    public @Nullable CsvRow next() {
        // One more than is returned, to know whether this row is the last.
        readAhead(2);
        CSVRecord row = rowsAhead.poll();
        if (row == null) {
            FileError error = readError;
            readError = null;
            return error == null ? null : new CsvRow(parser.getRecordNumber() + 1, List.of(), Map.of(), error, false);
        }
        List<String> cells = row.toList();
        Map<String, String> fields = new HashMap<>();
        for (int i = 0; i < Math.min(cells.size(), header.size()); i++) {
            fields.put(header.get(i), cells.get(i).strip());
        }
        boolean isUnfinished = isAtEnd
                && readError == null
                && parser.getRecordNumber() == row.getRecordNumber()
                && "\r\n\"".indexOf(reader.lastCharacter()) < 0;
        return new CsvRow(row.getRecordNumber(), cells, fields, rowError(cells), isUnfinished);
    }

    /** A comma, a semicolon or a tab. */
    public char delimiter() {
        return delimiter;
    }

    /** Whether the file seems to be truncated in this row: it is the last, and lacks both a line break and some of its cells. */
    public boolean isUnfinished(CsvRow last) {
        return last.mayBeCutOff(last.size() - 1) && last.size() < namedWidth();
    }

    private void readAhead(int rows) {
        try {
            while (!isAtEnd && rowsAhead.size() < rows) {
                isAtEnd = !records.hasNext();
                if (!isAtEnd) {
                    CSVRecord row = records.next();
                    reader.lineEnded();
                    if (!row.stream().allMatch(String::isBlank)) {
                        rowsAhead.add(row);
                    } else if (++emptyRows > MAX_EMPTY_ROWS) {
                        isAtEnd = true;
                        readError = Kind.TOO_MANY_EMPTY_LINES.with(MAX_EMPTY_ROWS);
                    }
                }
            }
        } catch (UncheckedIOException unreadable) {
            isAtEnd = true;
            readError = switch (unreadable.getCause()) {
                case CSVException _ -> Kind.STRAY_QUOTE.with();
                case BoundedReader.LineTooLongException _ -> Kind.LINE_TOO_LONG.with(BoundedReader.MAX_LINE_LENGTH);
                case null, default -> throw unreadable;
            };
        }
    }

    /** The number of columns up to the last that has a name. */
    private int namedWidth() {
        int named = header.size();
        while (named > 0 && header.get(named - 1).isEmpty()) {
            named--;
        }
        return named;
    }

    private @Nullable FileError rowError(List<String> cells) {
        if (cells.stream().anyMatch(this::swallowsRow)) {
            return Kind.SWALLOWED_ROW.with();
        }
        if (!allowsUndecodable && cells.stream().anyMatch(TextFiles::isUndecodable)) {
            return Kind.WRONG_ENCODING.with();
        }
        // Rows may lack the header's empty last columns. But all must agree, because a row with one more cell may have
        // an unquoted 1,200.
        int expected = width == 0 ? Math.clamp(cells.size(), namedWidth(), header.size()) : width;
        if (cells.size() < expected && TableStart.isInOneCell(cells)) {
            return Kind.IN_ONE_CELL.with();
        }
        if (cells.size() != expected) {
            return (cells.size() < expected ? Kind.TOO_FEW_CELLS : Kind.TOO_MANY_CELLS).with(cells.size(), expected);
        }
        width = expected;
        for (int i = 0; i < cells.size(); i++) {
            if (!allowsUnnamedColumns
                    && header.get(i).isEmpty()
                    && !cells.get(i).isBlank()) {
                return Kind.UNNAMED_COLUMN.with(i + 1);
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

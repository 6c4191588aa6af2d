package dev.refundfence.csv;

import java.io.BufferedReader;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds a table's delimiter and its header row, which may be below a title. */
final class TableStart {

    private static final Pattern DELIMITER_FOR_EXCEL = Pattern.compile("(?i)sep=([\t;,])[\r\n]");
    // An ID, an amount or a date.
    private static final Pattern VALUE = Pattern.compile("(?=.*\\d)\\S+");
    // A title has one cell, and a detail such as "Exported,2026-12-23" has two.
    private static final int MAX_CELLS_OF_TITLE = 2;

    private TableStart() {}

    /** Consumes a first line such as {@code sep=;}, which Excel does not count as a row either. */
    static char readDelimiter(BufferedReader text) throws IOException {
        String start = TextFiles.preview(text);
        Matcher declared = DELIMITER_FOR_EXCEL.matcher(start);
        if (declared.lookingAt()) {
            text.readLine();
            return declared.group(1).charAt(0);
        }
        // A title or an amount may contain a comma, but the delimiter is in every row.
        String unquoted = start.replaceAll("\"[^\"]*\"", "");
        return Stream.of('\t', ';', ',')
                .filter(candidate -> unquoted.indexOf(candidate) >= 0)
                .max(Comparator.<Character>comparingLong(candidate -> unquoted.lines()
                                .filter(line -> line.indexOf(candidate) >= 0)
                                .count())
                        .thenComparingLong(candidate ->
                                unquoted.chars().filter(c -> c == candidate).count()))
                .orElse(',');
    }

    /** The position of the header among a file's first rows. */
    static int findHeader(List<List<String>> rows, Predicate<List<String>> isKnownHeader) {
        return IntStream.range(0, rows.size())
                .filter(i -> isKnownHeader.test(rows.get(i)))
                .findFirst()
                .orElseGet(() -> findUnknownHeader(rows));
    }

    /** Whether skipping this row as a title could lose a refund. */
    static boolean mayBeData(List<String> row) {
        return filledCells(row) > MAX_CELLS_OF_TITLE && row.stream().anyMatch(TableStart::isValue);
    }

    /** This happens when a spreadsheet that expects another delimiter opens and saves the file. */
    static boolean isInOneCell(List<String> row) {
        return row.size() == 1
                && row.getFirst().chars().filter(c -> c == ',' || c == ';').count() > 1;
    }

    /** The first row, unless a later one is wider than all rows above it, and has names where the next row has values. */
    private static int findUnknownHeader(List<List<String>> rows) {
        int header = 0;
        long widest = 0;
        for (int i = 0; i + 1 < rows.size(); i++) {
            if (filledCells(rows.get(i)) > widest) {
                widest = filledCells(rows.get(i));
                header = namesValues(rows.get(i), rows.get(i + 1)) ? i : header;
            }
        }
        return header;
    }

    private static boolean namesValues(List<String> row, List<String> next) {
        List<String> aboveValues = IntStream.range(0, Math.min(row.size(), next.size()))
                .filter(i -> isValue(next.get(i)) && !row.get(i).isBlank())
                .mapToObj(row::get)
                .toList();
        return !aboveValues.isEmpty() && aboveValues.stream().noneMatch(TableStart::isValue);
    }

    private static boolean isValue(String cell) {
        return VALUE.matcher(cell.strip()).matches();
    }

    private static long filledCells(List<String> row) {
        return row.stream().filter(cell -> !cell.isBlank()).count();
    }
}

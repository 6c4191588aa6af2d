package dev.refundfence.app.batch;

import dev.refundfence.core.Truncate;
import dev.refundfence.csv.CsvFile;
import dev.refundfence.csv.CsvRow;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * What an export holds, for a person who is to say which column is which. Its texts are the file's, and so are untrusted.
 *
 * @param lines without the header and empty rows
 * @param statusColumn the column whose values {@code statuses} counts; empty for none
 * @param statuses at most 30, in the file's order
 */
public record ExportSummary(
        String name, int lines, List<Column> columns, String statusColumn, List<Status> statuses, Guess guess) {
    private static final int MAX_SAMPLES = 3;
    private static final int MAX_SAMPLE_LENGTH = 40;
    private static final int MAX_STATUSES = 30;
    private static final Pattern STRIPES_ID = Pattern.compile("(ch|py|pi)_\\w+");
    private static final Pattern MOLLIES_ID = Pattern.compile("tr_\\w+");

    /** {@code samples}: its first different values, shortened; empty if every cell is. */
    public record Column(String name, List<String> samples) {}

    /** {@code word} is the status as {@link ExportMapping#statuses} takes it. */
    public record Status(String word, String asWritten, int lines, boolean isLeftOutByDefault) {}

    /**
     * What the file looks like, for the person to confirm. Each part is empty if unknown.
     *
     * @param currency only if every line has the same
     */
    public record Guess(
            String provider, String idColumn, String amountColumn, String currencyColumn, String currency) {}

    /**
     * Reads the whole file, and throws a {@link RefusedFileException} if it is damaged.
     *
     * @param chosenStatusColumn null for the column with a usual name
     */
    static ExportSummary read(String name, CsvFile csv, @Nullable String chosenStatusColumn) {
        ExportColumns names = ExportColumns.of(csv);
        csv.allowUnnamedColumns();
        csv.allowUndecodable();
        String statusColumn =
                chosenStatusColumn == null ? names.usualStatusColumn() : names.firstOf(chosenStatusColumn);
        int statusPosition = names.positionOf(statusColumn);
        List<Column> columns = names.names().stream()
                .map(column -> new Column(column, new ArrayList<>()))
                .toList();
        Map<String, Status> statuses = new LinkedHashMap<>();
        int lines = 0;
        for (CsvRow row = BatchFileParser.firstRow(csv); row != null; row = csv.next()) {
            BatchFileParser.requireIntact(row, ++lines);
            for (int i = 0; i < columns.size(); i++) {
                addSample(columns.get(i).samples(), row.cell(i));
            }
            if (statusPosition != ExportColumns.NONE) {
                count(statuses, row.cell(statusPosition));
            }
        }
        return new ExportSummary(
                name, lines, columns, statusColumn, List.copyOf(statuses.values()), guess(names, columns));
    }

    private static void addSample(List<String> samples, String cell) {
        if (samples.size() < MAX_SAMPLES && !cell.isEmpty()) {
            String sample = Truncate.text(cell, MAX_SAMPLE_LENGTH);
            if (!samples.contains(sample)) {
                samples.add(sample);
            }
        }
    }

    private static void count(Map<String, Status> statuses, String cell) {
        String word = ExportColumns.statusWord(cell);
        Status seen = statuses.get(word);
        if (seen != null) {
            statuses.put(word, new Status(word, seen.asWritten(), seen.lines() + 1, seen.isLeftOutByDefault()));
        } else if (statuses.size() < MAX_STATUSES) {
            statuses.put(
                    word,
                    new Status(
                            word, Truncate.text(cell, MAX_SAMPLE_LENGTH), 1, ExportColumns.isLeftOutByDefault(word)));
        }
    }

    // Stripe's and Mollie's ids show whose they are, in a shop system's export too. Adyen's and PayPal's columns are
    // known by name.
    private static Guess guess(ExportColumns names, List<Column> columns) {
        String amount = names.firstOf("amount", "gross", "main amount", "value", "total", "order total");
        String currencyColumn = names.firstOf("currency", "main currency", "order currency");
        List<String> currencies = currencyColumn.isEmpty()
                ? List.of()
                : columns.get(names.positionOf(currencyColumn)).samples();
        String currency = currencies.size() == 1 ? currencies.getFirst().toUpperCase(Locale.ROOT) : "";
        Map<String, String> idColumnByProvider = new LinkedHashMap<>();
        idColumnByProvider.put("stripe", firstColumnWith(STRIPES_ID, columns));
        idColumnByProvider.put("mollie", firstColumnWith(MOLLIES_ID, columns));
        idColumnByProvider.put("adyen", names.firstOf("psp reference"));
        idColumnByProvider.put("paypal", names.firstOf("gross").isEmpty() ? "" : names.firstOf("transaction id"));
        return idColumnByProvider.entrySet().stream()
                .filter(id -> !id.getValue().isEmpty())
                .map(id -> new Guess(id.getKey(), id.getValue(), amount, currencyColumn, currency))
                .findFirst()
                .orElse(new Guess("", "", amount, currencyColumn, currency));
    }

    private static String firstColumnWith(Pattern id, List<Column> columns) {
        return columns.stream()
                .filter(column ->
                        !column.samples().isEmpty() && column.samples().stream().allMatch(id.asMatchPredicate()))
                .map(Column::name)
                .findFirst()
                .orElse("");
    }
}

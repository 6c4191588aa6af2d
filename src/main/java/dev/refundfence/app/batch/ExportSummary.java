package dev.refundfence.app.batch;

import dev.refundfence.core.Truncate;
import dev.refundfence.csv.CsvFile;
import dev.refundfence.engine.worker.Providers;
import dev.refundfence.provider.ExportFormat;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A summary of an export, shown to the uploader who maps its columns. Its texts come from the file, so they are untrusted.
 *
 * @param lines without the header and empty rows
 * @param statusColumn the column whose values {@code statuses} counts; empty for none
 * @param statuses at most 30, in the file's order. Rows that are certainly not payments are not counted
 */
public record ExportSummary(
        String name, int lines, List<Column> columns, String statusColumn, List<Status> statuses, Guess guess) {
    private static final int MAX_SAMPLES = 3;
    private static final int MAX_SAMPLE_LENGTH = 40;
    private static final int MAX_STATUSES = 30;

    /** {@code samples} has the column's first few distinct values, shortened. It is empty if all cells are empty. */
    public record Column(String name, List<String> samples) {}

    /** {@code word} is the status in the form that {@link ExportMapping#statuses} expects. */
    public record Status(String word, String asWritten, int lines, boolean isLeftOutByDefault) {}

    /**
     * The suggested mapping, for the uploader to confirm. Each part is empty if unknown.
     *
     * @param currency only if every line has the same
     */
    public record Guess(
            String provider,
            String idColumn,
            String amountColumn,
            String currencyColumn,
            String currency,
            String orderNumberColumn) {}

    /**
     * Reads the whole file, and throws an {@link InvalidFileException} if it is damaged.
     *
     * @param chosenStatusColumn null to detect the column by its name
     */
    static ExportSummary read(
            String name, UploadedTable table, Providers providers, @Nullable String chosenStatusColumn)
            throws IOException {
        ExportColumns names;
        List<Column> columns;
        int lines;
        try (CsvFile csv = table.openCsv()) {
            names = ExportColumns.of(csv);
            columns = names.names().stream()
                    .map(column -> new Column(column, new ArrayList<>()))
                    .toList();
            lines = BatchFileParser.forEachExportRow(csv, row -> {
                for (int i = 0; i < columns.size(); i++) {
                    addSample(columns.get(i).samples(), row.cell(i));
                }
            });
        }
        List<String> likelyProviders = findLikelyProviders(names, columns, providers);
        ExportFormat format = likelyProviders.isEmpty()
                ? ExportFormat.NONE
                : providers.get(likelyProviders.getFirst()).exportFormat();
        var export = new RecognizedExport(names, format);
        String statusColumn = chosenStatusColumn == null ? export.statusColumn() : names.firstOf(chosenStatusColumn);
        var guess = new Guess(
                // With two accounts at one provider, only the uploader knows which account received the payments.
                likelyProviders.size() == 1 ? likelyProviders.getFirst() : "",
                export.isFromProvider() ? export.providerPaymentIdColumn() : firstColumnWithIds(format, columns),
                export.amountColumn(),
                export.currencyColumn(),
                onlyCurrency(export.currencyColumn(), columns),
                export.orderNumberColumn());
        return new ExportSummary(
                name,
                lines,
                columns,
                statusColumn,
                countStatuses(table, export, names.positionOf(statusColumn)),
                guess);
    }

    private static void addSample(List<String> samples, String cell) {
        if (samples.size() < MAX_SAMPLES && !cell.isEmpty()) {
            String sample = Truncate.text(cell, MAX_SAMPLE_LENGTH);
            if (!samples.contains(sample)) {
                samples.add(sample);
            }
        }
    }

    private static List<Status> countStatuses(UploadedTable table, RecognizedExport export, int column)
            throws IOException {
        if (column == ExportColumns.NONE) {
            return List.of();
        }
        Map<String, Status> statuses = new LinkedHashMap<>();
        try (CsvFile csv = table.openCsv()) {
            BatchFileParser.forEachExportRow(csv, row -> {
                if (export.whyNotAPayment(row) == null) {
                    count(statuses, row.cell(column), export);
                }
            });
        }
        return List.copyOf(statuses.values());
    }

    private static void count(Map<String, Status> statuses, String cell, RecognizedExport export) {
        String word = RecognizedExport.statusWord(cell);
        Status seen = statuses.get(word);
        if (seen != null) {
            statuses.put(word, new Status(word, seen.asWritten(), seen.lines() + 1, seen.isLeftOutByDefault()));
        } else if (statuses.size() < MAX_STATUSES) {
            statuses.put(
                    word, new Status(word, Truncate.text(cell, MAX_SAMPLE_LENGTH), 1, export.isLeftOutByDefault(word)));
        }
    }

    /** The providers that recognize the header. If none does, those whose ids fill a column, as in a shop system's export. */
    private static List<String> findLikelyProviders(ExportColumns names, List<Column> columns, Providers providers) {
        List<String> exporters = RecognizedExport.findExporters(names, providers);
        if (!exporters.isEmpty()) {
            return exporters;
        }
        return providers.names().stream()
                .filter(provider -> !firstColumnWithIds(providers.get(provider).exportFormat(), columns)
                        .isEmpty())
                .sorted()
                .toList();
    }

    private static String onlyCurrency(String currencyColumn, List<Column> columns) {
        return columns.stream()
                .filter(column ->
                        column.name().equals(currencyColumn) && column.samples().size() == 1)
                .map(column -> column.samples().getFirst().toUpperCase(Locale.ROOT))
                .findFirst()
                .orElse("");
    }

    private static String firstColumnWithIds(ExportFormat format, List<Column> columns) {
        return columns.stream()
                .filter(column ->
                        !column.samples().isEmpty() && column.samples().stream().allMatch(format::isPaymentId))
                .map(Column::name)
                .findFirst()
                .orElse("");
    }
}

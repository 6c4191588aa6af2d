package dev.refundfence.csv;

import dev.refundfence.core.Truncate;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** One row of a {@link CsvFile}. Reading an invalid value, or a named field of a malformed row, throws {@link IllegalArgumentException}. */
public final class CsvRow {

    private static final Pattern TOTALS_LABEL = Pattern.compile("(?i)(totals?|合計|總計):?");

    private static final Pattern WHOLE_NUMBER = Pattern.compile("[-+]?\\d{1,18}");

    private final long number;
    private final List<String> cells;
    private final Map<String, String> fields;
    private final @Nullable FileError error;
    private final boolean endsWithoutLineBreak;

    CsvRow(
            long number,
            List<String> cells,
            Map<String, String> fields,
            @Nullable FileError error,
            boolean endsWithoutLineBreak) {
        this.endsWithoutLineBreak = endsWithoutLineBreak;
        this.cells = cells;
        this.number = number;
        this.fields = fields;
        this.error = error;
    }

    /** The row number as in a spreadsheet: from 1, counting the header and empty rows. */
    public long number() {
        return number;
    }

    /** Returns a cell by its position from 0, even if the row does not fit the header; empty beyond its end. */
    public String cell(int position) {
        if (cells.isEmpty()) {
            requireWellFormed();
        }
        return position < cells.size() ? cells.get(position).strip() : "";
    }

    /** The number of cells, including empty ones. */
    public int size() {
        return cells.size();
    }

    /** Whether the file ends in this cell, without a line break or a closing quote. Its {@code 10} may then have been {@code 105.00}. */
    public boolean mayBeCutOff(int position) {
        return endsWithoutLineBreak && position == cells.size() - 1;
    }

    /** Whether the first cell is a label such as "Total". */
    public boolean isTotals() {
        return TOTALS_LABEL.matcher(cell(0)).matches();
    }

    /** The cells as they were written, including empty ones. */
    public List<String> cells() {
        return cells;
    }

    /** The text of {@link #malformation}. */
    public @Nullable String error() {
        return error == null ? null : error.text();
    }

    /** Why the row is malformed; null if it is not. */
    public @Nullable FileError malformation() {
        return error;
    }

    private void requireWellFormed() {
        if (error != null) {
            throw new FileErrorException(List.of(error));
        }
    }

    /** Returns the field; empty if the column is missing. */
    public String text(String name) {
        requireWellFormed();
        return fields.getOrDefault(name, "");
    }

    /** Returns the field; null if it is missing or empty. */
    public @Nullable String optional(String name) {
        return text(name).isEmpty() ? null : text(name);
    }

    /** Parses the field as an amount in minor units. */
    public long minorUnits(String name) {
        String number = Numbers.plain(TextFiles.halfWidth(text(name)));
        if (!WHOLE_NUMBER.matcher(number).matches()) {
            throw FileError.Kind.INVALID_MINOR_UNITS.exception(name, "'" + Truncate.code(text(name)) + "'");
        }
        return Long.parseLong(number);
    }
}

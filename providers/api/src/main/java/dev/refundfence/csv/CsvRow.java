package dev.refundfence.csv;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** One row of a {@link CsvFile}. Reading an invalid value, or a named field of a malformed row, throws {@link IllegalArgumentException}. */
public final class CsvRow {

    private final long number;
    private final List<String> cells;
    private final Map<String, String> fields;
    private final @Nullable String error;

    CsvRow(long number, List<String> cells, Map<String, String> fields, @Nullable String error) {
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
            throw new IllegalArgumentException(error);
        }
        return position < cells.size() ? cells.get(position).strip() : "";
    }

    List<String> cells() {
        return cells;
    }

    /** Why the row is malformed; null if it is not. */
    public @Nullable String error() {
        return error;
    }

    /** Returns the field; empty if the column is missing. */
    public String text(String name) {
        if (error != null) {
            throw new IllegalArgumentException(error);
        }
        return fields.getOrDefault(name, "");
    }

    /** Returns the field; null if it is missing or empty. */
    public @Nullable String optional(String name) {
        return text(name).isEmpty() ? null : text(name);
    }

    /** Parses the field as an amount in minor units. */
    public long minorUnits(String name) {
        try {
            return Long.parseLong(text(name));
        } catch (NumberFormatException invalid) {
            throw new IllegalArgumentException(
                    name + " must be a whole number of minor units (1500 for 15.00 EUR), but is '" + text(name) + "'",
                    invalid);
        }
    }
}

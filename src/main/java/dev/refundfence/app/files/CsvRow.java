package dev.refundfence.app.files;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/** One row of a {@link CsvFile}. Reading a wrong field, or any field of a malformed row, throws an {@link IllegalArgumentException}. */
public final class CsvRow {

    private final long number;
    private final Map<String, String> fields;
    private final @Nullable String fault;

    CsvRow(long number, Map<String, String> fields, @Nullable String fault) {
        this.number = number;
        this.fields = fields;
        this.fault = fault;
    }

    /** The row number as in a spreadsheet: from 1, counting the header and empty rows. */
    public long number() {
        return number;
    }

    /** Returns the field; empty if the column is missing. */
    public String text(String name) {
        if (fault != null) {
            throw new IllegalArgumentException(fault);
        }
        return fields.getOrDefault(name, "");
    }

    /** Returns the field; null if it is missing or empty. */
    public @Nullable String optional(String name) {
        return text(name).isEmpty() ? null : text(name);
    }

    /** Parses the field as an amount in minor units. */
    public long whole(String name) {
        try {
            return Long.parseLong(text(name));
        } catch (NumberFormatException wrong) {
            throw new IllegalArgumentException(
                    name + " must be a whole number of minor units (1500 for 15.00 EUR), but is '" + text(name) + "'",
                    wrong);
        }
    }
}

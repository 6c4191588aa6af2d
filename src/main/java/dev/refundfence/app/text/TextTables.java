package dev.refundfence.app.text;

import dev.refundfence.core.Truncate;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import tools.jackson.databind.JsonNode;

/** Prints JSON as text tables. */
public final class TextTables {

    private static final int MAX_CELL_WIDTH = 60;

    private TextTables() {}

    /** Prints an object with one field per line, omitting nulls. */
    public static void printFields(PrintWriter out, JsonNode object) {
        object.properties().stream()
                .filter(field -> !field.getValue().isNull())
                .forEach(field -> out.printf("  %-20s %s%n", field.getKey(), sanitize(asText(field.getValue()))));
        out.flush();
    }

    /** Prints a table with a title, or nothing if there are no rows. */
    public static void printSection(PrintWriter out, String title, JsonNode rows, String columns) {
        if (!rows.isEmpty()) {
            out.println();
            out.println(title);
            print(out, rows, columns);
        }
    }

    /** Prints a table. {@code fields}: the columns' JSON field names, separated by spaces. */
    public static void print(PrintWriter out, JsonNode rows, String fields) {
        List<String> columns = List.of(fields.split(" "));
        List<List<String>> lines = new ArrayList<>();
        lines.add(columns.stream()
                .map(name -> name.toUpperCase(Locale.ROOT).replace('_', ' '))
                .toList());
        rows.forEach(row ->
                lines.add(columns.stream().map(name -> cellText(row.path(name))).toList()));
        int[] widths = new int[columns.size()];
        lines.forEach(line ->
                Arrays.setAll(widths, i -> Math.max(widths[i], line.get(i).length())));
        for (List<String> line : lines) {
            StringBuilder text = new StringBuilder("  ");
            for (int i = 0; i < line.size(); i++) {
                text.append(line.get(i))
                        .append(" ".repeat(widths[i] - line.get(i).length() + 2));
            }
            out.println(text.toString().stripTrailing());
        }
        out.flush();
    }

    private static String cellText(JsonNode value) {
        String text = value.isNull() || value.isMissingNode() ? "-" : sanitize(asText(value));
        return Truncate.abbreviate(text, MAX_CELL_WIDTH);
    }

    private static String asText(JsonNode value) {
        return value.asString(value.toString());
    }

    /** Replaces control characters, so that text from providers and users cannot control the terminal. */
    public static String sanitize(String text) {
        return text.codePoints()
                .map(point ->
                        Character.isISOControl(point) || Character.getType(point) == Character.FORMAT ? '?' : point)
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                .toString();
    }
}

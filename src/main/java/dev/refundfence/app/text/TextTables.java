package dev.refundfence.app.text;

import dev.refundfence.core.Truncate;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** Prints text tables. */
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

    private static String asText(JsonNode value) {
        return value.asString(value.toString());
    }

    /** Prints a table whose rows have one cell for each heading. */
    public static void print(PrintWriter out, List<String> headings, List<List<String>> rows) {
        List<List<String>> lines = new ArrayList<>(List.of(headings));
        rows.forEach(row -> lines.add(row.stream()
                .map(cell -> Truncate.abbreviate(sanitize(cell), MAX_CELL_WIDTH))
                .toList()));
        int[] widths = new int[headings.size()];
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

    /** Replaces control characters, so that text from providers and users cannot control the terminal. */
    public static String sanitize(String text) {
        return text.codePoints()
                .map(point ->
                        Character.isISOControl(point) || Character.getType(point) == Character.FORMAT ? '?' : point)
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                .toString();
    }
}

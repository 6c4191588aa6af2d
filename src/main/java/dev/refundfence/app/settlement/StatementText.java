package dev.refundfence.app.settlement;

import dev.refundfence.app.settings.InstalledProviders;
import dev.refundfence.app.text.TextTables;
import dev.refundfence.core.Money;
import dev.refundfence.engine.settlement.DifferenceKind;
import dev.refundfence.engine.settlement.Statement;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;

/** Prints a statement (how a settlement file differs from our records), given as the operator API's JSON, as plain text. */
public record StatementText(PrintWriter out, JsonNode statement) {

    private static final DateTimeFormatter TIME_FORMAT =
            DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm 'UTC'", Locale.ROOT).withZone(ZoneOffset.UTC);
    private static final List<String> TOTAL_COLUMNS =
            List.of("refunded_in_file", "refunded_in_books", "came_back_in_file", "came_back_in_books", "carried_over");

    private static final JsonMapper SNAKE_CASE_MAPPER = JsonMapper.builder()
            .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
            .build();

    /** The text that {@code ./refunds settlement} prints for this statement. */
    public static String of(Statement statement) {
        StringWriter text = new StringWriter();
        new StatementText(new PrintWriter(text), SNAKE_CASE_MAPPER.valueToTree(statement)).print();
        return text.toString();
    }

    public void print() {
        JsonNode file = statement.path("file");
        JsonNode content = file.path("content");
        printLine("Settlement statement of " + text(content, "provider") + ", account " + text(content, "account"));
        printLine("  file      " + text(content, "name") + " (" + text(content, "format") + ", "
                + text(content, "refund_lines") + " refund lines)");
        printLine("  SHA-256   " + text(content, "sha256"));
        printLine("  uploaded  " + formatTime(file, "uploaded_at") + " by " + text(file, "uploaded_by"));
        String period = statement.hasNonNull("period_from")
                ? formatTime(statement, "period_from") + " to " + formatTime(statement, "period_until")
                : "unknown";
        printLine("  period    " + period + ", compared at " + formatTime(statement, "made_at"));
        if (content.hasNonNull("ignored_warning")) {
            printLine("  forced    although " + text(content, "ignored_warning"));
        }
        if (content.hasNonNull("skipped_rows")) {
            printLine("  skipped   " + text(content, "skipped_rows")
                    + ": these rows may be refunds or disputes, so check them in the file");
        }
        if (!InstalledProviders.hasEndMarker(text(content, "format"))) {
            printLine(
                    "  This file format does not show whether the file is complete. Use --refunds N to check it against the"
                            + " provider's summary.");
        }
        if (statement.path("booked_after_last_row").asLong() > 0) {
            printLine("  " + text(statement, "booked_after_last_row")
                    + " refunds were recorded as paid after the file's last row, and are not in any file yet.");
        }
        printTotals();
        statement.path("counts").forEach(this::printDifferences);
        long open = statement.path("open").asLong();
        printLine("");
        long awaited = statement
                .path("counts")
                .valueStream()
                .filter(kind -> List.of(DifferenceKind.NOT_YET.word(), DifferenceKind.BEFORE_PERIOD.word())
                        .contains(text(kind, "name")))
                .mapToLong(kind -> kind.path("count").asLong())
                .sum();
        if (open > 0) {
            printLine(open + (open == 1 ? " difference is open." : " differences are open."));
        } else if (awaited > 0) {
            printLine(awaited + (awaited == 1 ? " refund or return is" : " refunds or returns are")
                    + " not yet in any settlement file.");
        } else {
            printLine("No open differences.");
        }
    }

    private void printTotals() {
        ArrayNode rows = JsonNodeFactory.instance.arrayNode();
        for (JsonNode total : statement.path("totals")) {
            var row = rows.addObject();
            for (String sum : TOTAL_COLUMNS) {
                long count = total.path(sum).path("count").asLong();
                Money amount = new Money(total.path(sum).path("minor").asLong(), text(total, "currency"));
                row.put(totalHeading(sum), count == 0 ? "-" : amount + " (" + count + ")");
            }
        }
        TextTables.printSection(
                out, "Totals (and number of refunds)", rows, totalHeading(String.join(" ", TOTAL_COLUMNS)));
        if (statement.path("amounts_not_compared").asLong() > 0) {
            printLine("  The file has " + text(statement, "amounts_not_compared")
                    + " refunds only in the payout's currency, so their"
                    + " amounts were not compared. Download it with all columns.");
        }
        if (statement.path("refunds_before_since").asLong() > 0) {
            printLine("  Excluded by --since: " + text(statement, "refunds_before_since") + " refunds in the file.");
        }
    }

    /** Replaces the terms in JSON field names with those that the desk uses. */
    private static String totalHeading(String fields) {
        return fields.replace("came_back", "returned").replace("in_books", "in_records");
    }

    private void printDifferences(JsonNode kind) {
        ArrayNode rows = JsonNodeFactory.instance.arrayNode();
        List<JsonNode> differences = statement
                .path("differences")
                .valueStream()
                .filter(difference -> difference.path("name").equals(kind.path("name")))
                .toList();
        for (JsonNode difference : differences) {
            JsonNode books = difference.path("in_books");
            rows.addObject()
                    .put("open", difference.path("open").asBoolean() ? "yes" : "no")
                    .put("refund_id", text(difference, "provider_refund_id"))
                    .put("line", text(difference, "line"))
                    .put("in_file", formatMoney(difference.path("in_file")))
                    .put(
                            "in_records",
                            formatMoney(books.path("amount"))
                                    + (difference.path("is_return").asBoolean() ? " returned" : ""))
                    .put("state", text(books, "state"))
                    .put(
                            "our_refund",
                            books.isObject() && !books.hasNonNull("operation_key")
                                    ? "external refund"
                                    : text(books, "operation_key"));
        }
        printLine("");
        printLine(text(kind, "title") + " [" + text(kind, "name") + "]: " + text(kind, "count") + ", of which "
                + text(kind, "open") + " open");
        printLine("  " + text(kind, "advice"));
        TextTables.print(out, rows, "open refund_id line in_file in_records state our_refund");
        for (JsonNode difference : differences) {
            JsonNode given = difference.path("explanation");
            if (given.isObject()) {
                printLine("  " + text(difference, "provider_refund_id") + " explained by " + text(given, "by") + ", "
                        + formatTime(given, "at") + ": " + text(given, "reason"));
            }
        }
        if (kind.path("not_listed").asLong() > 0) {
            printLine("  and " + text(kind, "not_listed") + " more, which will be listed after you resolve these");
        }
    }

    private void printLine(String text) {
        out.println(TextTables.sanitize(text));
    }

    private static String formatMoney(JsonNode money) {
        return money.isObject() ? new Money(money.path("minor").asLong(), text(money, "currency")).toString() : "-";
    }

    private static String formatTime(JsonNode object, String field) {
        return TIME_FORMAT.format(Instant.parse(text(object, field)));
    }

    private static String text(JsonNode object, String field) {
        return object.hasNonNull(field) ? object.path(field).asString() : "-";
    }
}

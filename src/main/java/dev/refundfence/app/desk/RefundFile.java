package dev.refundfence.app.desk;

import static dev.refundfence.app.operator.ApprovalService.MOST_LINES;

import dev.refundfence.app.operator.ApprovalService.Line;
import dev.refundfence.core.Money;
import dev.refundfence.core.OperationKey;
import dev.refundfence.csv.Columns;
import dev.refundfence.csv.CsvFile;
import dev.refundfence.csv.CsvRow;
import dev.refundfence.csv.TextFiles;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads a file of refunds as {@code ./refunds submit} takes it, or with {@code amount} in major units. */
final class RefundFile {

    private RefundFile() {}

    /** A line, or else why it cannot be read. {@code number} counts as a spreadsheet does. */
    record Row(long number, @Nullable Line line, @Nullable String fault) {}

    /** Throws {@link IllegalArgumentException} if the file is refused as a whole. */
    static List<Row> read(byte[] bytes, String scope) throws IOException {
        try (CsvFile file = new CsvFile(TextFiles.open(new ByteArrayInputStream(bytes)))) {
            boolean inMinor = file.header().contains("amount_minor");
            Columns columns = new Columns(
                    List.of("operation_key", "payment_id", inMinor ? "amount_minor" : "amount", "currency"),
                    List.of("reason"));
            List<String> faults = columns.faults(file.header());
            if (!faults.isEmpty()) {
                throw new IllegalArgumentException(
                        "the first line must be " + columns + "; " + String.join("; ", faults));
            }
            List<Row> rows = new ArrayList<>();
            Map<String, Long> keys = new HashMap<>();
            for (CsvRow row = file.next(); row != null && rows.size() <= MOST_LINES; row = file.next()) {
                rows.add(row(row, scope, inMinor, keys));
            }
            if (rows.isEmpty() || rows.size() > MOST_LINES) {
                throw new IllegalArgumentException("a file must have 1 to " + MOST_LINES + " refunds");
            }
            return rows;
        }
    }

    private static Row row(CsvRow row, String scope, boolean inMinor, Map<String, Long> keys) {
        try {
            String key = row.text("operation_key");
            if (!OperationKey.isValid(key) || !OperationKey.isValid(row.text("payment_id"))) {
                throw new IllegalArgumentException(
                        "the operation_key and the payment_id must each be " + OperationKey.RULE);
            }
            String currency = row.text("currency").toUpperCase(Locale.ROOT);
            if (!Money.isCurrency(currency)) {
                throw new IllegalArgumentException("the currency must be a code of three letters, such as EUR");
            }
            long minor = inMinor
                    ? row.whole("amount_minor")
                    : Money.typed(row.text("amount"), currency).minor();
            Line line = new Line(scope, key, row.text("payment_id"), minor, currency, row.optional("reason"));
            Long earlier = keys.putIfAbsent(key, row.number());
            return new Row(
                    row.number(),
                    line,
                    earlier == null ? null : "Line " + earlier + " has the same key. Each refund needs its own.");
        } catch (IllegalArgumentException wrong) {
            return new Row(row.number(), null, ErrorPages.sentence(String.valueOf(wrong.getMessage())));
        }
    }
}

package dev.refundfence.app.desk;

import dev.refundfence.app.text.Amounts;
import static dev.refundfence.app.desk.Words.say;
import static dev.refundfence.app.operator.RefundRequestService.MOST_LINES;

import dev.refundfence.app.operator.RefundRequestService.Line;
import dev.refundfence.core.Money;
import dev.refundfence.core.OperationKey;
import dev.refundfence.csv.Columns;
import dev.refundfence.csv.CsvFile;
import dev.refundfence.csv.CsvRow;
import dev.refundfence.csv.TextFiles;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.util.FileCopyUtils;

/** Reads a file of refunds as {@code ./refunds submit} takes it, or with {@code amount} in major units. */
final class RefundFile {

    private RefundFile() {}

    /** A line, or else why it cannot be read. {@code number} counts as a spreadsheet does. */
    record Row(long number, @Nullable Line line, @Nullable Told fault) {}

    /** The file is refused as a whole. */
    static final class Unreadable extends IllegalArgumentException {

        private static final long serialVersionUID = 1;

        private final String words;
        private final String english;

        private Unreadable(String words, String english) {
            super(words + english);
            this.words = words;
            this.english = english;
        }

        Told why() {
            return new Told(words, english);
        }
    }

    /** Throws {@link Unreadable} if the file is refused as a whole. */
    static List<Row> read(byte[] bytes, String scope) throws IOException {
        try (CsvFile file = open(bytes)) {
            boolean inMinor = file.header().contains("amount_minor");
            Columns columns = new Columns(
                    List.of("operation_key", "payment_id", inMinor ? "amount_minor" : "amount", "currency"),
                    List.of("reason"));
            List<String> faults = columns.faults(file.header());
            if (!faults.isEmpty()) {
                throw new Unreadable(say("ask_file.header", columns), String.join("; ", faults) + ".");
            }
            List<Row> rows = new ArrayList<>();
            Map<String, Long> keys = new HashMap<>();
            for (CsvRow row = file.next(); row != null && rows.size() <= MOST_LINES; row = file.next()) {
                rows.add(row(row, scope, inMinor, keys));
            }
            if (rows.isEmpty() || rows.size() > MOST_LINES) {
                throw new Unreadable(say("ask_file.size", MOST_LINES), "");
            }
            return rows;
        }
    }

    // In another encoding the lines without such a character could be read, and only a part of the file would be asked
    // for.
    private static CsvFile open(byte[] bytes) throws IOException {
        String text = FileCopyUtils.copyToString(TextFiles.open(new ByteArrayInputStream(bytes)));
        if (TextFiles.isUndecodable(text)) {
            throw new Unreadable(Told.gist("wrong_encoding"), TextFiles.WRONG_ENCODING + ".");
        }
        try {
            return new CsvFile(new BufferedReader(new StringReader(text)));
        } catch (IllegalArgumentException noHeader) {
            throw new Unreadable("", noHeader.getMessage() + ".");
        }
    }

    private static Row refused(CsvRow row, String why) {
        return new Row(row.number(), null, Told.of(why));
    }

    private static Row row(CsvRow row, String scope, boolean inMinor, Map<String, Long> keys) {
        try {
            String key = row.text("operation_key");
            if (!OperationKey.isValid(key) || !OperationKey.isValid(row.text("payment_id"))) {
                return new Row(row.number(), null, new Told(say("ask_file.bad_key"), OperationKey.RULE + "."));
            }
            String currency = row.text("currency").toUpperCase(Locale.ROOT);
            if (!Money.isCurrency(currency)) {
                return refused(row, say("ask_file.bad_currency"));
            }
            Money typed = inMinor
                    ? new Money(row.whole("amount_minor"), currency)
                    : Amounts.parse(row.text("amount"), currency);
            if (typed == null) {
                return refused(row, TypedAmount.rule(currency));
            }
            Line line = new Line(scope, key, row.text("payment_id"), typed.minor(), currency, row.optional("reason"));
            Long earlier = keys.putIfAbsent(key, row.number());
            return new Row(row.number(), line, earlier == null ? null : Told.of(say("ask_file.same_key", earlier)));
        } catch (IllegalArgumentException wrong) {
            return new Row(
                    row.number(),
                    null,
                    new Told(Told.gist("line_unreadable"), Told.sentence(String.valueOf(wrong.getMessage()))));
        }
    }
}

package dev.refundfence.app.cli.submit;

import dev.refundfence.app.cli.submit.Order.PaymentLine;
import dev.refundfence.app.cli.submit.Order.RefundLine;
import dev.refundfence.csv.BoundedReader;
import dev.refundfence.csv.Columns;
import dev.refundfence.csv.CsvFile;
import dev.refundfence.csv.CsvRow;
import dev.refundfence.csv.TextFiles;
import dev.refundfence.http.StrictJson;
import java.io.BufferedReader;
import java.io.Closeable;
import java.io.IOException;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Streams the lines of a file, so that it may have any size. Not thread-safe. */
interface Lines extends Closeable {

    /** Returns the next non-empty line; null at the end of the file, and after an unterminated line. */
    @Nullable
    Line next();

    /** Reads CSV. */
    final class CsvLines implements Lines {

        private final CsvFile file;
        private final Kind kind;

        CsvLines(CsvFile file) {
            this.file = file;
            kind = Kind.ofHeader(file.header());
        }

        @Override
        public @Nullable Line next() {
            CsvRow row = file.next();
            return row == null
                    ? null
                    : Line.read(row.number(), () -> kind.ofRow().apply(row));
        }

        @Override
        public void close() throws IOException {
            file.close();
        }
    }

    /** Reads one JSON object per line (NDJSON). */
    final class JsonLines implements Lines {

        private final BoundedReader bounded;
        private final BufferedReader reader;
        private @Nullable Kind kind;
        private long number;
        private boolean broken;

        JsonLines(Reader file) {
            bounded = new BoundedReader(file);
            reader = new BufferedReader(bounded);
        }

        @Override
        public @Nullable Line next() {
            try {
                return broken ? null : read();
            } catch (IOException unreadable) {
                broken = true;
                return new Line.Bad(number + 1, "" + unreadable.getMessage());
            }
        }

        private @Nullable Line read() throws IOException {
            for (String text = reader.readLine(); text != null; text = reader.readLine()) {
                bounded.lineEnded();
                number++;
                if (!text.isBlank()) {
                    return line(text);
                }
            }
            return null;
        }

        private Line line(String text) {
            if (TextFiles.isUndecodable(text)) {
                return new Line.Bad(number, TextFiles.WRONG_ENCODING);
            }
            Kind known = kind == null ? Kind.ofJson(text) : kind;
            kind = known;
            return Line.read(number, () -> StrictJson.read(text.getBytes(StandardCharsets.UTF_8), known.type()));
        }

        @Override
        public void close() throws IOException {
            reader.close();
        }
    }

    /**
     * Whether a file holds refunds or payments. It cannot mix them, because a payment must be registered before its
     * refunds.
     *
     * @param columns the CSV columns
     * @param type the class that a JSON line is parsed into
     * @param ofRow parses a CSV row
     */
    record Kind(Columns columns, Class<? extends Order> type, Function<CsvRow, Order> ofRow) {

        static final Kind REFUNDS = new Kind(
                new Columns(List.of("operation_key", "payment_id", "amount_minor", "currency"), List.of("reason")),
                RefundLine.class,
                RefundLine::of);
        static final Kind PAYMENTS = new Kind(
                new Columns(
                        List.of("payment_id", "provider", "provider_payment_id", "captured_minor", "currency"),
                        List.of("provider_account")),
                PaymentLine.class,
                PaymentLine::of);

        /** Detects the kind from a CSV header. Throws {@link IllegalArgumentException} if it matches neither. */
        static Kind ofHeader(List<String> header) {
            boolean isPayments = !header.contains("operation_key")
                    && (header.contains("captured_minor") || header.contains("provider_payment_id"));
            Kind kind = isPayments ? PAYMENTS : REFUNDS;
            List<String> faults = kind.columns.faults(header);
            if (!faults.isEmpty()) {
                throw new IllegalArgumentException(String.join("; ", faults) + ". The header must be " + REFUNDS.columns
                        + " or " + PAYMENTS.columns);
            }
            return kind;
        }

        /** Detects the kind from a JSON line. An unrecognizable line is read as a refund and then fails validation. */
        static Kind ofJson(String line) {
            try {
                JsonNode fields = JsonMapper.shared().readTree(line);
                return fields.has("operation_key") || !fields.has("captured_minor") ? REFUNDS : PAYMENTS;
            } catch (JacksonException broken) {
                return REFUNDS;
            }
        }
    }
}

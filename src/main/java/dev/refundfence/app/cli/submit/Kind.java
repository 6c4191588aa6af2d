package dev.refundfence.app.cli.submit;

import dev.refundfence.app.files.Columns;
import dev.refundfence.app.files.CsvRow;
import java.util.List;
import java.util.function.Function;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * What the lines of a file are; all of one file are the same, because a payment must be known before its refunds.
 *
 * @param columns those of a CSV file
 * @param type what a JSON line is read as
 * @param ofRow what a CSV line is read as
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

    /** By the names in a CSV file's head, in any order. Refuses a head that is neither's with an {@link IllegalArgumentException}. */
    static Kind ofHeader(List<String> header) {
        boolean isPayments = !header.contains("operation_key")
                && (header.contains("captured_minor") || header.contains("provider_payment_id"));
        Kind kind = isPayments ? PAYMENTS : REFUNDS;
        List<String> faults = kind.columns.faults(header);
        if (!faults.isEmpty()) {
            throw new IllegalArgumentException(
                    String.join("; ", faults) + ". The header must be " + REFUNDS.columns + " or " + PAYMENTS.columns);
        }
        return kind;
    }

    /** By the fields of a JSON line; a line that tells nothing is read as a refund, and found faulty as such. */
    static Kind ofJson(String line) {
        try {
            JsonNode fields = JsonMapper.shared().readTree(line);
            return fields.has("operation_key") || !fields.has("captured_minor") ? REFUNDS : PAYMENTS;
        } catch (JacksonException broken) {
            return REFUNDS;
        }
    }
}

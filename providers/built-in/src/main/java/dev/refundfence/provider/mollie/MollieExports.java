package dev.refundfence.provider.mollie;

import dev.refundfence.csv.CsvRow;
import dev.refundfence.provider.ExportFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Mollie's transaction and settlement exports. They list refunds, chargebacks and fees with negative amounts. */
final class MollieExports implements ExportFormat {

    // The description often has the order number, but it is free text and may name the customer.
    private static final Layout TRANSACTIONS = new Layout("id", "amount", "currency", "status", "", false);

    @Override
    public boolean isPaymentId(String text) {
        return MollieRefund.PAYMENT_ID.matcher(text).matches();
    }

    @Override
    public @Nullable Layout recognize(List<String> header) {
        return header.containsAll(List.of("id", "amount", "consumer name", "settlement amount")) ? TRANSACTIONS : null;
    }

    @Override
    public @Nullable String whyNotAPayment(CsvRow row) {
        return row.text("amount").startsWith("-") ? "Amount: negative, so this is not a received payment" : null;
    }

    @Override
    public @Nullable String refundedPaymentId(CsvRow row) {
        return row.text("amount").startsWith("-") && isPaymentId(row.text("id")) ? row.text("id") : null;
    }
}

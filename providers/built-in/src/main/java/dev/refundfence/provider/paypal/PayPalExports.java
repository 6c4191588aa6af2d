package dev.refundfence.provider.paypal;

import dev.refundfence.csv.CsvRow;
import dev.refundfence.provider.ExportFormat;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * PayPal's activity download in English. Besides sales it lists everything else that happened on the account, such as invoices, the
 * merchant's own purchases, holds and withdrawals, mostly with the status Completed. A pending sale can be listed again when it ends.
 */
final class PayPalExports implements ExportFormat {

    private static final Pattern PAYMENT_ID = Pattern.compile("(?=.*\\d)(?=.*[A-Z])[A-Z0-9]{17}");

    // Sales have many types, such as Website Payment and Donation Payment, and PayPal adds new ones. So this lists the
    // other types, and a row of an unknown type is looked up at PayPal.
    private static final Pattern OTHER_TYPE = Pattern.compile(
            "\\b(adjustment|(re)?authori[sz]ation|bonus|buyer credit|cash ?back|chargeback|conversion|correction|deposit"
                    + "|dispute|fee|funding|hold|invoice (received|sent)|item|paypal debit card|refund|release"
                    + "|request (received|sent)|reserve|reversal|transfer|withdrawal)\\b",
            Pattern.CASE_INSENSITIVE);
    private static final Pattern REFUND_TYPE =
            Pattern.compile("\\b(chargeback|refund|reversal)\\b", Pattern.CASE_INSENSITIVE);
    private static final Pattern PAYMENT_TYPE = Pattern.compile("\\bpayment\\b", Pattern.CASE_INSENSITIVE);

    @Override
    public boolean isPaymentId(String text) {
        return PAYMENT_ID.matcher(text).matches();
    }

    @Override
    public @Nullable Layout recognize(List<String> header) {
        // A shop's own export can have Transaction ID and Gross too, with a row for each ticket.
        boolean isFromPayPal = header.contains("transaction id")
                && (header.containsAll(List.of("type", "gross", "fee", "net"))
                        || Stream.of("balance impact", "reference txn id", "from email address")
                                .anyMatch(header::contains));
        return isFromPayPal
                ? new Layout("transaction id", "gross", "currency", "status", "invoice number", true)
                : null;
    }

    @Override
    public @Nullable Status status(String word) {
        return switch (word) {
            case "pending" -> Status.PENDING;
            case "completed" -> Status.CAPTURED;
            default -> null;
        };
    }

    @Override
    public @Nullable String whyNotAPayment(CsvRow row) {
        String type = typeOf(row);
        // A memo does not change the balance. That is also true of a sale that is still pending.
        boolean isOtherMemo = row.text("balance impact").equalsIgnoreCase("memo")
                && !type.isEmpty()
                && !PAYMENT_TYPE.matcher(type).find();
        if (isOtherMemo || OTHER_TYPE.matcher(type).find()) {
            return "Type: " + type + " is not a received payment";
        }
        return isDebit(row) ? "Gross: negative, so this is not a received payment" : null;
    }

    @Override
    public @Nullable String refundedPaymentId(CsvRow row) {
        return isDebit(row) && REFUND_TYPE.matcher(typeOf(row)).find() ? row.optional("reference txn id") : null;
    }

    /** The monthly statement has the type under Description. */
    private static String typeOf(CsvRow row) {
        return row.text(row.optional("type") == null ? "description" : "type");
    }

    /** A personal account's download has Amount instead of Gross. */
    private static boolean isDebit(CsvRow row) {
        return row.text(row.optional("gross") == null ? "amount" : "gross").startsWith("-");
    }
}

package dev.refundfence.app.batch;

import dev.refundfence.csv.CsvRow;
import dev.refundfence.engine.worker.Providers;
import dev.refundfence.provider.ExportFormat;
import dev.refundfence.provider.ExportFormat.Layout;
import dev.refundfence.provider.ExportFormat.Status;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * What we know about an export without asking its uploader. The provider's {@link ExportFormat} is asked first. The fallback is the
 * column names and statuses that are common in shop systems. Methods that return a column name return an empty string if there is no such
 * column.
 */
final class RecognizedExport {
    /** The {@link #statusWord} of an empty cell. */
    private static final String EMPTY_STATUS = "empty";

    private static final Pattern SEPARATORS = Pattern.compile("[\\s_,]+");
    private static final Layout NO_LAYOUT = new Layout("", "", "", "", "", false);

    private final ExportColumns columns;
    private final ExportFormat format;
    private final Layout layout;

    RecognizedExport(ExportColumns columns, ExportFormat format) {
        this.columns = columns;
        this.format = format;
        Layout recognized = columns.layoutIn(format);
        layout = recognized == null ? NO_LAYOUT : recognized;
    }

    /** The names of the providers that recognize the file as their own export, sorted. */
    static List<String> findExporters(ExportColumns columns, Providers providers) {
        return providers.names().stream()
                .filter(name -> columns.layoutIn(providers.get(name).exportFormat()) != null)
                .sorted()
                .toList();
    }

    /** Whether the provider itself has exported the file. */
    boolean isFromProvider() {
        return !layout.equals(NO_LAYOUT);
    }

    boolean hasRowPerStep() {
        return layout.hasRowPerStep();
    }

    String providerPaymentIdColumn() {
        return columns.firstOf(layout.paymentId());
    }

    String amountColumn() {
        return columns.firstOf(
                layout.amount(),
                "amount",
                "gross",
                "total",
                "order total",
                "order_total",
                "order total amount",
                "grand total",
                "amount paid",
                "total paid");
    }

    /**
     * The column that {@code all} is compared with. A price column is used as a fallback, so that a payment that is larger than the price
     * gets a warning.
     */
    String shownAmountColumn() {
        return columns.firstOf(amountColumn(), "price", "ticket price");
    }

    String currencyColumn() {
        return columns.firstOf(layout.currency(), "currency", "order currency", "order_currency");
    }

    /** Shopify has "Financial Status", and WooCommerce "Order Status". */
    String statusColumn() {
        return columns.firstOf(
                layout.status(), "payment status", "financial status", "status", "order status", "record type");
    }

    /** Shopify calls the order number "Name". In any other file, that column holds a customer's name. */
    String orderNumberColumn() {
        boolean isFromShopify = !columns.firstOf("financial status").isEmpty()
                && !columns.firstOf("lineitem name", "lineitem quantity", "fulfillment status")
                        .isEmpty();
        return columns.firstOf(
                layout.orderNumber(),
                "order number",
                "order_number",
                isFromShopify ? "name" : "",
                "order id",
                "order_id");
    }

    /** Null unless the row is certainly something else, such as a withdrawal. */
    @Nullable
    String whyNotAPayment(CsvRow row) {
        return isFromProvider() ? format.whyNotAPayment(row) : null;
    }

    boolean showsNetAmount(CsvRow row) {
        return isFromProvider() && format.showsNetAmount(row);
    }

    /** Null unless the row lists a refund or a chargeback under an id of its own. */
    @Nullable
    String refundedPaymentId(CsvRow row) {
        return isFromProvider() ? format.refundedPaymentId(row) : null;
    }

    /** A status as it is compared: "Partially_Refunded" is "partially refunded". */
    static String statusWord(String cell) {
        String word = SEPARATORS
                .matcher(cell.toLowerCase(Locale.ROOT))
                .replaceAll(" ")
                .strip();
        return word.isEmpty() ? EMPTY_STATUS : word;
    }

    Status meaningOf(String statusWord) {
        Status own = format.status(statusWord);
        return own == null ? commonMeaningOf(statusWord) : own;
    }

    private static Status commonMeaningOf(String statusWord) {
        return switch (statusWord) {
            case EMPTY_STATUS -> Status.NOT_A_PAYMENT;
            case "blocked",
                    "canceled",
                    "cancelled",
                    "created",
                    "declined",
                    "denied",
                    "error",
                    "expired",
                    "failed",
                    "incomplete",
                    "open",
                    "refused",
                    "rejected",
                    "unpaid",
                    "voided",
                    "wc-cancelled",
                    "wc-failed" -> Status.NEVER_PAID;
            case "chargeback",
                    "charged back",
                    "chargedback",
                    "dispute lost",
                    "fully refunded",
                    "refund",
                    "refunded",
                    "reversal",
                    "reversed",
                    "wc-refunded" -> Status.REFUNDED;
            case "partial refund", "partially refunded" -> Status.PARTLY_REFUNDED;
            default -> Status.UNKNOWN;
        };
    }

    /**
     * A pending payment stays in the batch, because it may still be paid. A refunded one does not, because the check would miss a refund
     * by bank transfer, or at a provider that cannot be asked.
     */
    boolean isLeftOutByDefault(String statusWord) {
        return switch (meaningOf(statusWord)) {
            case NOT_A_PAYMENT, NEVER_PAID, REFUNDED -> true;
            case PARTLY_REFUNDED, UNKNOWN, PENDING, SETTLED, CAPTURED -> false;
        };
    }
}

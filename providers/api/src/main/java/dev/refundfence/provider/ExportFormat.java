package dev.refundfence.provider;

import dev.refundfence.csv.CsvRow;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Describes the files that a provider's dashboard exports, so that a merchant can upload one as a batch of refunds.
 *
 * <p>Every method is optional. By default, the uploader maps the columns by hand, and only common statuses such as Failed and Refunded are
 * recognized. All text passed to these methods comes from the file and is untrusted.
 */
public interface ExportFormat {

    /** For a provider whose exports need no special handling. */
    ExportFormat NONE = new ExportFormat() {};

    /** Whether the text looks like one of this provider's payment ids. Used only to preselect the provider and the column. */
    default boolean isPaymentId(String text) {
        return false;
    }

    /**
     * Returns the layout of a file that this provider has exported, and null for any other file.
     *
     * @param header the column names in lower case
     */
    default @Nullable Layout recognize(List<String> header) {
        return null;
    }

    /**
     * Like {@link #recognize}, for a header that it does not know, such as one in another language.
     *
     * @param header the column names in lower case
     * @param row the cells of one of the file's first rows; never more than the header has
     */
    default @Nullable Layout recognizeByRow(List<String> header, List<String> row) {
        return null;
    }

    /**
     * Returns the meaning of one of the provider's own statuses, or null to look it up among the common ones.
     *
     * @param word the status in lower case, with a space in place of each underscore
     */
    default @Nullable Status status(String word) {
        return null;
    }

    /**
     * Returns the reason why a row is not a received payment, such as {@code Type: General Withdrawal}, or null if it may be one. A row
     * with a reason is skipped, whatever its status. When unsure, return null: skipping a real payment leaves its customer unrefunded
     * without any alert.
     */
    default @Nullable String whyNotAPayment(CsvRow row) {
        return null;
    }

    /** Whether a row of a recognized file shows its amount after fees or conversion. That amount is then never refunded. */
    default boolean showsNetAmount(CsvRow row) {
        return false;
    }

    /** If the row is a refund or a chargeback with its own ID, returns the ID of the original payment. Otherwise returns null. */
    default @Nullable String refundedPaymentId(CsvRow row) {
        return null;
    }

    /**
     * The column names of a recognized file, in lower case. If a name is empty or missing from the file, a column with a commonly used name
     * is used instead.
     *
     * @param amount what the customer paid, in major units
     * @param orderNumber the merchant's reference. This column is stored by default, so it must not contain the customer's name
     * @param hasRowPerStep whether a payment gets another row when its status changes. Its rows then become one line of the batch
     */
    record Layout(
            String paymentId,
            String amount,
            String currency,
            String status,
            String orderNumber,
            boolean hasRowPerStep) {}

    /**
     * The meaning of a row's status. If a payment has several rows, its amount is taken from the row whose status is declared last in this
     * enum.
     */
    enum Status {
        /** A fee or a payout, for example. */
        NOT_A_PAYMENT,
        /** The payment failed, expired or was cancelled. */
        NEVER_PAID,
        /** The payment was refunded or charged back. */
        REFUNDED,
        /** The customer may still be owed money: the payment was partly refunded, or its refund failed. */
        PARTLY_REFUNDED,
        /** Nothing is known about the status, so the row is treated as a payment. */
        UNKNOWN,
        /** The payment has started, and may still be paid or fail. */
        PENDING,
        /** The provider has received the money. The row's amount may be converted, or net of fees. */
        SETTLED,
        /** The row's amount was captured. */
        CAPTURED
    }
}

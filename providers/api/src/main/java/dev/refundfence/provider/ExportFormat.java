package dev.refundfence.provider;

import dev.refundfence.csv.CsvRow;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Describes the files that a provider's dashboard exports, so that a merchant can upload one as a batch of refunds. Every method is
 * optional. By default the uploader says which column is which, and only common statuses such as Failed and Refunded are understood.
 * All text comes from the file and is untrusted.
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
     * Returns the meaning of one of the provider's own statuses, or null to look it up among the common ones.
     *
     * @param word the status in lower case, with a space in place of each underscore
     */
    default @Nullable Status status(String word) {
        return null;
    }

    /**
     * Says why a row of a recognized file is not a received payment, such as {@code Type: General Withdrawal}. The row is then left out,
     * whatever its status. Return null if in doubt, because nobody is told about a customer who is left out.
     */
    default @Nullable String whyNotAPayment(CsvRow row) {
        return null;
    }

    /** Whether a row of a recognized file shows its amount after fees or conversion. That amount is then never refunded. */
    default boolean showsNetAmount(CsvRow row) {
        return false;
    }

    /** For a row of a recognized file that lists a refund or a chargeback under an id of its own: the payment's id. Otherwise null. */
    default @Nullable String refundedPaymentId(CsvRow row) {
        return null;
    }

    /**
     * The columns of a recognized file, in lower case. If a name is empty or the file lacks it, a column with a common name is used.
     *
     * @param amount what the customer paid, in major units
     * @param orderNumber the merchant's reference. It is stored by default, so it must not be a column that names the customer
     * @param hasRowPerStep whether a payment gets another row when its status changes. Its rows then become one line of the batch
     */
    record Layout(
            String paymentId,
            String amount,
            String currency,
            String status,
            String orderNumber,
            boolean hasRowPerStep) {}

    /** What a row's status means. If a payment has a row for each step, its amount is read from the status that comes last here. */
    enum Status {
        /** A fee or a payout, for example. */
        NOT_A_PAYMENT,
        /** The payment failed, expired or was cancelled. */
        NEVER_PAID,
        /** Money has gone back to the customer, as a refund or a chargeback. */
        REFUNDED,
        /** Some money may have gone back, but the customer may still be owed: a partial refund, or a refund that failed. */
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

package dev.refundfence.app.batch;

import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.BindParam;

/**
 * How to read an export, which is a file with columns of its own. Leave everything out for a file with the column {@code operation_key}. A
 * column is named as in the file's first row, in any case.
 *
 * @param occasion For an export: what the refunds are for, such as {@code Festival 2026}. The operation keys are derived from it, so use the same
 *     name for every export of these orders. Only its letters and digits count. It is kept for ever, so name no person.
 * @param provider For an export: the provider that has taken the payments, such as {@code stripe}.
 * @param providerPaymentIdColumn The column with the provider's id of the payment.
 * @param paymentIdColumn The column with your own id of the payment. Without {@code provider}, the payments must be registered.
 * @param amount One amount for every line, such as {@code 20.00} together with {@code currency}, or {@code all} for all that is left.
 * @param amountColumn Instead of {@code amount}: the column with the amount to refund, in major units.
 * @param currency The currency of every line, such as {@code EUR}.
 * @param currencyColumn The column with the currency. If {@code currency} is given too, a line with another currency is rejected.
 * @param capturedColumn The column with what the customer paid. Needed only if the provider cannot be asked, as Adyen cannot.
 * @param itemColumn The column that tells apart the lines of one payment, such as a ticket's number. Without it, each payment is refunded once.
 * @param statusColumn The column with the payment's status. The default is the column named Status, or similar. Give it empty for none.
 * @param statuses The statuses to refund, separated by commas; other lines are left out. The default is all but empty ones and those that mean
 *     unpaid or paid back, such as Failed, Cancelled or Refunded.
 * @param reason The reason of every refund. Some providers show it to the customer.
 * @param seller The seller on whose account all the payments are, such as {@code acct_…} for direct charges of Stripe Connect.
 * @param sellerColumn Instead of {@code seller}: the column with each payment's seller. An empty cell stands for your own account.
 * @param orderNumberColumn The column with your order number, which support can search for. The default is the column named Order Number, or
 *     similar. Give it empty for none.
 * @param customerColumn The column with the customer's name or email address, which support can search for. By default none is stored.
 */
public record ExportMapping(
        @Nullable String occasion,
        @Nullable String provider,
        @BindParam("provider_payment_id_column") @Nullable String providerPaymentIdColumn,
        @BindParam("payment_id_column") @Nullable String paymentIdColumn,
        @Nullable String amount,
        @BindParam("amount_column") @Nullable String amountColumn,
        @Nullable String currency,
        @BindParam("currency_column") @Nullable String currencyColumn,
        @BindParam("captured_column") @Nullable String capturedColumn,
        @BindParam("item_column") @Nullable String itemColumn,
        @BindParam("status_column") @Nullable String statusColumn,
        @Nullable String statuses,
        @Nullable String reason,
        @Nullable String seller,
        @BindParam("seller_column") @Nullable String sellerColumn,
        @BindParam("order_number_column") @Nullable String orderNumberColumn,
        @BindParam("customer_column") @Nullable String customerColumn) {

    /** For a file in our own format. */
    static final ExportMapping NONE = new ExportMapping(
            null, null, null, null, null, null, null, null, null, null, null, null, null, null, null, null, null);

    boolean isGiven() {
        return !equals(NONE);
    }
}

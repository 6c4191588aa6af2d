package dev.refundfence.app.batch;

import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.BindParam;

/**
 * The column mapping for an export: a file from another system, with its own columns. Omit all parameters if the file has an
 * {@code operation_key} column. Refer to columns by their names in the header row; case is ignored.
 *
 * @param occasion For an export: a name for this set of refunds, such as {@code Festival 2026}. The operation keys are derived from its
 *     letters and digits, so use the same name for every export of the same orders. It is stored permanently, so do not include personal
 *     data.
 * @param provider For an export: the provider that processed the payments, such as {@code stripe}.
 * @param providerPaymentIdColumn The column with the provider's payment ID.
 * @param paymentIdColumn The column with your own payment ID. If you omit {@code provider}, the payments must already be registered.
 * @param amount The amount to refund for every line, such as {@code 20.00} (requires {@code currency}), or {@code all} for each payment's
 *     refundable balance.
 * @param amountColumn Instead of {@code amount}: the column with the amount to refund, in major units.
 * @param currency The currency of every line, such as {@code EUR}.
 * @param currencyColumn The column with the currency. If you also provide {@code currency}, lines in other currencies are rejected.
 * @param capturedColumn The column with the amount that the customer paid. Required only if payments cannot be fetched from the provider,
 *     as with Adyen.
 * @param itemColumn The column that distinguishes the lines of the same payment, such as a ticket number. Without it, each payment is
 *     refunded once.
 * @param statusColumn The column with the payment's status. Defaults to the column named Status, or similar. Pass an empty value to use no
 *     column.
 * @param statuses A comma-separated list of the statuses to refund. Other lines are skipped. By default, lines are skipped if their status
 *     is empty or means unpaid or refunded, such as Failed, Cancelled or Refunded.
 * @param reason The reason to use for every refund. Some providers show it to the customer.
 * @param seller The seller account that holds all the payments, such as {@code acct_…} for Stripe Connect direct charges.
 * @param sellerColumn Instead of {@code seller}: the column with each payment's seller. An empty cell means your own account.
 * @param orderNumberColumn The column with your order number, which support staff can search for. Defaults to the column named Order
 *     Number, or similar. Pass an empty value to use no column.
 * @param customerColumn The column with the customer's name or email address, which support staff can search for. By default, no customer
 *     data is stored.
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

package dev.refundfence.client;

import dev.refundfence.core.Money;
import java.math.BigDecimal;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * How to read an export: a provider's or a shop system's file, with columns of its own (docs/how-to/submit-files.md). For example:
 *
 * <pre>{@code
 * Export.forOccasion("Festival 2026").providerPaymentIdColumn("stripe", "id").allThatIsLeft()
 * }</pre>
 *
 * A column is named as in the file's first row, in any case. No argument may be null. The service refuses what is missing or does not fit the
 * file with {@code mapping_invalid}. Immutable: each method returns a changed copy.
 */
public final class Export {
    private final Map<String, String> parameters;

    private Export(Map<String, String> parameters) {
        this.parameters = parameters;
    }

    /** The operation keys are derived from this name, so use it for every export of the same orders. It is kept for ever: name no person. */
    public static Export forOccasion(String name) {
        return new Export(Map.of("occasion", name));
    }

    /** The column with the payment's id at this provider. */
    public Export providerPaymentIdColumn(String provider, String column) {
        return with("provider", provider).with("provider_payment_id_column", column);
    }

    /** The seller on whose account all the payments are, such as {@code acct_…}. It needs {@link #providerPaymentIdColumn}. */
    public Export seller(String account) {
        return with("seller", account);
    }

    /** The column with each payment's seller. An empty cell stands for a payment on your own account. */
    public Export sellerColumn(String column) {
        return with("seller_column", column);
    }

    /** The column with your own id of the payment. Without {@link #providerPaymentIdColumn}, the payments must be registered. */
    public Export paymentIdColumn(String column) {
        return with("payment_id_column", column);
    }

    /** Refunds all that is left of each payment. */
    public Export allThatIsLeft() {
        return with("amount", "all");
    }

    /** Refunds this amount for each payment, or for each {@linkplain #itemColumn item}. */
    public Export amount(Money each) {
        BigDecimal major = BigDecimal.valueOf(each.minor(), Money.decimals(each.currency()));
        return with("amount", major.toPlainString()).currency(each.currency());
    }

    /** The column with the amount to refund, in major units. It needs {@link #currency} or {@link #currencyColumn}. */
    public Export amountColumn(String column) {
        return with("amount_column", column);
    }

    /** The ISO 4217 code of every line. */
    public Export currency(String code) {
        return with("currency", code);
    }

    /** The column with the ISO 4217 code. If a currency is given too, a line with another is refused. */
    public Export currencyColumn(String column) {
        return with("currency_column", column);
    }

    /** The column with what the customer paid, in major units. Needed only if the provider cannot be asked, as Adyen cannot. */
    public Export capturedColumn(String column) {
        return with("captured_column", column);
    }

    /** The column that tells apart the lines of one payment, such as a ticket's number. Without it, each payment is refunded once. */
    public Export itemColumn(String column) {
        return with("item_column", column);
    }

    /**
     * Leaves out every line that has none of these statuses in the column. By default, a column named Status is read, and what it calls
     * failed, cancelled, refunded or the like is left out. That also holds for {@code column} if no status is given. An empty name reads none.
     */
    public Export statuses(String column, String... toRefund) {
        return with("status_column", column).with("statuses", String.join(",", toRefund));
    }

    /** The reason of every refund. Some providers show it to the customer. */
    public Export reason(String text) {
        return with("reason", text);
    }

    private Export with(String name, String value) {
        Map<String, String> changed = new TreeMap<>(parameters);
        changed.put(name, value);
        return new Export(changed);
    }

    /** Each parameter with an ampersand before it. */
    String toQuery() {
        return parameters.entrySet().stream()
                .map(entry -> "&" + entry.getKey() + "=" + URLEncoder.encode(entry.getValue(), StandardCharsets.UTF_8))
                .collect(Collectors.joining());
    }
}

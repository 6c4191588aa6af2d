package dev.refundfence.client;

import dev.refundfence.core.EarlierRefund;
import dev.refundfence.core.Money;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A captured payment, to register on its own or to include in a refund request. Immutable.
 *
 * @param paymentId your own payment ID: 1 to 128 characters of {@code A-Z a-z 0-9 . _ : @ # -}
 * @param provider the provider's name in the service's settings, such as {@code stripe}
 * @param providerAccount the merchant account that took the payment; null for the account that is currently configured for the provider
 * @param providerPaymentId the provider's payment ID, such as {@code pi_…}, in any form listed in the documentation for that provider
 * @param captured the total captured so far, greater than zero. If null, Refund Fence reads it from the provider, which not every provider
 *     supports
 * @param earlierRefunds all refunds of the payment that other systems have made (docs/how-to/change-over.md); may be empty
 * @param seller the seller's account that holds the payment, such as {@code acct_…} for a direct charge of Stripe Connect; null for a
 *     payment on your own account
 */
public record NewPayment(
        String paymentId,
        String provider,
        @Nullable String providerAccount,
        String providerPaymentId,
        @Nullable Money captured,
        List<EarlierRefund> earlierRefunds,
        @Nullable String seller) {

    /**
     * Throws {@link IllegalArgumentException} if an ID or the amount is malformed. The message says which field is wrong and how to fix it.
     */
    public NewPayment {
        JsonFields.requireValidPaymentId(paymentId);
        Objects.requireNonNull(provider, "provider");
        Objects.requireNonNull(providerPaymentId, "providerPaymentId");
        if (captured != null) {
            JsonFields.requireAmountInRange("captured", captured);
        }
        earlierRefunds = List.copyOf(earlierRefunds);
    }

    /** Creates a payment on the provider's currently configured account, without {@link #earlierRefunds}. */
    public NewPayment(String paymentId, String provider, String providerPaymentId, @Nullable Money captured) {
        this(paymentId, provider, null, providerPaymentId, captured, List.of(), null);
    }

    /**
     * Creates a payment from the provider's payment ID alone. That ID is also used as {@link #paymentId}, and Refund Fence reads the
     * captured amount from the provider.
     */
    public NewPayment(String provider, String providerPaymentId) {
        this(providerPaymentId, provider, providerPaymentId, null);
    }

    /** Returns a copy with these {@link #earlierRefunds}. */
    public NewPayment withEarlierRefunds(List<EarlierRefund> refunds) {
        return new NewPayment(paymentId, provider, providerAccount, providerPaymentId, captured, refunds, seller);
    }

    /** Returns a copy with this {@link #seller}. Pass null for a payment on your own account. */
    public NewPayment withSeller(@Nullable String account) {
        return new NewPayment(
                paymentId, provider, providerAccount, providerPaymentId, captured, earlierRefunds, account);
    }

    /**
     * Whether {@code other} has the same provider, account, provider payment ID, seller and currency. A null account or captured amount
     * matches any account or currency.
     */
    public boolean isSameAtProviderAs(NewPayment other) {
        return provider.equals(other.provider)
                && providerPaymentId.equals(other.providerPaymentId)
                && Objects.equals(seller, other.seller)
                && (providerAccount == null
                        || other.providerAccount == null
                        || providerAccount.equals(other.providerAccount))
                && (captured == null
                        || other.captured == null
                        || captured.currency().equals(other.captured.currency()));
    }
}

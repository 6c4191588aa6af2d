package dev.refundfence.client;

import dev.refundfence.core.EarlierRefund;
import dev.refundfence.core.Money;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A captured payment, as a caller registers it or sends it with a refund. Immutable.
 *
 * @param paymentId the caller's own id of the payment: 1 to 128 characters of {@code A-Z a-z 0-9 . _ : @ # -}
 * @param provider the provider's name in the service's settings, such as {@code stripe}
 * @param providerAccount the merchant account that took the payment; null for the account that the service now uses at that provider
 * @param providerPaymentId the provider's id of the payment, such as {@code pi_…}, in any form that the documentation lists for that
 *     provider
 * @param captured the total captured so far, more than zero; null makes the service ask the provider for it, which not every provider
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

    /** Throws {@link IllegalArgumentException}, with the field and the fix, for a malformed id or amount. */
    public NewPayment {
        JsonFields.requireValidPaymentId(paymentId);
        Objects.requireNonNull(provider, "provider");
        Objects.requireNonNull(providerPaymentId, "providerPaymentId");
        if (captured != null) {
            JsonFields.requireAmountInRange("captured", captured);
        }
        earlierRefunds = List.copyOf(earlierRefunds);
    }

    /** Creates a payment of the merchant account that the service now uses at that provider, without {@link #earlierRefunds}. */
    public NewPayment(String paymentId, String provider, String providerPaymentId, @Nullable Money captured) {
        this(paymentId, provider, null, providerPaymentId, captured, List.of(), null);
    }

    /**
     * For a caller that knows only the provider's id of the payment. That id also serves as {@link #paymentId}, and the service asks the
     * provider for the captured amount.
     */
    public NewPayment(String provider, String providerPaymentId) {
        this(providerPaymentId, provider, providerPaymentId, null);
    }

    /** A copy with these {@link #earlierRefunds}. */
    public NewPayment withEarlierRefunds(List<EarlierRefund> refunds) {
        return new NewPayment(paymentId, provider, providerAccount, providerPaymentId, captured, refunds, seller);
    }

    /** A copy with this {@link #seller}; null for a payment on your own account. */
    public NewPayment withSeller(@Nullable String account) {
        return new NewPayment(
                paymentId, provider, providerAccount, providerPaymentId, captured, earlierRefunds, account);
    }

    /** Whether {@code other} has the same provider, account, provider payment id, seller and currency. A null account or currency matches any. */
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

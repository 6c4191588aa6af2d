package dev.refundfence.refund;

import dev.refundfence.core.Caller;
import dev.refundfence.core.EarlierRefund;
import dev.refundfence.core.Money;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A well-formed request to register a payment.
 *
 * @param caller the service that registers the payment, such as a web shop
 * @param paymentId the caller's own payment ID; see {@link dev.refundfence.core.PaymentIds}
 * @param captured the captured amount, greater than zero and at most {@link Money#MAX_MINOR}; null to read it from the provider
 * @param earlierRefunds refunds of this payment that other systems have already made. Their keys and IDs are unique
 */
public record ValidPaymentRequest(
        Caller caller,
        String paymentId,
        ProviderRef providerRef,
        @Nullable Money captured,
        List<EarlierRefund> earlierRefunds) {

    public ValidPaymentRequest {
        earlierRefunds = List.copyOf(earlierRefunds);
    }

    public ValidPaymentRequest(Caller caller, String paymentId, ProviderRef at, @Nullable Money captured) {
        this(caller, paymentId, at, captured, List.of());
    }

    public ValidPaymentRequest withPaymentId(String storedId) {
        return new ValidPaymentRequest(caller, storedId, providerRef, captured, earlierRefunds);
    }

    /**
     * Identifies a payment at its provider. {@code provider} is the provider's name in the settings.
     *
     * @param account the merchant account, mode and region that took the payment; null for the configured account
     * @param providerPaymentId the provider's payment ID, in any form that we accept for that provider, such as Stripe's pi_ or ch_
     * @param seller the seller's account that holds the payment, such as Stripe's acct_…; null for the merchant's own payment
     */
    public record ProviderRef(
            String provider,
            @Nullable String account,
            String providerPaymentId,
            @Nullable String seller) {

        /** Creates a reference to a payment on the merchant's own account, without a seller. */
        public ProviderRef(String provider, @Nullable String account, String providerPaymentId) {
            this(provider, account, providerPaymentId, null);
        }
    }
}

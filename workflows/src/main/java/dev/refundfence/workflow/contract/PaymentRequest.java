package dev.refundfence.workflow.contract;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.refundfence.core.EarlierRefund;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A caller's request to register a captured payment, before validation. The caller and the payment ID come from the enclosing request.
 *
 * @param provider the provider's name in Refund Fence's settings
 * @param providerAccount the merchant account that took the payment; null for the account that is currently configured for the provider
 * @param providerPaymentId the provider's payment ID
 * @param seller the seller's account that holds the payment, such as Stripe's {@code acct_…}; null for the merchant's own payment
 * @param capturedMinor the captured amount in minor units, greater than zero. Leave this and {@code currency} null to read both from the
 *     provider
 * @param currency an upper-case ISO 4217 code
 * @param earlierRefunds refunds of this payment that other systems have already made; null means none
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record PaymentRequest(
        String provider,
        @Nullable String providerAccount,
        String providerPaymentId,
        @Nullable String seller,
        @Nullable Long capturedMinor,
        @Nullable String currency,
        @Nullable List<EarlierRefund> earlierRefunds) {

    /** Creates a payment on the provider's configured account, without a seller or earlier refunds. */
    public static PaymentRequest of(String provider, String providerPaymentId, long capturedMinor, String currency) {
        return new PaymentRequest(provider, null, providerPaymentId, null, capturedMinor, currency, null);
    }
}

package dev.refundfence.workflow.contract;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.refundfence.core.EarlierRefund;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A captured payment as a caller registers it, not yet validated. Its caller and id are those of the request that carries it.
 *
 * @param provider the provider's name, as the refund workers are configured for it
 * @param providerAccount the merchant account that it was taken with; null means the provider's currently configured account
 * @param providerPaymentId the provider's id of the payment
 * @param seller the seller's account that holds the payment, such as Stripe's {@code acct_…}; null for the merchant's own payment
 * @param capturedMinor integer minor units, more than zero; null, like {@code currency}, if the provider is to be asked
 * @param currency upper-case ISO 4217 code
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

    /** A payment at the provider's configured account, without a seller or earlier refunds. */
    public static PaymentRequest of(String provider, String providerPaymentId, long capturedMinor, String currency) {
        return new PaymentRequest(provider, null, providerPaymentId, null, capturedMinor, currency, null);
    }
}

package dev.refundfence.workflow.contract;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import dev.refundfence.core.EarlierRefund;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A captured payment as a caller registers it, not yet validated.
 *
 * @param caller the caller's name; {@code a-z 0-9 -}, at most 64 characters
 * @param paymentId the caller's own id of the payment
 * @param provider the provider's name, as the refund workers are configured for it
 * @param providerAccount the merchant account that it was taken with; null means the provider's currently configured account
 * @param providerPaymentId the provider's id of the payment
 * @param seller the seller's account that holds the payment, such as Stripe's {@code acct_…}; null for the merchant's own payment
 * @param capturedMinor integer minor units, more than zero; null, like {@code currency}, if the provider is to be asked
 * @param currency upper-case ISO 4217 code
 * @param earlierRefunds refunds of this payment that other systems have already made; null means none
 * @param signature see {@link RequestSigner}; {@link TemporalRefundClient} adds it; null if unsigned
 */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
public record PaymentRequest(
        String caller,
        String paymentId,
        String provider,
        @Nullable String providerAccount,
        String providerPaymentId,
        @Nullable String seller,
        @Nullable Long capturedMinor,
        @Nullable String currency,
        @Nullable List<EarlierRefund> earlierRefunds,
        @Nullable String signature) {

    /** Creates an unsigned registration without a seller or earlier refunds. */
    public PaymentRequest(
            String caller,
            String paymentId,
            String provider,
            @Nullable String providerAccount,
            String providerPaymentId,
            long capturedMinor,
            String currency) {
        this(
                caller,
                paymentId,
                provider,
                providerAccount,
                providerPaymentId,
                null,
                capturedMinor,
                currency,
                null,
                null);
    }

    /** A copy with this signature, or an unsigned copy if {@code signature} is null. */
    public PaymentRequest signed(@Nullable String signature) {
        return new PaymentRequest(
                caller,
                paymentId,
                provider,
                providerAccount,
                providerPaymentId,
                seller,
                capturedMinor,
                currency,
                earlierRefunds,
                signature);
    }
}

package dev.refundfence.store.batch;

import dev.refundfence.refund.PaymentRequest;
import dev.refundfence.refund.RefusalCode;
import dev.refundfence.store.intake.RegisterAnswer;
import dev.refundfence.store.payment.KnownPayments;
import dev.refundfence.store.payment.Payment;
import org.jspecify.annotations.Nullable;

/**
 * What a batch's check must learn from providers, which the store itself never calls. No method stores anything, and each is called
 * outside any transaction. A refusal with {@link RefusalCode#PROVIDER_UNAVAILABLE} is asked for again later.
 */
public interface ProviderAccess {
    /** The payment that a line's carried payment stands for, with the ids and the amount that it would be registered with. */
    RegisterAnswer identify(PaymentRequest request, KnownPayments known);

    /** The payment with what its provider has refunded already as outside money; with none if the provider cannot be read. */
    RegisterAnswer readBalance(Payment unregistered);

    /** What the merchant has available at the provider, in minor units; null if the provider does not show that. */
    @Nullable
    Long merchantBalance(String provider, String currency);

    /** How much of the provider's rate limit one send takes. */
    double secondsPerRefund(String provider);
}

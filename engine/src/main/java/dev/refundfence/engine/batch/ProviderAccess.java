package dev.refundfence.engine.batch;

import dev.refundfence.engine.books.KnownPayments;
import dev.refundfence.engine.books.Payment;
import dev.refundfence.engine.intake.RegisterAnswer;
import dev.refundfence.refund.RefusalCode;
import dev.refundfence.refund.ValidPaymentRequest;
import org.jspecify.annotations.Nullable;

/**
 * What a batch's check needs from providers. It is an interface because the store itself never calls a provider. No
 * method stores anything, and each is called outside any transaction. After a refusal with
 * {@link RefusalCode#PROVIDER_UNAVAILABLE}, the check tries the same line again for a while.
 */
public interface ProviderAccess {
    /** A dry run of the payment's registration: returns the ids and the amount that it would be registered with. */
    RegisterAnswer previewRegistration(ValidPaymentRequest request, KnownPayments known);

    /**
     * Asks the provider how much of an unregistered payment it has refunded already, and returns that as the payment's
     * {@code outsideMinor}, the money that left without our refunds. The amount is zero if the provider does not show that.
     */
    RegisterAnswer previewRefundedAmount(Payment unregistered);

    /** What the merchant has available at the provider, in minor units; null if the provider does not show that. */
    @Nullable
    Long merchantBalance(String provider, String currency);

    /** The seconds that one refund takes at the provider's rate limit: 0.04 for two requests at 50 a second. */
    double secondsPerRefund(String provider);
}

package dev.refundfence.app.orders;

import dev.refundfence.store.payment.StoredPayment;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A payment as its caller sees it, amounts in minor units.
 *
 * @param refundableMinor what may still be refunded
 * @param refunds its newest refunds, {@link PaymentsController#REFUNDS} at most; left out where nobody asked for them
 */
record PaymentAnswer(
        String paymentId,
        String provider,
        String providerAccount,
        String providerPaymentId,
        String currency,
        long capturedMinor,
        long reservedMinor,
        long refundedMinor,
        long excessMinor,
        long refundableMinor,
        boolean disputed,
        @Nullable List<RefundAnswer> refunds) {

    static PaymentAnswer of(StoredPayment stored, @Nullable List<RefundAnswer> refunds) {
        return new PaymentAnswer(
                stored.payment().paymentId(),
                stored.payment().at().provider(),
                stored.payment().at().account(),
                stored.payment().at().providerPaymentId(),
                stored.payment().captured().currency(),
                stored.payment().captured().minor(),
                stored.reservedMinor(),
                stored.refundedMinor(),
                stored.excessMinor(),
                stored.refundableMinor(),
                stored.disputed(),
                refunds);
    }
}

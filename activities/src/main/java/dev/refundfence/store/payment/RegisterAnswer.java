package dev.refundfence.store.payment;

import dev.refundfence.refund.PaymentRefusal;
import org.jspecify.annotations.Nullable;

/** What registering a payment answers. */
public sealed interface RegisterAnswer {

    /** Stored now. */
    record Registered(StoredPayment payment) implements RegisterAnswer {}

    /** The same payment was registered before; this is how it stands. */
    record Same(StoredPayment payment) implements RegisterAnswer {}

    /** The id is taken by a payment that differs. Nothing was changed. */
    record Conflict(StoredPayment stored) implements RegisterAnswer {}

    /** The provider's payment is registered already, as {@code paymentId}; null if by another caller. Nothing was stored. */
    record RegisteredAs(@Nullable String paymentId) implements RegisterAnswer {

        /** The same for the caller. */
        public String message() {
            if (paymentId == null) {
                return "provider_payment_id is registered by another caller; only its owner can refund a payment";
            }
            return "provider_payment_id is registered already, as payment_id " + paymentId
                    + "; one payment has one balance: ask for refunds of that one";
        }
    }

    /** The provider's payment id or the currency is impossible; {@code fault} says why. Nothing was stored. */
    record Malformed(PaymentRefusal code, String fault) implements RegisterAnswer {}

    /** No provider of this name is configured here. Nothing was stored. */
    record ProviderUnknown(String provider) implements RegisterAnswer {}
}

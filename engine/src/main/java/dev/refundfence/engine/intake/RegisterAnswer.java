package dev.refundfence.engine.intake;

import dev.refundfence.engine.books.Payments.StoredPayment;
import dev.refundfence.refund.RefusalCode;
import java.util.function.Supplier;

/** The result of registering or correcting a payment. */
public sealed interface RegisterAnswer {

    record Registered(StoredPayment payment) implements RegisterAnswer {}

    /** The payment was already registered, and has been updated with whatever was new in the request. */
    record AlreadyRegistered(StoredPayment payment) implements RegisterAnswer {}

    /** Nothing was stored or changed. {@code message} names the field and the fix, for the caller. */
    record Refused(RefusalCode code, String message) implements RegisterAnswer {}

    /** Aborts a registration and rolls its transaction back. {@link #catchingRefusal} turns it into a {@link Refused}. */
    final class RefusedException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private final RefusalCode code;
        private final boolean isSellerDisconnected;

        public RefusedException(RefusalCode code, String message) {
            this(code, message, false);
        }

        private RefusedException(RefusalCode code, String message, boolean isSellerDisconnected) {
            super(message);
            this.code = code;
            this.isSellerDisconnected = isSellerDisconnected;
        }

        // Not "unavailable": one seller would then hold up a batch's check, and a mistyped one would be retried for
        // ever.
        static RefusedException ofDisconnectedSeller(String message) {
            return new RefusedException(RefusalCode.PAYMENT_UNKNOWN, message, true);
        }

        /** Whether the provider could not be asked about the payment, and may answer later. */
        boolean isUnanswered() {
            return code == RefusalCode.PROVIDER_UNAVAILABLE || isSellerDisconnected;
        }

        public Refused toAnswer() {
            return new Refused(code, String.valueOf(getMessage()));
        }
    }

    static RegisterAnswer catchingRefusal(Supplier<RegisterAnswer> registration) {
        try {
            return registration.get();
        } catch (RefusedException refused) {
            return refused.toAnswer();
        }
    }
}

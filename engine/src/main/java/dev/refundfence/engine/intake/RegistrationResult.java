package dev.refundfence.engine.intake;

import dev.refundfence.engine.books.Payments.StoredPayment;
import dev.refundfence.refund.RejectionCode;
import java.util.function.Supplier;

/** The result of registering or correcting a payment. */
public sealed interface RegistrationResult {

    record Registered(StoredPayment payment) implements RegistrationResult {}

    /** The payment was already registered, and has been updated with whatever was new in the request. */
    record AlreadyRegistered(StoredPayment payment) implements RegistrationResult {}

    /** Nothing was stored or changed. {@code message} names the field and the fix, for the caller. */
    record Rejected(RejectionCode code, String message) implements RegistrationResult {}

    /** Aborts a registration and rolls its transaction back. {@link #catchingRejection} turns it into a {@link Rejected}. */
    final class RejectedException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private final RejectionCode code;
        private final boolean isSellerDisconnected;

        public RejectedException(RejectionCode code, String message) {
            this(code, message, false);
        }

        private RejectedException(RejectionCode code, String message, boolean isSellerDisconnected) {
            super(message);
            this.code = code;
            this.isSellerDisconnected = isSellerDisconnected;
        }

        // Not "unavailable": one seller would then hold up a batch's check, and a mistyped one would be retried for
        // ever.
        static RejectedException ofDisconnectedSeller(String message) {
            return new RejectedException(RejectionCode.PAYMENT_UNKNOWN, message, true);
        }

        /** Whether the provider could not be asked about the payment, and may answer later. */
        boolean isUnanswered() {
            return code == RejectionCode.PROVIDER_UNAVAILABLE || isSellerDisconnected;
        }

        public Rejected toAnswer() {
            return new Rejected(code, String.valueOf(getMessage()));
        }
    }

    static RegistrationResult catchingRejection(Supplier<RegistrationResult> registration) {
        try {
            return registration.get();
        } catch (RejectedException rejected) {
            return rejected.toAnswer();
        }
    }
}

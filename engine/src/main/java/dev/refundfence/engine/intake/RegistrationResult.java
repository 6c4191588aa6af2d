package dev.refundfence.engine.intake;

import dev.refundfence.engine.books.Payments.StoredPayment;
import dev.refundfence.refund.RejectionCode;
import java.util.function.Supplier;

/** The result of registering or correcting a payment. */
public sealed interface RegistrationResult {

    record Registered(StoredPayment payment) implements RegistrationResult {}

    /** The payment was already registered, and has been updated with whatever was new in the request. */
    record AlreadyRegistered(StoredPayment payment) implements RegistrationResult {}

    /** Nothing was stored or changed. {@code message} identifies the field and the fix, for the caller. */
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

        // The code is not provider_unavailable, because one disconnected seller would then block a whole batch check,
        // and a mistyped seller would be retried forever.
        static RejectedException ofDisconnectedSeller(String message) {
            return new RejectedException(RejectionCode.PAYMENT_UNKNOWN, message, true);
        }

        /** Whether the payment could not be fetched from the provider, but a later try may succeed. */
        boolean isUnanswered() {
            return code == RejectionCode.PROVIDER_UNAVAILABLE || isSellerDisconnected;
        }

        public Rejected toResult() {
            return new Rejected(code, String.valueOf(getMessage()));
        }
    }

    static RegistrationResult catchingRejection(Supplier<RegistrationResult> registration) {
        try {
            return registration.get();
        } catch (RejectedException rejected) {
            return rejected.toResult();
        }
    }
}

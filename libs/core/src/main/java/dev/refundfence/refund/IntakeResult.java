package dev.refundfence.refund;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** The result of accepting a refund request. Once a request is stored, repeating it gives an equivalent result. */
public sealed interface IntakeResult {

    /**
     * The refund was stored and its amount reserved. {@code providerKey} is the idempotency key that we send to the provider, and
     * {@code at} is the time by the database's clock.
     */
    record Accepted(RefundStatus refund, String providerKey, Instant at) implements IntakeResult {}

    /** The same request was stored before; {@code refund} is its current status. */
    record AlreadyAccepted(RefundStatus refund) implements IntakeResult {}

    /**
     * The request is rejected. {@link RejectionCode#isStoredAsFailedRefund} says whether the rejection is stored as a failed refund.
     *
     * @param message what is wrong and how to fix it
     * @param refundableMinor the payment's refundable balance when the request was first rejected, in minor units; null unless the code is
     *     {@link RejectionCode#EXCEEDS_REFUNDABLE}
     */
    record Rejected(
            RejectionCode code, String message, @Nullable Long refundableMinor) implements IntakeResult {

        public Rejected(RejectionCode code, String message) {
            this(code, message, null);
        }
    }

    /**
     * The caller's idempotency key (operation key) was already used for a different request. Nothing was stored.
     *
     * @param message describes the stored refund, how this request differs from it, and what using a new key would do
     */
    record Conflict(String message) implements IntakeResult {}
}

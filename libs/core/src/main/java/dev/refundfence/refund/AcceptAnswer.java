package dev.refundfence.refund;

import java.time.Instant;

/** The result of accepting a refund request. Once a request is stored, repeating it gives an equivalent result. */
public sealed interface AcceptAnswer {

    /**
     * This request stored the refund and reserved its amount. {@code providerKey} is our idempotency key towards the provider, and
     * {@code at} is database time.
     */
    record Accepted(RefundStatus refund, String providerKey, Instant at) implements AcceptAnswer {}

    /** The same request was stored before; {@code refund} is its current status. */
    record AlreadyAccepted(RefundStatus refund) implements AcceptAnswer {}

    /**
     * The request is refused. {@link RefusalCode#isStoredAsFailedRefund} says whether the refusal is stored as a failed refund.
     *
     * @param message names the field and the fix
     */
    record Refused(RefusalCode code, String message) implements AcceptAnswer {}

    /**
     * The caller's idempotency key (operation key) was already used for a different request. Nothing was stored.
     *
     * @param storedHash the {@link ValidRefundRequest#hash} of the stored request
     * @param givenHash the hash of this request
     */
    record Conflict(String storedHash, String givenHash) implements AcceptAnswer {

        /**
         * The caller's error message. It must not advise a new key: the stored refund may be the very one that the
         * caller means, with a mistyped amount, and a new key would pay it twice.
         */
        public static final String MESSAGE =
                "operation_key: it already names a refund of another payment, seller, amount or currency,"
                        + " or with other provider fields or other metadata for the provider."
                        + " That refund stays as it is and may be paid, so read it before you decide anything";
    }
}

package dev.refundfence.spring;

import dev.refundfence.client.Refund;

/**
 * Receives the outcomes of the refunds that were requested through {@link Refunds}. Every bean of this type is called, on the background
 * threads that read the outcomes.
 */
@FunctionalInterface
public interface RefundListener {

    /**
     * Called when a refund reaches a final state, and again if that state changes, for example from {@code SUCCEEDED} to {@code RETURNED}.
     * If the state changes twice between reads, only the latest state is reported. A refund that exceeds the payment's refundable balance
     * is reported as {@code FAILED}.
     *
     * <p>This method runs in a transaction of the application's transaction manager. The same transaction records that the outcome was
     * delivered, so your database writes are committed exactly once. If this method throws, the writes are rolled back and it is called
     * again later.
     */
    void onOutcome(Refund refund);

    /**
     * Called when Refund Fence rejects a request or the registration of its payment, for example for an unknown payment or a daily limit.
     *
     * <p><b>A rejection is not an outcome, and the refund may still be paid</b>, because the starter keeps retrying. Do not refund the
     * customer with a different key. Alert an operator, register the missing payment, or correct the request and submit it with the same
     * key.
     *
     * <p>{@link #onOutcome} is called once the refund is accepted and finished. If the key is cancelled or an operator dismisses the
     * request, it is called with {@code CANCELLED} within an hour.
     *
     * <p>If a payment's registration was rejected, its refunds are not sent until you correct the registration. Until then, operators
     * cannot see those refunds.
     *
     * <p>This method is called again only if the error code changes, or if a corrected request is also rejected. Outages are not reported.
     * It runs in a transaction, like {@link #onOutcome}. The default implementation does nothing.
     */
    default void onRejection(Rejection rejection) {}
}

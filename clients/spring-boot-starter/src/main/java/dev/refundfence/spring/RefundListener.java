package dev.refundfence.spring;

import dev.refundfence.client.Refund;

/**
 * Receives the outcomes of the refunds that were requested through {@link Refunds}. Every bean of this type is called, on the background
 * threads that read the outcomes.
 */
@FunctionalInterface
public interface RefundListener {

    /**
     * Called when a refund is closed, and again when its outcome changes, as from {@code SUCCEEDED} to {@code RETURNED}. An outcome that is
     * replaced before it was read is skipped. A refund that exceeds what is left of its payment arrives as {@code FAILED}.
     *
     * <p>This method runs in a transaction of the application's transaction manager, which also records that the listeners have had the
     * outcome. So its database writes are committed exactly once. If it throws, they are rolled back and it is called again later.
     */
    void onOutcome(Refund refund);

    /**
     * Called when Refund Fence rejects a request or the registration of its payment, for example for an unknown payment or a daily limit.
     *
     * <p><b>This is not an outcome, and the refund may still be paid</b>, because the starter keeps retrying. Do not pay the customer
     * under another key. Alert somebody, register the missing payment, or correct an invalid request under the same key.
     * {@link #onOutcome} follows once it is accepted and closed, or with {@code CANCELLED} within an hour after its key is cancelled or an
     * operator dismisses it.
     *
     * <p>If the payment's registration was rejected, its refunds are not sent until you correct it. Operators cannot see them meanwhile.
     *
     * <p>It is called again only if the code changes, or if a corrected request is rejected too. Outages are not reported. It runs in a
     * transaction, as {@link #onOutcome} does. The default does nothing.
     */
    default void onRejection(Rejection rejection) {}
}

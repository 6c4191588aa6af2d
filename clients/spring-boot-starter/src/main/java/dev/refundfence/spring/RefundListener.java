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
}

package dev.refundfence.spring;

import dev.refundfence.client.Refund;

/** Hears how the refunds of {@link Refunds} end. Every bean of this type is called, on the relay's threads. */
@FunctionalInterface
public interface RefundListener {

    /**
     * Called when a refund is closed, and again when its outcome changes, as from {@code SUCCEEDED} to {@code RETURNED}. An outcome that
     * is replaced before it was read is skipped. One that exceeds its payment, or whose payment is disputed, is {@code FAILED}.
     *
     * <p>It runs in a transaction of the shop's transaction manager, which also records that the outcome was heard. So what it writes
     * there is committed once. If it throws, that is rolled back and it is called again later.
     */
    void onOutcome(Refund refund);
}

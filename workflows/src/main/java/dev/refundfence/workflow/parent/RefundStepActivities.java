package dev.refundfence.workflow.parent;

import dev.refundfence.client.NewRefund;
import io.temporal.activity.ActivityInterface;
import org.jspecify.annotations.Nullable;

/**
 * The activities of {@link RefundStep}, which is their only caller. Each one is idempotent, and fails with a retryable error until it has
 * a result.
 */
@ActivityInterface(namePrefix = "RefundFence")
public interface RefundStepActivities {

    /** Sends the request until it is stored or rejected. */
    Requested request(NewRefund refund);

    /**
     * Takes the place of a {@link #request} that was interrupted, and may or may not have arrived. If no refund has the key yet, cancels
     * the key in advance. Never cancels a stored refund, because the key may belong to a different one.
     */
    Requested withdraw(NewRefund refund);

    /** Cancels a refund that was accepted, unless it is too late. Only {@link #awaitOutcome} tells what happened. */
    void cancel(String key);

    /** Returns the outcome of a refund that was accepted. Only reads, so it cannot recreate a refund that a restore has lost. */
    RefundStepOutcome awaitOutcome(String key);

    /**
     * The result of a request.
     *
     * @param notStored why no refund is stored for this request; null if one is stored
     */
    record Requested(@Nullable RefundStepOutcome notStored) {

        static final Requested STORED = new Requested(null);
    }
}

package dev.refundfence.refund;

import dev.refundfence.core.Money;
import dev.refundfence.core.NextAction;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot of a refund's row.
 *
 * @param nextAction whether it is next sent or looked up; means nothing once it has ended
 * @param attempt how often workers have claimed it, each time for at most one provider call
 * @param dueIn how long until a worker may claim it, by the database's clock; zero when due; null in review, on hold, and when it is closed
 * @param reason why it is pending, in review or failed; null if none
 * @param providerRefundId the provider's id; null while none is known
 * @param batchId null unless it is a line of a batch
 */
public record RefundStatus(
        long jobId,
        String provider,
        String paymentId,
        Money amount,
        RefundState state,
        NextAction nextAction,
        Attempt attempt,
        @Nullable Duration dueIn,
        @Nullable String reason,
        @Nullable String providerRefundId,
        @Nullable Long batchId) {

    public RefundStatus withReason(String why) {
        return new RefundStatus(
                jobId, provider, paymentId, amount, state, nextAction, attempt, dueIn, why, providerRefundId, batchId);
    }
}

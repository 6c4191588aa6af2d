package dev.refundfence.refund;

import dev.refundfence.core.Money;
import dev.refundfence.core.NextAction;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot of a refund's row.
 *
 * @param nextAction whether the next provider call is a send or a lookup; meaningless in a final state
 * @param attempt the number of times that the refund has been claimed. Each claim makes at most one provider call
 * @param dueIn the time until a worker may claim the refund, by the database's clock; zero if it is due. Null if the refund is in review,
 *     on hold or in a final state, or if a claim must wait for the dispatcher
 * @param waitsFor what the refund is waiting for, such as {@code held_approval} (docs/how-to/temporal-ui.md); null in a final state
 * @param reason why the refund is pending, in review or failed; null if there is no reason
 * @param providerRefundId the provider's refund ID; null until it is known
 * @param moved the amount that the provider paid; null until the refund is paid. It differs from {@code amount} if operators accepted a
 *     different amount
 * @param batchId the ID of the refund's batch; null if the refund is not part of a batch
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
        @Nullable String waitsFor,
        @Nullable String reason,
        @Nullable String providerRefundId,
        @Nullable Money moved,
        @Nullable Long batchId) {

    /** The value of {@code waitsFor} while a due refund waits for its share of the provider's rate limit. */
    public static final String QUEUE = "queue";

    /**
     * Returns a copy that has no due time and waits for {@code cause}. Use it for causes that are not stored in the refund's row, such as a
     * paused provider.
     */
    public RefundStatus waitingFor(String cause, @Nullable String why) {
        return new RefundStatus(
                jobId,
                provider,
                paymentId,
                amount,
                state,
                nextAction,
                attempt,
                null,
                cause,
                why,
                providerRefundId,
                moved,
                batchId);
    }
}

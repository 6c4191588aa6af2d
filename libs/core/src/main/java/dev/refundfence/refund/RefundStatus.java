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
 * @param dueIn how long until a worker may claim it, by the database's clock; zero when due; null in review, on hold, when it is closed, and
 *     in the result of a claim that must wait for the dispatcher
 * @param waitsFor the cause of an open refund's wait, such as {@code held_approval} (docs/how-to/temporal-ui.md); null once it is closed
 * @param reason why it is pending, in review or failed; null if none
 * @param providerRefundId the provider's id; null while none is known
 * @param moved what the provider has paid, which operators may have accepted although it is not {@code amount}; null until it is paid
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
        @Nullable String waitsFor,
        @Nullable String reason,
        @Nullable String providerRefundId,
        @Nullable Money moved,
        @Nullable Long batchId) {

    /** The value of {@code waitsFor} while a due refund waits for its share of the provider's rate limit. */
    public static final String QUEUE = "queue";

    /** A copy with a cause that the refund's own row does not record, such as a pause of its provider. It has no due time. */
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

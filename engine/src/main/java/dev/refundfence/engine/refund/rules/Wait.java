package dev.refundfence.engine.refund.rules;

import dev.refundfence.core.NextAction;
import dev.refundfence.provider.StopReason;
import java.time.Instant;
import java.util.EnumSet;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Why a refund's calls are not reaching the provider, and since when by the database's clock. If the wait exceeds its time limit, the
 * refund needs manual review.
 *
 * <p>For example, the provider is unreachable from 10:00, and the refund needs review a day later. Operators retry the refund, which ends
 * that wait. If the next send gets one HTTP 429, a new wait starts, with another full day of retries.
 */
public record Wait(StopReason cause, Instant since) {

    /**
     * Returns the refund's wait after this attempt to call the provider, or null if the refund is no longer waiting.
     *
     * @param hasOpenSend whether any send may have reached the provider. If none has, a successful lookup does not end the wait, because
     *     the refund still has to be sent
     */
    public static @Nullable Wait afterCall(@Nullable Wait before, RefundFacts.Call call, boolean hasOpenSend) {
        if (!call.isUnsent()) {
            return hasOpenSend ? null : before;
        }
        StopReason cause = Objects.requireNonNullElse(call.stopReason(), StopReason.STALLED);
        // A send starts only after the payment has passed its checks. So if that send gets an HTTP 429, the wait for
        // the payment is over, and a new wait starts.
        boolean hasSendBegun = call.kind() == NextAction.SEND && call.calledAt() != null;
        return before == null || (isAboutPayment(before.cause) && hasSendBegun && cause != before.cause)
                ? new Wait(cause, call.claimedAt())
                : before.afterCall(cause, call.claimedAt());
    }

    /**
     * Returns the wait after one more call that did not reach the provider. Only a cause of higher priority restarts the time limit, so two
     * alternating causes cannot postpone the review forever. For example, an HTTP 429 while reading the payment does not restart the 25
     * days that we wait for a capture.
     *
     * <p>The exception is a disconnected seller. The disconnection always starts a new wait, and so does any problem with the payment that
     * we find afterward. Otherwise operators would still see {@code seller_disconnected}, and choosing {@code send_again} would overrule
     * unexplained refunds that they never saw. An HTTP 429 or a timeout says nothing about the seller, so it does not restart the seller's
     * seven days.
     */
    Wait afterCall(StopReason next, Instant at) {
        if (next != cause
                && (next == StopReason.SELLER_DISCONNECTED
                        || (cause == StopReason.SELLER_DISCONNECTED && isAboutPayment(next)))) {
            return new Wait(next, at);
        }
        // These two causes replace each other, so that a review never says "not captured" when the send was really
        // stopped by unexplained refunds.
        boolean areOfEqualPriority =
                EnumSet.of(cause, next).equals(EnumSet.of(StopReason.NOT_CAPTURED, StopReason.REFUNDS_UNEXPLAINED));
        int comparison = areOfEqualPriority ? 0 : Integer.compare(priority(next), priority(cause));
        return comparison < 0 ? this : new Wait(next, comparison > 0 ? at : since);
    }

    /** Whether the call was stopped by the state of the payment, and not by a problem with the provider or our workers. */
    public static boolean isAboutPayment(@Nullable StopReason cause) {
        return switch (cause) {
            case NOT_CAPTURED, DISPUTED, EXTERNAL_MONEY_UNCONFIRMED, REFUNDS_UNEXPLAINED, SELLER_DISCONNECTED -> true;
            case null, default -> false;
        };
    }

    private static int priority(StopReason cause) {
        return switch (cause) {
            case NOT_CAPTURED, SELLER_DISCONNECTED -> 1;
            default -> 0;
        };
    }
}

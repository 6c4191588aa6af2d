package dev.refundfence.engine.fence.rules;

import dev.refundfence.core.NextAction;
import dev.refundfence.provider.StopReason;
import java.time.Instant;
import java.util.EnumSet;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Why a refund's calls do not reach the provider, and since when by the database's clock. If the wait outlasts its time limit, the refund
 * goes to manual review.
 *
 * <p>For example, the provider is unreachable from 10:00, and the refund goes to review a day later. Operators retry it, which ends that
 * wait. If the next send gets one 429, a new wait begins, with a whole day of retries.
 */
public record Wait(StopReason cause, Instant since) {

    /**
     * The refund's wait after this attempt to call the provider; null if the refund is not waiting then.
     *
     * @param hasOpenSend whether a send may have reached the provider. If none has, a lookup that gets through does not end the wait,
     *     because the refund has still to be sent
     */
    public static @Nullable Wait afterCall(@Nullable Wait before, RefundFacts.Call call, boolean hasOpenSend) {
        if (!call.isUnsent()) {
            return hasOpenSend ? null : before;
        }
        StopReason cause = Objects.requireNonNullElse(call.stopReason(), StopReason.STALLED);
        // A send begins only once its payment allows that, so its 429 starts a wait of its own.
        boolean hasSendBegun = call.kind() == NextAction.SEND && call.calledAt() != null;
        return before == null || (isAboutPayment(before.cause) && hasSendBegun && cause != before.cause)
                ? new Wait(cause, call.claimedAt())
                : before.afterCall(cause, call.claimedAt());
    }

    /**
     * The wait after one more call that did not reach the provider. Only a cause of higher priority restarts the time limit, so causes that
     * alternate cannot put it off for ever. For example, a read's 429 does not restart the 25 days that we wait for a capture.
     *
     * <p>The exception is a seller's disconnection, which starts a wait of its own, as does whatever we learn about the payment afterwards. Otherwise operators
     * would see {@code seller_disconnected}, and their {@code send_again} would overrule refunds that nobody has explained. A 429 or a
     * timeout says nothing about the seller, so it does not restart the seller's seven days.
     */
    Wait afterCall(StopReason next, Instant at) {
        if (next != cause
                && (next == StopReason.SELLER_DISCONNECTED
                        || (cause == StopReason.SELLER_DISCONNECTED && isAboutPayment(next)))) {
            return new Wait(next, at);
        }
        // These two replace each other, so that no review says "not captured" while a read stops at unexplained
        // refunds.
        boolean areOfEqualPriority =
                EnumSet.of(cause, next).equals(EnumSet.of(StopReason.NOT_CAPTURED, StopReason.REFUNDS_UNEXPLAINED));
        int comparison = areOfEqualPriority ? 0 : Integer.compare(priority(next), priority(cause));
        return comparison < 0 ? this : new Wait(next, comparison > 0 ? at : since);
    }

    /** Whether the refund was stopped by its payment's state, and not by trouble with the provider or with our workers. */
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

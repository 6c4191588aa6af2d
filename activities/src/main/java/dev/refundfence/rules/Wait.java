package dev.refundfence.rules;

import dev.refundfence.provider.StopReason;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Why a refund's calls do not reach the provider, and since when by the database's clock. The wait's time limit counts from there.
 *
 * <p>For example, the provider is unreachable from 10:00, and the refund goes to review a day later. Operators release it, which ends that
 * wait. If the next send gets one 429, a new wait begins, with a whole day of retries.
 */
public record Wait(StopReason cause, Instant since) {

    /**
     * The wait after a claim; null if there is none.
     *
     * @param hasOpenSend whether a send may have reached the provider. If none has, an answered look-up has not brought the send nearer
     */
    public static @Nullable Wait after(@Nullable Wait before, RefundFacts.Call call, boolean hasOpenSend) {
        if (!call.isUnsent()) {
            return hasOpenSend ? null : before;
        }
        StopReason cause = Objects.requireNonNullElse(call.stopReason(), StopReason.STALLED);
        if (before == null) {
            return new Wait(cause, call.claimedAt());
        }
        // These can come every day, and must not restart the limit of an outage each time.
        if (cause == StopReason.DAILY_BATCH || cause == StopReason.LOCKED_OUT) {
            return before;
        }
        // Faults that take turns, such as a 429 and a stalled worker, are one outage.
        boolean goesOn = cause == before.cause || !(hasOwnLimit(cause) || hasOwnLimit(before.cause));
        return new Wait(cause, goesOn ? before.since : call.claimedAt());
    }

    private static boolean hasOwnLimit(StopReason cause) {
        return SendRules.consequence(cause).effect() == SendRules.Effect.WAIT;
    }
}

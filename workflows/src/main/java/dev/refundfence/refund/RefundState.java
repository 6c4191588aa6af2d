package dev.refundfence.refund;

import dev.refundfence.core.Worded;
import java.util.Locale;

/** The state of a refund, with what enters and leaves it. {@code RefundTransitions} is the full table. */
public enum RefundState implements Worded {
    /** In: acceptance, a reschedule, a resolution, new evidence in review. Out: a claim, a cancel. */
    READY,
    /** In: a claim or a takeover. Out: the holder's write, or a takeover after the lease has expired. */
    RUNNING,
    /** In: the holder with a verified provider refund id, an operator with evidence. Out: the reversal of its outflow, or operators. */
    SUCCEEDED,
    /** In: the holder on a definite failure, acceptance on a stored refusal, an operator. Out: only an operator with evidence. */
    FAILED,
    /** In: the holder, with a reason. Out: an operator's resolution, or new evidence. */
    MANUAL_REVIEW,
    /** In: a success whose money came back. Out: only an operator with evidence. */
    RETURNED,
    /** In: a cancel before any send began. Out: only an operator with evidence. */
    CANCELLED;

    /** Parses a stored value. Throws {@link IllegalArgumentException} for an unknown one. */
    public static RefundState of(String word) {
        return valueOf(word.toUpperCase(Locale.ROOT));
    }

    /** Whether the refund has ended. Only its outflows and operators can still change it. */
    public boolean isClosed() {
        return switch (this) {
            case SUCCEEDED, FAILED, RETURNED, CANCELLED -> true;
            case READY, RUNNING, MANUAL_REVIEW -> false;
        };
    }
}

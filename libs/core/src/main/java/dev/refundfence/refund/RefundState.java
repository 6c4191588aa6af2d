package dev.refundfence.refund;

import dev.refundfence.core.LowerCaseEnum;
import java.util.Locale;

/** The state of a refund. {@code RefundTransitions} lists every change between the states. */
public enum RefundState implements LowerCaseEnum {
    /** Waits for its next send or lookup. Lasts until a worker claims the refund, or it is cancelled. */
    READY,
    /** A worker has claimed it for one provider call. Lasts until the result is written, or another worker takes the expired claim. */
    RUNNING,
    /** The provider has paid, as a worker or an operator found. Changes only if the money bounces back, or an operator corrects it. */
    SUCCEEDED,
    /** This request has paid nothing and never will, or we rejected it. Only operators can change this state. */
    FAILED,
    /** An operator must decide what happens to it. Lasts until that decision, news about it or its payment, or a cancel. */
    MANUAL_REVIEW,
    /** It had succeeded, and the money came back. Only operators can change this. */
    RETURNED,
    /** It was cancelled before any send could pay it. Only operators can change this. */
    CANCELLED,
    /** The customer got the money in another way: an external refund, a manual payout or a lost dispute. Do not request it again. */
    PAID_ANOTHER_WAY;

    /** Parses a stored value. Throws {@link IllegalArgumentException} for an unknown one. */
    public static RefundState of(String word) {
        return valueOf(word.toUpperCase(Locale.ROOT));
    }

    /** Whether the refund has ended. No worker claims it again; only an operator, or money that bounces back, can still change it. */
    public boolean isClosed() {
        return switch (this) {
            case SUCCEEDED, FAILED, RETURNED, CANCELLED, PAID_ANOTHER_WAY -> true;
            case READY, RUNNING, MANUAL_REVIEW -> false;
        };
    }
}

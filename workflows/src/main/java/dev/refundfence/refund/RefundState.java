package dev.refundfence.refund;

import dev.refundfence.core.LowerCaseEnum;
import java.util.Locale;

/** The state of a refund. {@code RefundTransitions} lists every change between the states. */
public enum RefundState implements LowerCaseEnum {
    /** Waits for its next send or look-up. Left when a worker claims the refund, or by a cancel. */
    READY,
    /** A worker has claimed it for one provider call. Left when it writes the result, or another worker takes the expired claim over. */
    RUNNING,
    /** The provider has paid, as a worker or an operator found. Left if the money bounces back, or by an operator's correction. */
    SUCCEEDED,
    /** The provider has not paid and never will, or the request was refused. Only operators can change this. */
    FAILED,
    /** An operator must decide what happens to it. Left by that decision, by a new report from the provider, or by a cancel. */
    MANUAL_REVIEW,
    /** It had succeeded, and the money came back. Only operators can change this. */
    RETURNED,
    /** It was cancelled before any send could pay it. Only operators can change this. */
    CANCELLED;

    /** Parses a stored value. Throws {@link IllegalArgumentException} for an unknown one. */
    public static RefundState of(String word) {
        return valueOf(word.toUpperCase(Locale.ROOT));
    }

    /** Whether the refund has ended. No worker claims it again; only an operator, or money that bounces back, can still change it. */
    public boolean isClosed() {
        return switch (this) {
            case SUCCEEDED, FAILED, RETURNED, CANCELLED -> true;
            case READY, RUNNING, MANUAL_REVIEW -> false;
        };
    }
}

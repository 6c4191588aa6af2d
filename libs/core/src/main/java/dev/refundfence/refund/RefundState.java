package dev.refundfence.refund;

import dev.refundfence.core.LowerCaseEnum;
import java.util.Locale;

/** The state of a refund. {@code RefundTransitions} lists the allowed state changes. */
public enum RefundState implements LowerCaseEnum {
    /** The refund is waiting for its next send or lookup, until a worker claims it or it is cancelled. */
    READY,
    /**
     * A worker has claimed the refund for one provider call. If the claim expires before the result is written, another worker can take
     * over.
     */
    RUNNING,
    /**
     * A worker or an operator has confirmed that the provider paid the refund. Changes only if the money is returned or an operator
     * corrects it.
     */
    SUCCEEDED,
    /** The request failed or was rejected. It has paid nothing and never will. Only an operator can change this state. */
    FAILED,
    /** The refund needs an operator's decision. A cancel, or new information about the refund or its payment, can also end the review. */
    MANUAL_REVIEW,
    /** The refund succeeded, but the money was later returned. Only an operator can change this state. */
    RETURNED,
    /** The refund was cancelled before it could be paid. Only an operator can change this state. */
    CANCELLED,
    /** The customer received the money through an external refund, a manual payout or a lost dispute. Do not request the refund again. */
    PAID_ANOTHER_WAY;

    /** Parses a stored value. Throws {@link IllegalArgumentException} for an unknown one. */
    public static RefundState of(String word) {
        return valueOf(word.toUpperCase(Locale.ROOT));
    }

    /**
     * Whether this is a final state. Workers never claim such a refund again. Only an operator or a return of the money can still change
     * it.
     */
    public boolean isClosed() {
        return switch (this) {
            case SUCCEEDED, FAILED, RETURNED, CANCELLED, PAID_ANOTHER_WAY -> true;
            case READY, RUNNING, MANUAL_REVIEW -> false;
        };
    }
}

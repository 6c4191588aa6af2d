package dev.refundfence.refund;

import dev.refundfence.core.Worded;
import org.jspecify.annotations.Nullable;

/**
 * The result of a fenced write.
 *
 * @param refund the current status; null for {@code SUPERSEDED}
 * @param decided the decision as text, for operators
 */
public record WriteAnswer(Result result, @Nullable RefundStatus refund, String decided) {
    /** The claim is no longer the newest. */
    public static final WriteAnswer SUPERSEDED =
            new WriteAnswer(Result.SUPERSEDED, null, "nothing: the claim was superseded");

    /** Whether the fence held. */
    public enum Result implements Worded {
        /** The decision was written. */
        APPLIED,
        /** This claim has written before. */
        ALREADY_APPLIED,
        /** Nothing was changed. */
        SUPERSEDED
    }
}

package dev.refundfence.refund;

import dev.refundfence.core.Worded;
import org.jspecify.annotations.Nullable;

/**
 * The result of the step that writes a call's decision, which applies only while its claim is the newest.
 *
 * @param refund the current status; null for {@code SUPERSEDED}
 * @param decision the decision as text, for operators
 */
public record WriteAnswer(Result result, @Nullable RefundStatus refund, String decision) {
    /** The claim is no longer the newest. */
    public static final WriteAnswer SUPERSEDED =
            new WriteAnswer(Result.SUPERSEDED, null, "nothing: the claim was superseded");

    /** Whether the decision was written. */
    public enum Result implements Worded {
        /** The decision was written. */
        APPLIED,
        /** The decision was already written by an earlier try of this step. */
        ALREADY_APPLIED,
        /** A newer claim has replaced this one, so nothing was changed. */
        SUPERSEDED
    }
}

package dev.refundfence.refund;

import dev.refundfence.core.LowerCaseEnum;
import org.jspecify.annotations.Nullable;

/**
 * The result of the step that updates a refund after a provider call (to paid, failed, due later or manual review). That decision is
 * written only if the worker's claim on the refund is still the newest.
 *
 * @param refund the current status; null for {@code SUPERSEDED}
 * @param decision the decision as text, for operators
 */
public record WriteAnswer(Result result, @Nullable RefundStatus refund, String decision) {
    /** The claim is no longer the newest. */
    public static final WriteAnswer SUPERSEDED =
            new WriteAnswer(Result.SUPERSEDED, null, "nothing: the claim was superseded");

    /** Whether the decision was written. */
    public enum Result implements LowerCaseEnum {
        /** The decision was written. */
        APPLIED,
        /** The decision was already written by an earlier try of this step. */
        ALREADY_APPLIED,
        /** A newer claim has replaced this one, so nothing was changed. */
        SUPERSEDED
    }
}

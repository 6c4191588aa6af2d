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
    public static final WriteAnswer SUPERSEDED =
            new WriteAnswer(Result.SUPERSEDED, null, "nothing: the claim was superseded");

    public enum Result implements LowerCaseEnum {
        APPLIED,
        /** The decision was already written by an earlier try of this step. */
        ALREADY_APPLIED,
        /** A newer claim has replaced this one, so nothing was changed. */
        SUPERSEDED
    }
}

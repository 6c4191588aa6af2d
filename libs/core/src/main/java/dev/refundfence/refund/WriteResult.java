package dev.refundfence.refund;

import dev.refundfence.core.LowerCaseEnum;
import org.jspecify.annotations.Nullable;

/**
 * The result of the step that updates a refund after a provider call (to paid, failed, due later or manual review). That decision is
 * written only if the worker's claim on the refund is still the newest.
 *
 * @param refund the current status; null for {@code SUPERSEDED} and {@code VERDICT_CHANGED}
 * @param decision the decision as text, for operators
 * @param newVerdict the step that the evidence calls for now; null unless {@code VERDICT_CHANGED}
 */
public record WriteResult(
        Result result, @Nullable RefundStatus refund, String decision, CallReport.@Nullable Verdict newVerdict) {
    public static final WriteResult SUPERSEDED =
            new WriteResult(Result.SUPERSEDED, null, "nothing: the claim was superseded", null);

    public static WriteResult verdictChanged(CallReport.Verdict newVerdict) {
        return new WriteResult(
                Result.VERDICT_CHANGED, null, "nothing: the evidence calls for another step", newVerdict);
    }

    public enum Result implements LowerCaseEnum {
        APPLIED,
        /** The decision was already written by an earlier try of this step. */
        ALREADY_APPLIED,
        /** The evidence calls for another step, so nothing was changed. */
        VERDICT_CHANGED,
        /** A newer claim has replaced this one, so nothing was changed. */
        SUPERSEDED
    }
}

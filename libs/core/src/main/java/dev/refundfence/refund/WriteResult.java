package dev.refundfence.refund;

import dev.refundfence.core.LowerCaseEnum;
import org.jspecify.annotations.Nullable;

/**
 * The result of an activity that updates a refund after a provider call, such as {@code complete} or {@code fail}. The update is written
 * only if the worker's claim on the refund is still the newest.
 *
 * @param refund the refund's current status; null for {@code SUPERSEDED} and {@code VERDICT_CHANGED}
 * @param decision a description of the update, for operators
 * @param newVerdict the step to run instead; null unless {@code VERDICT_CHANGED}
 */
public record WriteResult(
        Status result, @Nullable RefundStatus refund, String decision, CallReport.@Nullable Verdict newVerdict) {
    public static final WriteResult SUPERSEDED =
            new WriteResult(Status.SUPERSEDED, null, "no change: the claim was superseded", null);

    public static WriteResult verdictChanged(CallReport.Verdict newVerdict) {
        return new WriteResult(
                Status.VERDICT_CHANGED, null, "no change: new information requires a different step", newVerdict);
    }

    /** Whether the update was written and, if not, why. */
    public enum Status implements LowerCaseEnum {
        /** The update was written. */
        APPLIED,
        /** An earlier execution of this activity already wrote the update. */
        ALREADY_APPLIED,
        /** Nothing was written, because new information, such as a webhook, now requires a different step. */
        VERDICT_CHANGED,
        /** Nothing was written, because a newer claim has replaced this claim. */
        SUPERSEDED
    }
}

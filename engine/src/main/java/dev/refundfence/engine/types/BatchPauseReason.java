package dev.refundfence.engine.types;

import dev.refundfence.core.LowerCaseEnum;

/** Why a batch is paused. Resuming the batch ends any pause, and some pauses also end automatically. */
public enum BatchPauseReason implements LowerCaseEnum {
    /** An operator paused the batch, and only an operator can resume it. */
    OPERATOR,
    /** The caller paused its own batch. */
    CALLER,
    /** Most of the batch's latest refunds failed or need review for the same reason. The batch's note gives that reason. */
    MANY_FAILURES,
    /** The merchant's balance at a provider ran out. The batch's note identifies the provider. A top-up resumes the batch. */
    LOW_BALANCE,
    /**
     * The next line would take the caller past 90% of its daily limit. Refunds that were already accepted are still sent, and the batch
     * resumes automatically when the line fits under the limit.
     */
    DAILY_LIMIT
}

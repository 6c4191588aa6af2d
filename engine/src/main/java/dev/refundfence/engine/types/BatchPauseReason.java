package dev.refundfence.engine.types;

import dev.refundfence.core.LowerCaseEnum;

/** Why a batch is paused. A resume ends any pause, and some pauses also end by themselves. */
public enum BatchPauseReason implements LowerCaseEnum {
    /** An operator paused it, and only an operator can resume it. */
    OPERATOR,
    /** Its caller paused it. */
    CALLER,
    /** Most of its latest refunds have failed, or are in review, for the same cause. The batch's note names that cause. */
    MANY_FAILURES,
    /** The merchant's balance ran out at the provider that the note names. The batch resumes once we learn of a top-up. */
    LOW_BALANCE,
    /**
     * The next line would exceed nine tenths of the caller's daily limit. Refunds that were already accepted are still sent, and
     * the batch resumes by itself when that line fits.
     */
    DAILY_LIMIT
}

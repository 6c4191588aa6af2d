package dev.refundfence.engine.types;

import dev.refundfence.core.LowerCaseEnum;

/**
 * The result of checking one line. A payable line can still become {@code KNOWN} or {@code REFUSED} later, when it is
 * turned into a refund.
 */
public enum LineVerdict implements LowerCaseEnum {
    /** The line will be paid. */
    READY,
    /**
     * The line will be paid, but may be a repeat: the same amount has already left its payment, or another open batch
     * has a line for it. This happens when a file is exported again with new keys. Any amount counts that has left since a request for
     * the payment was refused.
     */
    LOOKS_REPEATED,
    /** A refund with the line's key and values exists already. The batch leaves that refund as it is, even if it was cancelled. */
    KNOWN,
    /** An earlier line of the file has the same key and values, so this line is skipped. */
    DUPLICATE,
    /** The whole payment has gone back to the customer already, for example in the provider's dashboard, so this line is skipped. */
    ALREADY_REFUNDED,
    /** The line will not be paid. Its message says how to fix it. */
    REFUSED;

    /** Whether the line becomes a refund of the batch. */
    public boolean isPayable() {
        return this == READY || this == LOOKS_REPEATED;
    }
}

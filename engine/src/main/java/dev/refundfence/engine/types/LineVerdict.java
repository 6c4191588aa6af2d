package dev.refundfence.engine.types;

import dev.refundfence.core.LowerCaseEnum;

/**
 * The result of checking one line. A payable line can still become {@code KNOWN}, {@code WITHDRAWN} or {@code REJECTED} later.
 */
public enum LineVerdict implements LowerCaseEnum {
    /** The line will be paid. */
    READY,
    /** The line has warnings. It is paid if the batch's start confirms all of them, and is rejected otherwise. */
    NEEDS_CONFIRMATION,
    /** A refund with the line's values exists already, under its key or a successor of that. The batch leaves that refund as it is. */
    KNOWN,
    /** An earlier line of the file has the same key and values, so this line is skipped. */
    DUPLICATE,
    /** The whole payment has gone back to the customer already, for example in the provider's dashboard, so this line is skipped. */
    ALREADY_REFUNDED,
    /** The line's status in the export is not one to refund, such as that of a failed attempt to pay. Nothing is owed for it. */
    LEFT_OUT,
    /** The caller or an operator has cancelled the line's key. No file can pay it any more. */
    WITHDRAWN,
    /** The line will not be paid. Its message says how to fix it. */
    REJECTED;

    /** Whether the line asks for money that its customer may still lack. */
    public boolean mayBeOwed() {
        return isPayable() || this == KNOWN || this == REJECTED;
    }

    /** Whether the line can become a refund of the batch. */
    public boolean isPayable() {
        return this == READY || this == NEEDS_CONFIRMATION;
    }
}

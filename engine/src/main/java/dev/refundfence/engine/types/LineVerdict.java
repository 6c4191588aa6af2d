package dev.refundfence.engine.types;

import dev.refundfence.core.LowerCaseEnum;

/**
 * The result of checking one line of a batch. A payable line can still become {@code KNOWN}, {@code WITHDRAWN} or {@code REJECTED} later.
 */
public enum LineVerdict implements LowerCaseEnum {
    /** The line will be paid. */
    READY,
    /** The line has warnings. The line is paid if all of them are confirmed when the batch is started, and is rejected otherwise. */
    NEEDS_CONFIRMATION,
    /**
     * A refund with the line's values already exists, under the line's key or a key derived from it. The batch does not change that refund.
     */
    KNOWN,
    /** An earlier line of the file has the same key and values, so this line is skipped. */
    DUPLICATE,
    /** The line is skipped because the payment is already fully refunded, for example in the provider's dashboard. */
    ALREADY_REFUNDED,
    /** The line is skipped because of its status in the provider's export, such as a failed payment attempt. Nothing is owed for it. */
    LEFT_OUT,
    /** The caller or an operator cancelled the line's key, so no later file can pay the line either. */
    WITHDRAWN,
    /** The line will not be paid. Its message says how to fix it. */
    REJECTED;

    /** Whether the customer may still be owed the line's amount. */
    public boolean mayBeOwed() {
        return isPayable() || this == KNOWN || this == REJECTED;
    }

    /** Whether the line can become a refund of the batch. */
    public boolean isPayable() {
        return this == READY || this == NEEDS_CONFIRMATION;
    }
}

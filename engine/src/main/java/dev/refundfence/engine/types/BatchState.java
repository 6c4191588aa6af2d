package dev.refundfence.engine.types;

import dev.refundfence.core.LowerCaseEnum;

/** The states of a batch, in their usual order. A batch can be cancelled once its upload is complete, and until it has finished. */
public enum BatchState implements LowerCaseEnum {
    /** The file's lines are being stored. The batch does not appear in any list yet. */
    UPLOADING,
    /** The lines are checked in the background. No payment is registered yet, and no amount is reserved. */
    CHECKING,
    /** All lines are checked. The batch waits until an operator approves it, or its caller starts it. */
    CHECKED,
    /** Lines are being submitted as refunds. The batch keeps running until it is paused or its last refund has finished. */
    RUNNING,
    PAUSED,
    /** Every line has a final outcome: paid, failed, rejected or skipped. */
    FINISHED,
    /** The batch sends no more refunds. Refunds that were already sent are still tracked until they succeed or fail. */
    CANCELLED
}

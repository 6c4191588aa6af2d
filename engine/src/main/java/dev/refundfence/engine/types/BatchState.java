package dev.refundfence.engine.types;

import dev.refundfence.core.LowerCaseEnum;

/** The states of a batch, in their usual order. A batch can be cancelled from its check until it has finished. */
public enum BatchState implements LowerCaseEnum {
    /** Lines are being stored. No list shows the batch yet. */
    UPLOADING,
    /** The lines are checked in the background. No payment is registered yet, and no amount is reserved. */
    CHECKING,
    /** All lines are checked. The batch waits until an operator approves it, or its caller starts it. */
    CHECKED,
    /** Lines are turned into refunds and sent, until the batch is paused or its last refund has ended. */
    RUNNING,
    PAUSED,
    /** Every line has a final outcome: paid, failed, rejected or skipped. */
    FINISHED,
    /** No further refund is sent. Those that were already sent are still followed until they succeed or fail. */
    CANCELLED
}

package dev.refundfence.engine.types;

import dev.refundfence.core.LowerCaseEnum;

/** How we learnt of an outflow. An observation comes only from a send, a lookup, an event or a settlement file. */
public enum ReportSource implements LowerCaseEnum {
    SEND,
    LOOKUP,
    EVENT,
    /** A webhook that says that a bank has taken money back, but not how much. We expect to find a dispute for it. */
    BANK,
    /** A webhook that says that the payment was never collected. */
    UNCOLLECTED,
    SETTLEMENT,
    /** The caller has told us of a lost dispute, or of a refund made elsewhere that does not count as {@link #HISTORY}. */
    CALLER,
    /** The caller has declared it with the payment, as a refund by another system. See {@code Outflow.isHistory}. */
    HISTORY,
    OPERATOR;

    /** Whether reading the payment at its provider may not show this money, so that a new registration of the payment would lack it. */
    public boolean isOnlyInOurRecords() {
        return this == HISTORY || this == CALLER || this == OPERATOR;
    }

    /**
     * Whether the source is a settlement file or an operator. We drop their reports if the provider repeatedly cannot find the money.
     */
    public boolean isSettlementFileOrOperator() {
        return this == SETTLEMENT || this == OPERATOR;
    }
}

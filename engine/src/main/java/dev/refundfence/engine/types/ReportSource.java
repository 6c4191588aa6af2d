package dev.refundfence.engine.types;

import dev.refundfence.core.LowerCaseEnum;

/**
 * How we learned of an outflow (a refund, chargeback or manual payout). An observation always has one of the sources {@code SEND},
 * {@code LOOKUP}, {@code EVENT} or {@code SETTLEMENT}.
 */
public enum ReportSource implements LowerCaseEnum {
    SEND,
    LOOKUP,
    EVENT,
    /** A webhook reported that a bank took money back, but gave no amount. We expect to find a matching dispute. */
    BANK,
    /** A webhook reported that the payment was never collected. */
    UNCOLLECTED,
    SETTLEMENT,
    /** The caller reported a lost dispute, or an external refund that does not count as {@link #HISTORY}. */
    CALLER,
    /** The caller declared an earlier refund by another system when it registered the payment. See {@code Outflow.isHistory}. */
    HISTORY,
    OPERATOR;

    /**
     * Whether the provider may not know of this money. If so, registering the payment again and reading it would not restore our record.
     */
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

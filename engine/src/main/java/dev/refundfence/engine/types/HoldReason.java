package dev.refundfence.engine.types;

import dev.refundfence.core.LowerCaseEnum;

/**
 * Why a refund waits without a time limit before its send. Its amount stays reserved, and it goes on by itself when the
 * cause is gone.
 */
public enum HoldReason implements LowerCaseEnum {
    DISPUTED("the payment is disputed; it is sent if the dispute is won, and fails if it is lost"),
    APPROVAL("it is sent when an operator has approved it"),
    /** A database failover may have lost reports of a chargeback, a refund or a failure that fetching the payment would not show. */
    WEBHOOK_GAP("reports about its payment may have been lost; it goes on when two operators have accepted that gap");

    private final String explanation;

    HoldReason(String explanation) {
        this.explanation = explanation;
    }

    /** The refund's {@code pending_reason}, which callers and operators read. */
    public String text() {
        return "held: " + explanation;
    }
}

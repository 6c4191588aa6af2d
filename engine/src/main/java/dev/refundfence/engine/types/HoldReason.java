package dev.refundfence.engine.types;

import dev.refundfence.core.LowerCaseEnum;

/**
 * Why a refund waits without a time limit before its send. Its amount stays reserved, and it goes on by itself when the
 * cause is gone.
 */
public enum HoldReason implements LowerCaseEnum {
    DISPUTED("the payment is disputed; the refund waits until the dispute is decided"),
    APPROVAL("it is sent when an operator has approved it");

    private final String explanation;

    HoldReason(String explanation) {
        this.explanation = explanation;
    }

    /** The refund's {@code pending_reason}, which callers and operators read. */
    public String text() {
        return "held: " + explanation;
    }
}

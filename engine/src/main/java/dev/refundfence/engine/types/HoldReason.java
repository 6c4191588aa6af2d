package dev.refundfence.engine.types;

import dev.refundfence.core.LowerCaseEnum;

/**
 * Why a refund is on hold. A hold delays the send and has no time limit. The refund's amount stays reserved, and the refund continues
 * automatically when the cause is gone.
 */
public enum HoldReason implements LowerCaseEnum {
    DISPUTED("the payment is disputed; the refund waits until the dispute is decided"),
    APPROVAL("the refund needs an operator's approval before it is sent");

    private final String explanation;

    HoldReason(String explanation) {
        this.explanation = explanation;
    }

    /** The refund's {@code pending_reason}, which callers and operators read. */
    public String text() {
        return "held: " + explanation;
    }
}

package dev.refundfence.engine.types;

import dev.refundfence.core.LowerCaseEnum;

/** What a movement says about its money. */
public enum MovementType implements LowerCaseEnum {
    /** The money went to the customer. The amount is positive. */
    PAID,
    /** The money came back to the merchant, as after a bounced refund or a won dispute. The amount is negative. */
    RETURNED,
    /** No money moved. A negative amount takes back a movement that was wrong, and a positive amount replaces it. */
    CORRECTED;

    public boolean isPayout() {
        return this == PAID;
    }
}

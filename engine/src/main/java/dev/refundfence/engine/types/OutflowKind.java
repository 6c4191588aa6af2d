package dev.refundfence.engine.types;

import dev.refundfence.core.LowerCaseEnum;

/** How money went from a payment back to the customer. */
public enum OutflowKind implements LowerCaseEnum {
    REFUND,
    /** A chargeback. */
    DISPUTE,
    /** A payout in another way, such as a bank transfer. */
    TRANSFER,
    /** Money that the provider says has left, without naming the refund or dispute. */
    UNEXPLAINED
}

package dev.refundfence.engine.types;

import dev.refundfence.core.LowerCaseEnum;

/** How money went from a payment back to the customer. Our record of such money is called an outflow. */
public enum OutflowKind implements LowerCaseEnum {
    REFUND,
    /** A chargeback. */
    DISPUTE,
    /** A manual payout, such as a bank transfer. */
    TRANSFER,
    /** Money that has left the payment according to the provider, but that we cannot match to a refund or a dispute. */
    UNEXPLAINED
}

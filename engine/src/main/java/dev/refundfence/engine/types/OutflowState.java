package dev.refundfence.engine.types;

import dev.refundfence.core.LowerCaseEnum;

/** How certain we are that an outflow (a refund, chargeback or manual payout) has reached the customer. */
public enum OutflowState implements LowerCaseEnum {
    /** Only a webhook, a file or a single operator has reported the money. It already reduces the refundable balance. */
    REPORTED,
    /** The provider or two operators have confirmed that the money was paid or is on its way. It reduces the refundable balance. */
    CONFIRMED,
    /**
     * The money no longer reduces the refundable balance: it failed, was returned, was not found by lookups, or was dismissed by operators.
     */
    REVERSED
}

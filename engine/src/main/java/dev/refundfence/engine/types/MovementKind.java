package dev.refundfence.engine.types;

import dev.refundfence.core.LowerCaseEnum;

/** How the money of a movement went to the customer. */
public enum MovementKind implements LowerCaseEnum {
    /** The provider paid one of our refunds. */
    REFUND,
    /** Somebody refunded outside Refund Fence, usually in the provider's dashboard. */
    EXTERNAL_REFUND,
    CHARGEBACK,
    MANUAL_PAYOUT,
    /** Operators have confirmed that the money left the payment, but the provider does not say how. */
    UNEXPLAINED,
    /** The caller declared that its previous system had paid this money, perhaps years ago. */
    EARLIER_REFUND
}

package dev.refundfence.engine.types;

import dev.refundfence.core.LowerCaseEnum;

/** Why a refund changed its state: the second column of {@code RefundTransitions}, and {@code refund_transitions.cause}. */
public enum TransitionCause implements LowerCaseEnum {
    /** We accepted the request, stored the refund and reserved its amount. */
    ACCEPTED,
    /** The request was rejected at acceptance, and is stored as a failed refund. */
    REJECTED,
    /** The requesting service declared that another system has already made this refund. */
    DECLARED,
    CLAIMED,
    TAKEN_OVER,
    /** The provider confirmed the refund, and we recorded it as paid. */
    COMPLETED,
    /** The worker released its claim until the refund's next call is due. */
    RESCHEDULED,
    /** No money moved and none will: the provider declined or failed the refund, or a rule forbids sending it. */
    FAILED,
    /** A lost dispute has taken the whole payment before the refund was paid. */
    DISPUTE_LOST,
    /** {@code RefundPolicy} cannot decide what happens to the refund, so an operator must. */
    REVIEW,
    /** The database has lost data, so an operator must decide whether the refund is still to be sent. */
    DATA_LOSS,
    /** The refund was cancelled, or an operator rejected it. No send can have paid it. */
    CANCELLED,
    /** During a review the provider reported something new, or the payment changed so that the review's cause is gone. */
    REOPENED,
    LOOK_UP_AGAIN,
    /** An operator requested another send, by deciding a review or by reporting a top-up of the balance at the provider. */
    SEND_AGAIN,
    /** An operator has proof that the money moved. */
    CONFIRM_SUCCEEDED,
    /** An operator has proof that no money moved and none will. */
    CONFIRM_NOTHING_MOVED,
    /** Two operators recorded that the customer got the money another way, such as by bank transfer. */
    MANUAL_PAYOUT,
    /** Two operators said that other money, such as a dashboard refund, has already paid the customer. */
    ALREADY_PAID,
    /** Two operators said that external money, such as a dashboard refund, was for something else, so the refund is sent. */
    BOTH_OWED,
    /** The refund had succeeded, but the money came back to the merchant. */
    RETURNED
}

package dev.refundfence.engine.types;

import dev.refundfence.core.LowerCaseEnum;

/**
 * Why a refund changed state. This is the second column of {@code RefundTransitions}, and is stored in {@code refund_transitions.cause}.
 */
public enum TransitionCause implements LowerCaseEnum {
    /** We accepted the request, stored the refund and reserved its amount. */
    ACCEPTED,
    /** We rejected the request, and stored it as a failed refund. */
    REJECTED,
    /** The caller declared that another system has already made this refund. */
    DECLARED,
    CLAIMED,
    TAKEN_OVER,
    /** The provider confirmed the refund, and we recorded it as paid. */
    COMPLETED,
    /** The worker released its claim until the refund's next call is due. */
    RESCHEDULED,
    /** Nothing was paid and nothing will be: the provider declined or failed the refund, or a send rule forbids sending it. */
    FAILED,
    /** The whole payment was charged back before the refund was paid. */
    DISPUTE_LOST,
    /** {@code RefundPolicy} cannot decide what happens to the refund, so an operator must. */
    REVIEW,
    /** The database has lost data, so an operator must decide whether the refund should still be sent. */
    DATA_LOSS,
    /** The refund was cancelled, or an operator rejected it. None of its sends can have been paid. */
    CANCELLED,
    /** The review ended automatically, because the provider reported something new or the reason for the review is gone. */
    REOPENED,
    LOOK_UP_AGAIN,
    /** An operator requested another send, by deciding a review or by reporting a top-up of the balance at the provider. */
    SEND_AGAIN,
    /** An operator has proof that the provider paid the refund. */
    CONFIRM_SUCCEEDED,
    /** An operator has proof that nothing was paid and nothing will be. */
    CONFIRM_NOTHING_MOVED,
    /** Two operators recorded that the customer was paid manually, for example by bank transfer. */
    MANUAL_PAYOUT,
    /** Two operators confirmed that external money, such as a dashboard refund, has already paid the customer. */
    ALREADY_PAID,
    /** Two operators confirmed that external money, such as a dashboard refund, was for something else, so the refund is still owed. */
    BOTH_OWED,
    /** The refund had succeeded, but the money was returned to the merchant. */
    RETURNED
}

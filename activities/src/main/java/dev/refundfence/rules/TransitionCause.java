package dev.refundfence.rules;

import dev.refundfence.core.Worded;

/** Why a refund changed its state: the second column of {@link RefundTransitions}, and {@code refund_transitions.cause}. */
public enum TransitionCause implements Worded {
    /** Acceptance stored the refund and reserved its amount. */
    ACCEPTED,
    /** The request was refused at acceptance, and is stored as a failed refund. */
    REFUSED,
    /** The caller declared it as an earlier refund, which another system has made. */
    DECLARED,
    /** A worker claimed a refund that was due. */
    CLAIMED,
    /** A worker took over a refund whose lease had expired. */
    TAKEN_OVER,
    /** The provider confirmed the refund, and it was booked. */
    COMPLETED,
    /** The worker released its claim until the refund's next call is due. */
    RESCHEDULED,
    /** The provider confirmed that no money moved and none will. */
    FAILED,
    /** The rules cannot decide, so an operator must. */
    REVIEW,
    /** The caller cancelled the refund before any send began. */
    CANCELLED,
    /** New evidence arrived during a review, or the caller changed its payment, so the refund is looked up again. */
    REOPENED,
    /** An operator requested another look-up. */
    LOOK_UP_AGAIN,
    /** An operator requested another send, by a resolution or by reporting a top-up of the balance. */
    SEND_AGAIN,
    /** An operator has proof that the money moved. */
    CONFIRM_SUCCEEDED,
    /** An operator has proof that no money moved and none will. */
    CONFIRM_NOTHING_MOVED,
    /** Two operators recorded that the customer got the money another way, such as by bank transfer. */
    PAID_ANOTHER_WAY,
    /** Two operators said that other money, such as a dashboard refund, has already paid the customer. */
    ALREADY_PAID,
    /** Two operators said that the other money was for other debts, so the refund is sent. */
    BOTH_OWED,
    /** The money came back after a booked success. */
    RETURNED
}

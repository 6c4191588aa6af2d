package dev.refundfence.store.review;

import dev.refundfence.core.Worded;

/** What operators may decide about a refund or a payment, the safest first. Stored in {@code review_resolutions.resolution}. */
public enum Resolution implements Worded {
    /** Look the refund up again. */
    LOOK_UP_AGAIN,
    /** Send a refund that needs an approval. No operator chooses this: the refund's request is the proposal. */
    SEND,
    /** Send the refund again: under the same provider key, or under a new one if the old key would only get the old refusal. */
    SEND_AGAIN,
    /** Other money from the payment has paid this debt. The refund ends, and nothing more is paid. */
    ALREADY_PAID,
    /** The refund's present suspects were for other debts. A refund that waited for this answer is sent. */
    BOTH_OWED,
    /** The provider has paid it: book what really moved. */
    CONFIRM_SUCCEEDED,
    /** No money moved and none will: the caller hears that it is unpaid, and its amount is free again. */
    CONFIRM_NOTHING_MOVED,
    /** The customer gets the money by a transfer, which counts from this proposal on. The refund is never sent. */
    PAID_ANOTHER_WAY,
    /** The customer has the money of this outflow. */
    CONFIRM_OUTFLOW,
    /** This outflow never happened, came back, or is counted twice. */
    DISMISS_OUTFLOW,
    /** The difference of this case is true, and needs nothing more. */
    ACCEPT_DIFFERENCE,
    /** This dispute has ended, although the provider's last event never came. With an amount it was lost, and otherwise won. */
    CLOSE_DISPUTE,

    /** A transfer to the customer was made, whatever the rules would have said. It counts from this proposal on. */
    RECORD_TRANSFER;

    /** The {@link #word} of {@link #SEND}. */
    public static final String SEND_WORD = "send";

    boolean recordsTransfer() {
        return this == PAID_ANOTHER_WAY || this == RECORD_TRANSFER;
    }

    /** Whether it is about a payment and not about one refund. */
    public boolean isAboutPayment() {
        return switch (this) {
            case CONFIRM_OUTFLOW, DISMISS_OUTFLOW, ACCEPT_DIFFERENCE, CLOSE_DISPUTE, RECORD_TRANSFER -> true;
            default -> false;
        };
    }

    /** Whether one request may decide it for many refunds. Each of the others rests on facts of its own. */
    public boolean isAllowedInBulk() {
        return this == LOOK_UP_AGAIN || this == SEND_AGAIN || this == CONFIRM_NOTHING_MOVED;
    }
}

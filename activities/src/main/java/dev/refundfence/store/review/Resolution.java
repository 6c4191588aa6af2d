package dev.refundfence.store.review;

import dev.refundfence.core.Worded;

/** What operators may decide about a refund or a payment, the safest first. Stored in {@code review_resolutions.resolution}. */
public enum Resolution implements Worded {
    /** Look the refund up again. */
    LOOK_UP_AGAIN,
    /** Send a refund that needs an approval. No operator chooses this: the refund request itself is the proposal. */
    SEND,
    /** Send the refund again: under the same provider key, or under a new one if the old key would only get the old refusal. */
    SEND_AGAIN,
    /** Another outflow of the payment has already paid the customer this money. The refund ends, and nothing more is paid. */
    ALREADY_PAID,
    /** The outflows that seemed to duplicate this refund were for other debts. If only they stopped the refund, it is sent. */
    BOTH_OWED,
    /** The provider has paid the refund: record it as succeeded, with the amount that really moved. */
    CONFIRM_SUCCEEDED,
    /** No money moved and none will: the caller is told that the refund is unpaid, and its amount is refundable again. */
    CONFIRM_NOTHING_MOVED,
    /** The customer gets the money by a transfer, which counts from this proposal on. The refund is never sent. */
    PAID_ANOTHER_WAY,
    /** The customer has the money of this outflow. */
    CONFIRM_OUTFLOW,
    /** This outflow never happened, came back, or is counted twice. */
    DISMISS_OUTFLOW,
    /** The discrepancy that a case shows is real and needs no action, so the case leaves the list. */
    ACCEPT_DIFFERENCE,
    /** This dispute has ended, although the provider's last event never came. With an amount it was lost, and otherwise won. */
    CLOSE_DISPUTE,

    /** Record a transfer that was already made, without the checks of {@link #PAID_ANOTHER_WAY}. It counts from this proposal on. */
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

    /** Whether one request may apply it to many refunds. The other resolutions depend on the facts of a single refund. */
    public boolean isAllowedInBulk() {
        return this == LOOK_UP_AGAIN || this == SEND_AGAIN || this == CONFIRM_NOTHING_MOVED;
    }
}

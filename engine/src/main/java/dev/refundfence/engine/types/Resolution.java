package dev.refundfence.engine.types;

import dev.refundfence.core.LowerCaseEnum;

/**
 * What operators may decide about a refund or a payment, the safest first. Stored in {@code review_resolutions.resolution}. An outflow is
 * any money that went from the payment back to the customer: a refund, a chargeback or a bank transfer.
 */
public enum Resolution implements LowerCaseEnum {
    /** Ask the provider again what became of the refund. */
    LOOK_UP_AGAIN,
    /** Send a refund that waits for approval. No operator chooses this: it is stored with the request, for an approver to confirm. */
    SEND,
    /** Send the refund again, under the same idempotency key, or under a new one if the provider would only repeat its rejection. */
    SEND_AGAIN,
    /** The provider has rejected a refund that takes money back from the payment's seller. Send it without that, under a new key. */
    SEND_WITHOUT_REVERSAL,
    /** External money has already paid the customer. The refund ends as paid another way. Any difference is a new refund. */
    ALREADY_PAID,
    /**
     * The external money was for something else. In a {@code possible_duplicate} review, the refund has seen it from now on, and returns to
     * the gate. Otherwise the answer covers only a manual payout of the refund.
     */
    BOTH_OWED,
    /** The provider has paid the refund: record it as succeeded, with the amount that really moved. */
    CONFIRM_SUCCEEDED,
    /** No money moved and none will: the caller is told that the refund is unpaid, and its amount is refundable again. */
    CONFIRM_NOTHING_MOVED,
    /** The customer is paid by bank transfer, and the refund is never sent. The transfer lowers the balance even before it is approved. */
    PAID_ANOTHER_WAY,
    /** The outflow that the operator names really reached the customer, so it lowers the payment's refundable balance. */
    CONFIRM_OUTFLOW,
    /** The outflow that the operator names never happened, came back, or is recorded twice, so it stops lowering the balance. */
    DISMISS_OUTFLOW,
    /** The discrepancy that operators were asked about, such as a double payment, is real and needs no action. It leaves their list. */
    ACCEPT_DIFFERENCE,
    /** This dispute has ended, although the provider's last event never came. With an amount it was lost, and otherwise won. */
    CLOSE_DISPUTE,

    /** Record a bank transfer already made, without the checks of {@link #PAID_ANOTHER_WAY}. It lowers the balance even before approval. */
    RECORD_TRANSFER,
    /** The payment was registered for the wrong caller, and none of its refunds was sent. Another caller gets it, under the same id. */
    MOVE_PAYMENT;

    public boolean recordsTransfer() {
        return this == PAID_ANOTHER_WAY || this == RECORD_TRANSFER;
    }

    public boolean isAboutPayment() {
        return switch (this) {
            case CONFIRM_OUTFLOW, DISMISS_OUTFLOW, ACCEPT_DIFFERENCE, CLOSE_DISPUTE, RECORD_TRANSFER, MOVE_PAYMENT ->
                true;
            default -> false;
        };
    }

    /** Whether one request may apply it to many refunds. {@code ResolutionRules} excludes the refunds that need a closer look. */
    public boolean isAllowedInBulk() {
        return this == LOOK_UP_AGAIN
                || this == SEND_AGAIN
                || this == SEND_WITHOUT_REVERSAL
                || this == ALREADY_PAID
                || this == BOTH_OWED
                || this == CONFIRM_SUCCEEDED
                || this == CONFIRM_NOTHING_MOVED;
    }
}

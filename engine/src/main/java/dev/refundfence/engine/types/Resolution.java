package dev.refundfence.engine.types;

import dev.refundfence.core.LowerCaseEnum;

/**
 * The decisions that operators can make about a refund or a payment, the safest first. Stored in {@code review_resolutions.resolution}. An
 * outflow is any money that went from the payment back to the customer: a refund, a chargeback or a manual payout.
 */
public enum Resolution implements LowerCaseEnum {
    /** Check the refund's status with the provider again. */
    LOOK_UP_AGAIN,
    /** Send a refund that awaits approval. Operators do not propose this: it is stored with the request, for an approver to confirm. */
    SEND,
    /** Send the refund again with the same idempotency key. A new key is used if the provider would only repeat its decline. */
    SEND_AGAIN,
    /** The provider declined a refund that takes money back from the payment's seller. Send it without that reversal, with a new key. */
    SEND_WITHOUT_REVERSAL,
    /** External money has already paid the customer, so the refund finishes as paid another way. Any difference needs a new refund. */
    ALREADY_PAID,
    /**
     * The external money was for something else, so the refund is still owed. In a {@code possible_duplicate} review, that money counts as
     * seen from now on, and the send rules check the refund again. In other situations, the decision applies only to a manual payout of the
     * refund.
     */
    BOTH_OWED,
    /** The provider has paid the refund. Record it as succeeded, with the amount that was really paid. */
    CONFIRM_SUCCEEDED,
    /** Nothing was paid and nothing will be. The caller is told that the refund failed, and its amount is refundable again. */
    CONFIRM_NOTHING_MOVED,
    /**
     * Pay the customer by manual payout, and never send the refund. The payout reduces the refundable balance even before it is approved.
     */
    PAID_ANOTHER_WAY,
    /** The selected outflow really reached the customer, so it reduces the payment's refundable balance. */
    CONFIRM_OUTFLOW,
    /** The selected outflow never happened, was returned, or is recorded twice, so it no longer reduces the refundable balance. */
    DISMISS_OUTFLOW,
    /** The difference that a case reports, such as a double payment, is real and needs no action. The case leaves the inbox. */
    ACCEPT_DIFFERENCE,
    /**
     * The dispute has ended, although the provider's final webhook never arrived. An amount means that it was lost; no amount means won.
     */
    CLOSE_DISPUTE,

    /**
     * Record a manual payout that was already made, without the checks of {@link #PAID_ANOTHER_WAY}. The payout reduces the refundable
     * balance even before it is approved.
     */
    RECORD_TRANSFER,
    /** The payment was registered for the wrong caller, and none of its refunds was sent. Move it to another caller, with the same ID. */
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

    /** Whether one request may apply this decision to many refunds. {@code ResolutionRules} excludes refunds that need a closer look. */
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

package dev.refundfence.engine.types;

import dev.refundfence.core.LowerCaseEnum;

/**
 * Why a case is open. A case asks operators to check the money that has left a payment: its refunds, chargebacks and manual payouts. A
 * refund in manual review has a {@code ReviewReason} instead.
 */
public enum CaseReason implements LowerCaseEnum {
    /** We told the caller that the provider did not pay the refund, but a payout for the refund has since been confirmed. */
    SUCCEEDED_AFTER_FAILED,
    /** The customer may have received the same money twice, for example as a refund and as a chargeback. */
    PAID_TWICE,
    /** The refund succeeded, but its provider refund ID or its amount differs from what we told the caller. */
    RECORDED_REFUND_MISMATCH,
    /** We told the caller that the refund was paid, but the money was returned, is still pending, or is less than the refund. */
    NOT_PAID_AFTER_ALL,
    /** The customer has received more money than the payment captured. */
    EXCEEDS_CAPTURED,
    /**
     * A webhook or a file reported that money went to the customer, and the provider did not confirm or deny the report in time. This
     * reason also applies when the provider's response to our refund request shows a higher refunded total than our records.
     */
    REPORT_UNCONFIRMED,
    /** An operator recorded a manual payout, and no second operator has confirmed it. */
    TRANSFER_UNAPPROVED,
    /**
     * A webhook or another report contradicts our records of the payment, and reading the payment did not explain the difference in time.
     */
    PAYMENT_UNREAD;

    /**
     * Whether two operators can close the case by accepting the difference ({@code accept_difference}). The other cases close only when the
     * reported money is confirmed or dismissed.
     */
    public boolean canBeAccepted() {
        return this != REPORT_UNCONFIRMED && this != TRANSFER_UNAPPROVED;
    }
}

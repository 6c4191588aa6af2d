package dev.refundfence.engine.types;

import dev.refundfence.core.LowerCaseEnum;

/**
 * Why a case is open. A case asks operators about the outflows of a payment: its refunds, chargebacks and transfers. A
 * refund in manual review has a {@code ReviewReason} instead.
 */
public enum CaseReason implements LowerCaseEnum {
    /** We told the requesting service that the provider did not pay the refund, but a payout for it is now confirmed. */
    SUCCEEDED_AFTER_FAILED,
    /** The customer may have got the same money twice, such as by refund and by chargeback. */
    PAID_TWICE,
    /** The refund succeeded, but the provider's refund has another id or amount than we told the requesting service. */
    RECORDED_REFUND_MISMATCH,
    /** We told the requesting service that the refund was paid, but that money came back, is pending, or is too little. */
    NOT_PAID_AFTER_ALL,
    /** More money has gone back to the customer than the payment has captured. */
    EXCEEDS_CAPTURED,
    /**
     * A webhook or a file says that money has gone back to the customer, and the provider has neither confirmed nor denied that in time. Or
     * the provider's response to our refund request has shown a higher refunded total than our records.
     */
    REPORT_UNCONFIRMED,
    /** An operator has recorded a bank transfer, and no second operator has confirmed it. */
    TRANSFER_UNAPPROVED,
    /** A webhook or other report contradicts our records of the payment, and fetching the payment has not explained that in time. */
    PAYMENT_UNREAD;

    /**
     * Whether two operators can close the case by accepting the situation as it is ({@code accept_difference}). The other cases end only
     * when their outflow is confirmed or dismissed.
     */
    public boolean canBeAccepted() {
        return this != REPORT_UNCONFIRMED && this != TRANSFER_UNAPPROVED;
    }
}

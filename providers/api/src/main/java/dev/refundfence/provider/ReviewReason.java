package dev.refundfence.provider;

import dev.refundfence.core.LowerCaseEnum;
import java.util.Locale;

/**
 * Why a refund needs manual review. Causes that need the same action from an operator share a reason, and the refund's
 * {@code pending_reason} has the details. Names such as {@code pending-for} are time limits in the provider's settings.
 */
public enum ReviewReason implements LowerCaseEnum {
    /** The provider accepted the refund, but did not complete it within {@code pending-for}. Contact the provider. */
    PENDING_TOO_LONG,

    /** The provider holds the request until somebody approves it in the provider's dashboard, and then pays it. Approve or reject it there. */
    PROVIDER_APPROVAL,
    /**
     * The provider may have paid the refund, and we cannot find out automatically. Check the provider's dashboard, and record what
     * happened.
     */
    OUTCOME_UNKNOWN,
    /** The amount, currency or payment of the provider's refund differs from our request. Record what was paid. */
    AMOUNT_MISMATCH,
    /** The customer may already have been refunded. Resolve with {@code already_paid} or {@code both_owed}. */
    POSSIBLE_DUPLICATE,
    /**
     * The refund exceeds the refundable balance. Either external money has reduced the balance, or the provider cannot refund the whole
     * payment.
     */
    EXCEEDS_REFUNDABLE,
    /** The payment is disputed, or the provider has declined the refund because of a dispute. */
    PAYMENT_DISPUTED,
    /** The payment was not captured within 25 days, or it was unpaid, voided or failed from the start. */
    NOT_CAPTURED,
    /**
     * The provider has captured less than the caller registered, or our request might not refund this kind of payment properly. Check the
     * payment at the provider before sending.
     */
    CHECK_PAYMENT,
    /**
     * Nothing was paid, and the cause can be fixed, such as a long outage or an API key for the wrong account. Fix the cause, then resend.
     */
    FIX_AND_RESEND,
    /** An operator has proposed a decision about the refund, and nobody has approved or rejected it. Decide again. */
    DECISION_UNAPPROVED,
    /** The provider has declined the refund because the account's balance is too low. Top it up. */
    INSUFFICIENT_BALANCE,
    /** The provider has declined the refund because the balance of the payment's seller is too low. */
    SELLER_BALANCE_LOW,
    /** For seven days, the provider has given us no access to the account of the payment's seller. */
    SELLER_DISCONNECTED,
    /** The provider has declined the refund because it cannot take the seller's share back, such as a transfer that is reversed already. */
    REVERSAL_DECLINED,
    /** The provider declined the refund for an unclear reason, so the customer may already have been refunded. */
    DECLINE_UNCLEAR,
    /** Our database has lost data, which may include the send or the cancel of this refund. */
    DATA_LOSS;

    /** Parses a stored value. Throws {@link IllegalArgumentException} for an unknown one. */
    public static ReviewReason of(String word) {
        return valueOf(word.toUpperCase(Locale.ROOT));
    }
}

package dev.refundfence.provider;

import dev.refundfence.core.LowerCaseEnum;
import java.util.Locale;

/**
 * Why we did not call the provider, or why the provider rejected the call without processing it. {@code SendRules} defines when each reason
 * applies and what happens next. Causes that operators handle in the same way share one constant, and differ only in their message.
 */
public enum StopReason implements LowerCaseEnum {
    /**
     * We must look the refund up before sending it: the provider has reported something new about it, or it may have forgotten the
     * idempotency key of an earlier send.
     */
    LOOK_UP_FIRST,
    /** This instance is not configured for the refund's provider or account. Another instance may be. */
    WRONG_ACCOUNT,
    /** Sends to the provider are paused, or recovery mode is on. */
    PAUSED,

    /** Lost disputes have taken the whole payment. */
    DISPUTE_LOST,
    /** The refund needs an operator's approval, and has no approval for its current details. */
    NOT_APPROVED,
    /** The payment is disputed, until the dispute is won or lost. */
    DISPUTED,
    /** An operator has proposed a decision about the refund, and nobody has approved or rejected it. */
    DECISION_UNAPPROVED,
    /** Another refund, a chargeback or a manual payout may have paid the customer, or may be about to. Its outcome is not known yet. */
    EXTERNAL_MONEY_UNCONFIRMED,
    /**
     * The payment's unfinished refunds exceed its refundable balance. Either external money has reduced the balance, or the provider cannot
     * refund the whole payment.
     */
    EXCEEDS_REFUNDABLE,
    /** External money that the requester has not seen may already have paid the customer. */
    POSSIBLE_DUPLICATE,
    /** The provider cannot find the payment. The payment ID or the seller is wrong, or the API key is for another account. */
    PAYMENT_NOT_FOUND,
    /** The payment's currency at the provider differs from the currency that the caller registered. */
    PAYMENT_CURRENCY_MISMATCH,
    /** The provider has captured less than the caller has registered. */
    CAPTURED_LESS,
    /** Our request would not refund this kind of payment properly. */
    PAYMENT_UNSUPPORTED,
    /** The payment is not captured yet, or its bank debit is still settling. */
    NOT_CAPTURED,
    /** The payment is unpaid, voided or has failed. */
    CAPTURE_ENDED,
    /** The provider's refunded total is more than the refunds in our records and in the provider's own list account for. */
    REFUNDS_UNEXPLAINED,
    /** Our own worker was too slow or died before its call, or the payment changed while the worker was reading it. */
    STALLED,
    /** The adapter cannot build the provider request, or the stored request no longer matches the refund. */
    REQUEST_INVALID,
    /** The provider can usually look refunds up, but not those of this payment. */
    NO_LOOKUP,
    /** The provider rejects our credentials. All sends to it are then paused, until an operator has fixed the credentials. */
    CREDENTIALS_REJECTED,
    /** We have no access to the seller's account at the provider. Other sellers' refunds are not affected. */
    SELLER_DISCONNECTED,
    /** The provider rejected the request for now, and will accept it after a known delay. */
    ASKED_TO_WAIT,
    /** The connection failed before anything was sent, or the provider rejected the request without processing it. */
    UNREACHABLE;

    /** Parses a stored value. Throws {@link IllegalArgumentException} for an unknown one. */
    public static StopReason of(String word) {
        return valueOf(word.toUpperCase(Locale.ROOT));
    }
}

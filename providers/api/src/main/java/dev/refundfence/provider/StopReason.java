package dev.refundfence.provider;

import dev.refundfence.core.LowerCaseEnum;
import java.util.Locale;

/**
 * Why we did not call the provider, or why it turned the call away. {@code SendRules} says when each applies and what follows. Causes that
 * operators handle alike share a constant, and differ only in an explanatory text, on which no rule depends. A send is our request that the
 * provider pay a refund.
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
    /** The refund needs an operator's approval, and has none that matches its present details. */
    NOT_APPROVED,
    /** The payment is disputed, until the dispute is won or lost. */
    DISPUTED,
    /** An operator has proposed a decision about the refund, and nobody has approved or rejected it. */
    DECISION_UNAPPROVED,
    /** Another refund, a chargeback or a bank transfer may have paid the customer or be about to, and its outcome is not known yet. */
    EXTERNAL_MONEY_UNCONFIRMED,
    /** Too little is left for the payment's unfinished refunds: money has left in another way, or the provider cannot refund it all. */
    EXCEEDS_REFUNDABLE,
    /** Money that the refund's requester has not seen may already have paid the customer. */
    POSSIBLE_DUPLICATE,
    /** The provider does not know the payment: its id or its seller is wrong, or our API key is another account's. */
    PAYMENT_NOT_FOUND,
    /** The provider took the payment in another currency than the caller has registered. */
    PAYMENT_CURRENCY_MISMATCH,
    /** The provider has captured less than the caller has registered. */
    CAPTURED_LESS,
    /** Our request would not refund this kind of payment properly. */
    PAYMENT_UNSUPPORTED,
    /** The payment is not captured yet, or its bank debit is still settling. */
    NOT_CAPTURED,
    /** The payment is unpaid, voided or has failed. */
    CAPTURE_ENDED,
    /** The provider has refunded more of the payment than our records and its own list explain. */
    REFUNDS_UNEXPLAINED,
    /** Our own worker was too slow or died before its call, or the payment changed while the worker was reading it. */
    STALLED,
    /** The adapter cannot build the provider request, or the stored request no longer matches the refund. */
    REQUEST_INVALID,
    /** The provider can usually look refunds up, but not those of this payment. */
    NO_LOOKUP,
    /** The provider rejects our credentials. All sends to it are then paused, until an operator has fixed the credentials. */
    CREDENTIALS_REJECTED,
    /** The provider gives us no access to the account of the payment's seller. Other sellers' refunds go on. */
    SELLER_DISCONNECTED,
    /** The provider has turned the request away, and will take it after a wait that it has named. */
    ASKED_TO_WAIT,
    /** The connection failed before the first byte, or the provider turned the request away unread. */
    UNREACHABLE;

    /** Parses a stored value. Throws {@link IllegalArgumentException} for an unknown one. */
    public static StopReason of(String word) {
        return valueOf(word.toUpperCase(Locale.ROOT));
    }
}

package dev.refundfence.provider;

import java.util.Locale;

/**
 * Why a call did not reach the provider. {@code SendRules} says when each applies and what follows. Causes that people handle alike share
 * a reason, and differ in the note that goes with it. No decision reads that note.
 */
public enum StopReason {
    /** New evidence, or a send that the database may have lost, must be looked up before a send. */
    LOOK_UP_FIRST,
    /** This instance is not configured for the refund's provider or account. Another instance may be. */
    WRONG_ACCOUNT,
    /** The provider takes no call of the account for a time that it has named. */
    LOCKED_OUT,
    /** The provider's daily batch is running or about to. */
    DAILY_BATCH,
    /** Another refund of the payment is in flight, at a provider where two refunds cannot be told apart. */
    TURN_TAKEN,
    /** Sends to the provider are paused, until an operator resumes them. */
    PAUSED,
    /** The database may have lost commits, or this process has not been able to check that lately. */
    DATABASE_IN_DOUBT,
    /**
     * The database may have lost a send, a cancel or a decision, and neither a look-up nor the idempotency key makes a
     * send safe.
     */
    LOST_COMMITS,
    /** A database failover may have lost webhooks about the payment, and reading the payment would not replace them. */
    WEBHOOK_GAP,
    /** The refund's batch was cancelled after sends of this refund that have paid nothing. */
    BATCH_CANCELLED,
    /** A dispute of the payment was lost after the refund was accepted. */
    DISPUTE_LOST,
    /** The refund needs an approval, and has none for what would be sent. */
    NOT_APPROVED,
    /** The payment is disputed, until the dispute is won or lost. */
    DISPUTED,
    /** An operator has recorded that the refund was paid another way, and that is neither approved nor dismissed. */
    TRANSFER_UNAPPROVED,
    /**
     * Another refund, chargeback or bank transfer may have paid the customer or be about to, and is not confirmed yet.
     */
    OTHER_MONEY_UNCONFIRMED,
    /** Money was given back in another way, and the payment no longer covers its open refunds. */
    EXCEEDS_REFUNDABLE,
    /**
     * A refund made elsewhere, a chargeback or a bank transfer has left the payment, and may have paid the customer.
     */
    REFUNDED_OUTSIDE,
    /** An earlier send has an unknown outcome, and the provider may have forgotten its idempotency key. */
    KEY_TOO_OLD,
    /** The payment must be read at the provider first, or has changed while it was read. */
    PAYMENT_UNREAD,
    /** The provider does not know the payment, or our API key is another account's. */
    PAYMENT_NOT_FOUND,
    /** The provider took the payment in another currency than the caller has registered. */
    PAYMENT_CURRENCY_DIFFERS,
    /** The provider has captured less than the caller has registered. */
    CAPTURED_LESS,
    /**
     * A provider without idempotency keys has captured more than is registered, as when dollars were given as cents.
     */
    CAPTURED_MORE,
    /** Our request would not refund this kind of payment properly. */
    PAYMENT_UNSUPPORTED,
    /** The payment is not captured yet. */
    NOT_CAPTURED,
    /** The payment is unpaid, voided or has failed. */
    CAPTURE_ENDED,
    /** Another refund of the payment, ours or not, is still on its way, so the refunded total may yet change. */
    OTHER_REFUND_PENDING,
    /** The payment's refunded total is not that of our records: the read is stale, or a refund has come back. */
    TOTAL_DIFFERS,
    /** The provider has declined the last send, and a new read of the payment shows no cause. */
    REFUSAL_UNEXPLAINED,
    /** The provider has refunded more of the payment than our records and its own list explain. */
    REFUNDS_UNEXPLAINED,
    /** Our own worker was too slow, or died, between its claim and its call. */
    STALLED,
    /** The adapter cannot express the request, until it or its settings are fixed. */
    REQUEST_CANNOT_BE_RENDERED,
    /** The stored request does not match the refund: the database was modified. */
    REQUEST_ALTERED,
    /** The contract has a look-up, but the provider offers none for this payment. */
    NO_LOOK_UP,
    /** The provider rejects our credentials. That pauses its sends, until an operator has fixed them. */
    CREDENTIALS_REFUSED,
    /** The provider has turned the request away, and will take it after a wait that it has named. */
    ASKED_TO_WAIT,
    /** The connection failed before the first byte, or the provider turned the request away unread. */
    UNREACHABLE;

    /** The stored value, also used in logs. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Parses a stored value. Throws {@link IllegalArgumentException} for an unknown one. */
    public static StopReason of(String word) {
        return valueOf(word.toUpperCase(Locale.ROOT));
    }
}

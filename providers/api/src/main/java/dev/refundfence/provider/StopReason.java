package dev.refundfence.provider;

import java.util.Locale;

/**
 * Why a claim's call did not reach the provider, and what follows from that. Decisions branch on this type, never on the note that goes
 * with it: an operator who pauses sends with the words "dispute_lost" has paused them, and nothing else.
 */
public enum StopReason {
    /** The claim is no longer the newest. Its successor goes on. */
    SUPERSEDED(Effect.WAIT),
    /** This claim has already begun its call. */
    ALREADY_BEGUN(Effect.LOOK_UP),
    /** There is unread evidence, which the write must evaluate first. */
    UNREAD_EVIDENCE(Effect.LOOK_UP),
    /** This process is not configured for the refund's provider or account. Another process may be. */
    WRONG_ACCOUNT(Effect.WAIT),

    /** Sends to the provider are paused, until an operator resumes them. */
    PAUSED(Effect.WAIT),
    /** The database may have lost commits, until an operator adopts it. */
    DATABASE_CHANGED(Effect.WAIT),
    /** This process has not been able to check lately whether another database has replaced its own. */
    DATABASE_UNCHECKED(Effect.WAIT),
    /** The database may have lost a send of this refund, and look-ups have not ruled that out. */
    SEND_MAY_BE_LOST(Effect.LOOK_UP),
    /** The same where there is no look-up, until such a send has arrived. */
    LOST_SEND_IN_FLIGHT(Effect.WAIT, ReviewReason.LOST_COMMITS),
    /** The database may have lost a send, a cancel or a decision, and neither a look-up nor the key can tell. */
    LOST_COMMITS(Effect.REVIEW, ReviewReason.LOST_COMMITS),
    /** Its caller has cancelled it while that could not be confirmed. The next claim closes it. */
    CANCEL_REQUESTED(Effect.WAIT),
    /** A dispute of the payment was lost after the refund was accepted. */
    DISPUTE_LOST(Effect.FAIL, ReviewReason.PAYMENT_DISPUTED),
    /** The refund needs an approval, and has none for what would be sent. */
    NOT_APPROVED(Effect.WAIT),
    /** The payment is disputed, until the dispute is won or lost. */
    DISPUTED(Effect.WAIT, ReviewReason.PAYMENT_DISPUTED),
    /** An operator has recorded that the refund was paid another way, and that is neither approved nor dismissed. */
    TRANSFER_UNAPPROVED(Effect.REVIEW, ReviewReason.TRANSFER_UNAPPROVED),
    /** Another outflow of the payment was reported, and is not confirmed or refuted yet. */
    OUTSIDE_REPORTED(Effect.WAIT, ReviewReason.REFUNDED_OUTSIDE),
    /** Another refund of the payment has ended unpaid, but a send of it has no answer and may still be carried out. */
    EARLIER_SEND_IN_FLIGHT(Effect.WAIT, ReviewReason.REFUNDED_OUTSIDE),
    /** Money was given back in another way, and the payment no longer covers its open refunds. */
    EXCEEDS_REFUNDABLE(Effect.REVIEW_UNLESS_IN_DOUBT, ReviewReason.EXCEEDS_REFUNDABLE),
    /** Another outflow may have paid the same debt. The note names it. */
    REFUNDED_OUTSIDE(Effect.REVIEW, ReviewReason.REFUNDED_OUTSIDE),
    /** An operator's refund may be about to pay the same debt. The note names it. */
    REPLACEMENT_OPEN(Effect.WAIT, ReviewReason.REFUNDED_OUTSIDE),
    /** The contract requires the payment to be read first, and begin-call was given no answer. */
    PAYMENT_UNREAD(Effect.WAIT),
    /** The provider does not know the payment. One wrong API key must not fail every refund, so a person is asked. */
    PAYMENT_NOT_FOUND(Effect.REVIEW, ReviewReason.REFUSED_FOR_NOW),
    /** The provider took the payment in another currency than the caller has registered. */
    PAYMENT_CURRENCY_DIFFERS(Effect.FAIL),
    /** The provider has captured less than the caller has registered. */
    CAPTURED_LESS(Effect.REVIEW, ReviewReason.CAPTURED_LESS),
    /** A provider without keys has captured more than is registered, as when dollars were given as minor units. */
    CAPTURED_MORE(Effect.REVIEW, ReviewReason.CAPTURED_MORE),
    /** Our request would not refund this kind of payment properly. The note says why. */
    PAYMENT_UNSUPPORTED(Effect.REVIEW, ReviewReason.PAYMENT_UNSUPPORTED),
    /** The provider has refunded more of the payment than our records and its own list explain. */
    REFUNDS_UNEXPLAINED(Effect.WAIT, ReviewReason.REFUNDED_OUTSIDE),
    /** Another refund of the payment is in flight, and only one at a time can be told by a difference. */
    TURN_TAKEN(Effect.WAIT_FOR_PROVIDER),
    /** The provider's daily batch is running or about to. */
    DAILY_BATCH(Effect.WAIT_FOR_PROVIDER),
    /** The provider takes no call of the account for a time that it has named. */
    LOCKED_OUT(Effect.WAIT_FOR_PROVIDER),
    /** The payment is not captured yet. It is never voided. */
    NOT_CAPTURED(Effect.WAIT_FOR_PROVIDER, ReviewReason.NOT_CAPTURED),
    /** The payment is unpaid, voided or has failed. */
    CAPTURE_ENDED(Effect.REVIEW, ReviewReason.NOT_CAPTURED),
    /** Somebody's refund of the payment is still on its way, so that its total may yet change. */
    OTHER_REFUND_PENDING(Effect.WAIT_FOR_PROVIDER, ReviewReason.TOTAL_DIFFERS),
    /** The payment's refunded total is not that of our records: the read is stale, or a refund has come back. */
    TOTAL_DIFFERS(Effect.WAIT, ReviewReason.TOTAL_DIFFERS),
    /** The provider has declined the last send, and a new read of the payment shows no cause. */
    REFUSAL_UNEXPLAINED(Effect.REVIEW, ReviewReason.REFUSAL_UNCLEAR),
    /** An earlier send is open, and the provider may have forgotten its key. */
    KEY_TOO_OLD(Effect.LOOK_UP),
    /** The contract has a look-up, but the provider offers none for this payment. The outcome is unknown, and the note says why. */
    NO_LOOK_UP(Effect.LOOK_UP),

    /** The remaining lease is shorter than the call's time-outs. The next claim has a new one. */
    LEASE_TOO_SHORT(Effect.WAIT),
    /** The claim is so old that its call would fall outside the rate-limit window that counted it. */
    CLAIM_TOO_OLD(Effect.WAIT),
    /** The adapter cannot express the order, until it or its settings are fixed. */
    REQUEST_CANNOT_BE_RENDERED(Effect.WAIT),
    /** The stored request does not match the order: the database was modified. */
    REQUEST_ALTERED(Effect.REVIEW, ReviewReason.REQUEST_ALTERED),
    /** The worker stalled between begin-call and the call, and did not make it. */
    STALLED_BEFORE_CALL(Effect.WAIT),
    /** The provider rejects our credentials. That pauses its sends, until an operator has fixed them. */
    CREDENTIALS_REFUSED(Effect.WAIT),
    /** The provider has turned the request away, and will take it after a wait that it has named. */
    ASKED_TO_WAIT(Effect.WAIT, ReviewReason.REFUSED_FOR_NOW),
    /** The connection failed before the first byte, or the provider turned the request away unread. */
    UNREACHABLE(Effect.WAIT);

    /** What {@code RefundPolicy} does about a stopped call. */
    public enum Effect {
        /** Try again with backoff. When the contract's {@code unknown-for} has passed, a person is asked. */
        WAIT,
        /** Wait for something that takes its own time. That time does not count towards {@code unknown-for}. */
        WAIT_FOR_PROVIDER,
        /** Treat the outcome as unknown, so that a look-up comes next. */
        LOOK_UP,
        /** Ask a person now. */
        REVIEW,
        /** Ask a person now, but wait while an earlier send may have been executed. */
        REVIEW_UNLESS_IN_DOUBT,
        /** Fail the refund, but wait while an earlier send may have been executed. */
        FAIL
    }

    private final Effect effect;
    private final ReviewReason reviewReason;

    StopReason(Effect effect) {
        this(effect, ReviewReason.PROVIDER_UNREACHABLE);
    }

    StopReason(Effect effect, ReviewReason reviewReason) {
        this.effect = effect;
        this.reviewReason = reviewReason;
    }

    public Effect effect() {
        return effect;
    }

    /** The reason of the review that it leads to, at once or after waiting. */
    public ReviewReason reviewReason() {
        return reviewReason;
    }

    /** The stored value, also used in logs. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Parses a stored value. Throws {@link IllegalArgumentException} for an unknown one. */
    public static StopReason of(String word) {
        return valueOf(word.toUpperCase(Locale.ROOT));
    }
}

package dev.refundfence.engine.situation.rules;

import dev.refundfence.core.LowerCaseEnum;

/**
 * Where a refund's money is. The headline of its page and the answers for the customer are this value in words.
 *
 * <p>The stored state is not enough. For example, two refunds are in review because the provider has captured less than the caller told us.
 * One was stopped before it was sent, and is {@link #IN_REVIEW_UNPAID}. The other was sent and the response was lost, so it is
 * {@link #IN_REVIEW_UNKNOWN}.
 */
public enum MoneyStatus implements LowerCaseEnum {
    // Open, and not sent or rejected.
    SCHEDULED(Received.NO),
    DELAYED(Received.NO),
    PAUSED(Received.NO),
    AWAITING_CAPTURE(Received.NO),
    AWAITING_APPROVAL(Received.NO),
    AWAITING_FUNDS(Received.NO),
    CANCELLING(Received.NO),
    IN_REVIEW_UNPAID(Received.NO),
    DISPUTED(Received.NO),

    // The provider has received the refund, or may have.
    PENDING(Received.ON_ITS_WAY),
    AWAITING_BANK_DETAILS(Received.ON_ITS_WAY),
    IN_REVIEW_PENDING(Received.ON_ITS_WAY),
    OUTCOME_UNKNOWN(Received.UNKNOWN),
    IN_REVIEW_UNKNOWN(Received.UNKNOWN),
    /** Recovery mode is on, or sends are still paused after it, so the database may have lost the record of a send. */
    RECOVERY_MODE(Received.UNKNOWN),
    REPORTED_PAID(Received.YES),

    // This refund has not paid the customer, but a dispute, a manual payout or another refund may have.
    ENDED_AND_DISPUTED(Received.UNKNOWN),
    MAYBE_PAID_OTHERWISE(Received.UNKNOWN),
    TRANSFER_UNCONFIRMED(Received.UNKNOWN),
    /** A new refund has taken its place, and has not paid the customer, or not yet. */
    REPLACED(Received.UNKNOWN),
    /** New refunds have taken the place of a part of it, and the rest is in the inbox. */
    PARTLY_REPLACED(Received.UNKNOWN),
    /** Staff or the shop have said that nothing more is owed. We do not know how it was settled. */
    HANDLED(Received.UNKNOWN),

    // Closed.
    REFUNDED(Received.YES),
    REFUNDED_EARLIER(Received.YES),
    /** The new refund that took its place has paid the customer. */
    REFUNDED_ANEW(Received.YES),
    TRANSFERRED(Received.YES),
    ALREADY_PAID(Received.YES),
    CHARGED_BACK(Received.YES),
    MAYBE_PAID_TWICE(Received.UNKNOWN),
    PARTLY_PAID(Received.PART),
    /** It is stored as paid another way, but that money has failed or was dismissed. */
    UNPAID_AFTER_ALL(Received.NO),
    FAILED(Received.NO),
    RETURNED(Received.NO),
    CANCELLED(Received.NO);

    /** Whether the customer has the money. Money that the provider has paid out counts, even if the customer's bank does not show it yet. */
    public enum Received {
        YES,
        PART,
        ON_ITS_WAY,
        NO,
        UNKNOWN
    }

    private final Received received;

    MoneyStatus(Received received) {
        this.received = received;
    }

    /** What this status tells the customer. Its texts must claim no more than that. */
    public Received received() {
        return received;
    }
}

package dev.refundfence.refund;

import java.time.Duration;

/** The decision after a look-up of a closed refund that evidence contradicts. */
public sealed interface VerifyDecision {

    /** The value that is stored as the claim's end. */
    default String word() {
        return switch (this) {
            case Returned b -> Cause.RETURNED.word();
            case Confirmed c -> "confirmed";
            case Refuted r -> "refuted";
            case Unconfirmed u -> "unconfirmed";
            case PaidTwice p -> "paid_twice";
            case GivenUp g -> "late_evidence_unconfirmed";
        };
    }

    /** The money of a success came back: book the return. {@code code} is the provider's. */
    record Returned(String code) implements VerifyDecision {}

    /** A refund booked as failed was paid after all: an operator must book it. */
    record Confirmed() implements VerifyDecision {}

    /** The look-up agrees with the books and the evidence is outdated or says nothing new: mark it read. */
    record Refuted() implements VerifyDecision {}

    /** The look-up settled nothing: the evidence stays unread, and the next look-up is due {@code after}. */
    record Unconfirmed(Duration after) implements VerifyDecision {}

    /** A second success was reported, so money may have moved twice: mark the evidence read and notify an operator. */
    record PaidTwice() implements VerifyDecision {}

    /** The evidence was not confirmed within the time limit: mark it read and notify an operator. */
    record GivenUp() implements VerifyDecision {}
}

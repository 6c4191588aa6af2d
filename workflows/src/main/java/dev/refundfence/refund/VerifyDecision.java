package dev.refundfence.refund;

import java.time.Duration;

/** What became of a look-up that verified evidence against a closed refund. */
public sealed interface VerifyDecision {

    /** The word that is stored as the end of the claim. */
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

    /** The money of a success came back: it is booked so. {@code code}: the provider's word for it. */
    record Returned(String code) implements VerifyDecision {}

    /** The money of a failure moved all the same: a person books it. What was heard stands in the observations. */
    record Confirmed() implements VerifyDecision {}

    /** The look-up shows the refund as it is booked, and the evidence is older or said nothing else: it is taken off. */
    record Refuted() implements VerifyDecision {}

    /** The look-up says nothing of it, so far: the evidence stays unread, and the next look-up is made {@code after}. */
    record Unconfirmed(Duration after) implements VerifyDecision {}

    /** Beside the success that is booked another one was told: money may have moved twice. The evidence is taken off, and a person is told. */
    record PaidTwice() implements VerifyDecision {}

    /** Nobody ever confirmed it and the budget is used up: the evidence is taken off, and a person is told. */
    record GivenUp() implements VerifyDecision {}
}

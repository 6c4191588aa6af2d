package dev.refundfence.refund;

/**
 * What a call activity returns to the workflow. It only selects the name of the next step, which decides again from the database.
 *
 * @param heard the call's outcome as text, for operators
 */
public record CallReport(Verdict verdict, String heard) {

    /** What the write would decide now. */
    public enum Verdict {
        /** Book the refund, or leave a closed one as it is. */
        COMPLETE,
        /** Call again later. */
        RESCHEDULE,
        /** Book that no money moved, or that it came back. */
        FAIL,
        /** Open a review. */
        MANUAL_REVIEW,
        /** Nothing: the claim has ended. */
        SUPERSEDED;

        /** For a decision about an open refund. */
        public static Verdict of(Decision decision) {
            return switch (decision) {
                case Decision.Complete c -> COMPLETE;
                case Decision.Reschedule r -> RESCHEDULE;
                case Decision.Fail f -> FAIL;
                case Decision.Review r -> MANUAL_REVIEW;
            };
        }

        /** For a decision about a closed refund. */
        public static Verdict of(VerifyDecision decision) {
            return switch (decision) {
                case VerifyDecision.Refuted r -> COMPLETE;
                case VerifyDecision.Unconfirmed u -> RESCHEDULE;
                case VerifyDecision.Returned b -> FAIL;
                case VerifyDecision.Confirmed c -> MANUAL_REVIEW;
                case VerifyDecision.PaidTwice p -> MANUAL_REVIEW;
                case VerifyDecision.GivenUp g -> MANUAL_REVIEW;
            };
        }
    }
}

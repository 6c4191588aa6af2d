package dev.refundfence.refund;

/**
 * How a call ended. It only chooses the name of the next step, which judges again from the database.
 *
 * @param heard the provider's answer, for operators
 */
public record CallReport(Verdict verdict, String heard) {

    /** What the write would do now. */
    public enum Verdict {
        /** Book the refund, or leave a closed one as it is. */
        COMPLETE,
        /** Call again later. */
        RESCHEDULE,
        /** Book that no money moved, or that it came back. */
        FAIL,
        /** Ask a person. */
        MANUAL_REVIEW,
        /** Nothing: the claim has ended. */
        SUPERSEDED;

        /** Of a decision about an open refund. */
        public static Verdict of(Decision decision) {
            return switch (decision) {
                case Decision.Complete c -> COMPLETE;
                case Decision.Reschedule r -> RESCHEDULE;
                case Decision.Fail f -> FAIL;
                case Decision.Review r -> MANUAL_REVIEW;
            };
        }

        /** Of a decision about a closed refund. */
        public static Verdict of(VerifyDecision end) {
            return switch (end) {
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

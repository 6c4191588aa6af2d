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
        public static Verdict of(VerifyEnd end) {
            return switch (end) {
                case VerifyEnd.Refuted r -> COMPLETE;
                case VerifyEnd.Unconfirmed u -> RESCHEDULE;
                case VerifyEnd.Bounced b -> FAIL;
                case VerifyEnd.Confirmed c -> MANUAL_REVIEW;
                case VerifyEnd.PaidTwice p -> MANUAL_REVIEW;
                case VerifyEnd.GivenUp g -> MANUAL_REVIEW;
            };
        }
    }
}

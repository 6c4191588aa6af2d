package dev.refundfence.refund;

/**
 * What a call activity returns to the workflow. It only selects the name of the next step, which decides again from the database.
 *
 * @param heard the call's outcome as text, for operators
 */
public record CallReport(Verdict verdict, String heard) {

    /** What the write would decide now. */
    public enum Verdict {
        /** Book the refund. */
        COMPLETE,
        /** Call again later. */
        RESCHEDULE,
        /** Book that no money moved. */
        FAIL,
        /** Open a review. */
        MANUAL_REVIEW,
        /** Nothing: the claim has ended. */
        SUPERSEDED
    }
}

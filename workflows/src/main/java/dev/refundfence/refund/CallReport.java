package dev.refundfence.refund;

/**
 * What the steps send and reconcile return to the workflow. The verdict only selects the name of the next step, which
 * decides again from the database.
 *
 * @param outcome the call's outcome as text, for operators
 */
public record CallReport(Verdict verdict, String outcome) {

    /** What the next step would decide on the evidence so far. */
    public enum Verdict {
        /** Record the refund as paid. */
        COMPLETE,
        /** Call again later. */
        RESCHEDULE,
        /** Record that no money moved. */
        FAIL,
        /** Let an operator decide. */
        MANUAL_REVIEW,
        /** Write nothing, because a newer claim has replaced this one. */
        SUPERSEDED
    }
}

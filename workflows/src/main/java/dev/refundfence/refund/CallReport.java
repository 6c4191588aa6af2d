package dev.refundfence.refund;

/**
 * What a provider call (a send or a look-up) returns to the workflow. The verdict only selects under which name the next activity appears
 * in Temporal; that activity decides again from the database.
 *
 * @param outcome the call's outcome as text, for operators
 */
public record CallReport(Verdict verdict, String outcome) {

    /** What the next step would decide from the provider's replies and webhooks so far. */
    public enum Verdict {
        /** Record the refund as paid. */
        COMPLETE,
        /** Send or look up the refund again later. */
        RESCHEDULE,
        /** Record that no money moved. */
        FAIL,
        /** Let an operator decide. */
        MANUAL_REVIEW,
        /** Write nothing, because the refund has been claimed again since this call's claim. */
        SUPERSEDED
    }
}

package dev.refundfence.refund;

/**
 * What a provider call (a send or a lookup) returns to the workflow. The verdict picks the activity that ends the claim.
 *
 * @param outcome the call's outcome as text, for operators
 */
public record CallReport(Verdict verdict, String outcome) {

    /** What the next step would decide from the provider's responses and webhooks so far. */
    public enum Verdict {
        /** Record the refund as paid. */
        COMPLETE,
        /** Send or look up the refund again later. */
        RESCHEDULE,
        /** Record that no money moved. */
        FAIL,
        /** Record that a lost dispute has already paid the customer. */
        PAID_ANOTHER_WAY,
        /** Let an operator decide. */
        MANUAL_REVIEW,
        /** Run no next activity: this worker's right to call the provider (its claim) has been replaced by a newer one. */
        SUPERSEDED
    }
}

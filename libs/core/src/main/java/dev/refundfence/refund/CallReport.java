package dev.refundfence.refund;

/**
 * The result of the {@code send} and {@code reconcile} activities.
 *
 * @param verdict the step that the workflow runs next
 * @param outcome a description of the call's outcome, for operators
 */
public record CallReport(Verdict verdict, String outcome) {

    /** The next step for a refund, based on the provider's responses and webhooks so far. */
    public enum Verdict {
        /** Record the refund as paid. */
        COMPLETE,
        /** Send or look up the refund again later. */
        RESCHEDULE,
        /** Record that no money moved. */
        FAIL,
        /** Record that the customer already has the money from a dispute that the merchant lost. */
        PAID_ANOTHER_WAY,
        /** Move the refund to manual review, where an operator decides. */
        MANUAL_REVIEW,
        /** Write nothing, because a newer claim has replaced this worker's claim on the refund. */
        SUPERSEDED
    }
}

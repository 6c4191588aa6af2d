package dev.refundfence.engine.settlement;

import dev.refundfence.core.LowerCaseEnum;

/** The ways in which a settlement file and our records can differ about one refund or dispute, the most urgent first. */
public enum DifferenceKind implements LowerCaseEnum {
    TWICE("Twice", "The provider shows one refund, or its return, twice. Ask the provider about the second."),
    OTHER_AMOUNT(
            "Another amount",
            "The file and our records have different amounts. See in the provider's dashboard which one was paid."),
    CAME_BACK(
            "Came back",
            "The refund failed or was returned, so the customer may still be owed the money."
                    + " It is open while our records still count the refund."),
    CHARGEBACK(
            "Chargeback",
            "The file shows a chargeback, or its reversal, that the provider has not confirmed to us. If it stays, see the"
                    + " dispute in the provider's dashboard, and confirm or dismiss it on the payment's page."),
    NOT_IN_BOOKS(
            "In the file, not in our records",
            "The provider shows a refund that we do not know, or that did not succeed in our records. Search the provider's dashboard for its id to see who made it."),
    MISSING(
            "In our records, not in the file",
            "No file has it, and the provider's delay has passed. Upload any file that you skipped, then ask the provider."),
    NOT_BOOKED_YET(
            "In the file, not booked yet",
            "The provider is being asked. Look again in a minute; if it stays, the refund is pending or in review."),
    NOT_YET("Not yet in a file", "The provider's delay has not passed. Nothing to do: a later file should have it.");

    private final String title;
    private final String advice;

    DifferenceKind(String title, String advice) {
        this.title = title;
        this.advice = advice;
    }

    /** A heading for operators; the wording may change. */
    public String title() {
        return title;
    }

    public String advice() {
        return advice;
    }
}

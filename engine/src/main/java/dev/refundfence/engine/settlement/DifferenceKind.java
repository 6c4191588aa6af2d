package dev.refundfence.engine.settlement;

import com.fasterxml.jackson.annotation.JsonValue;
import dev.refundfence.core.LowerCaseEnum;

/** The ways in which a settlement file and our records can differ about one refund or dispute, the most urgent first. */
public enum DifferenceKind implements LowerCaseEnum {
    TWICE(
            "Listed twice",
            "The provider lists the same refund, or the same returned refund, twice. Ask the provider about the second entry."),
    OTHER_AMOUNT(
            "Different amount",
            "The settlement file and our records show different amounts."
                    + " Check the provider's dashboard to see how much was refunded."),
    CAME_BACK(
            "Failed or returned",
            "The refund failed or the bank returned it, so the customer may still be owed the money."
                    + " This difference stays unresolved until our records also show that the refund did not go through."),
    CHARGEBACK(
            "Chargeback",
            "The file shows a chargeback or a reversed chargeback that the provider has not confirmed yet."
                    + " If the difference remains, check the dispute in the provider's dashboard."
                    + " Then confirm or dismiss the chargeback on the payment's page."),
    NOT_IN_BOOKS(
            "In the file, not in our records",
            "The file lists a refund that is missing from our records, or that our records do not show as refunded."
                    + " Search for its ID in the provider's dashboard to see who created it."),
    MISSING(
            "In our records, not in the file",
            "This refund should have appeared in a settlement file by now, but has not."
                    + " Upload any files that you skipped. If the refund is still missing, contact the provider."),
    NOT_BOOKED_YET(
            "In the file, not yet recorded as refunded",
            "We are checking this refund with the provider. Refresh the page in a minute."
                    + " If the difference remains, the refund is still pending or needs review."),
    NOT_YET(
            "Not yet in a settlement file",
            "No settlement file lists this refund yet. The provider may still report it in a later file."
                    + " If it does not do so in time, we show the refund as missing."),
    BEFORE_PERIOD(
            "Older than the file",
            "No settlement file lists this refund, which is older than this file's first row. Upload the earlier files."
                    + " If this file should include it, compare from the day on which the file should start.");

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

    @JsonValue
    @Override
    public String word() {
        return LowerCaseEnum.super.word();
    }
}

package dev.refundfence.engine.books;

import dev.refundfence.engine.types.ReportSource;
import dev.refundfence.provider.ProviderContract;

/**
 * Where a report about a refund or dispute came from, and how far it can be trusted.
 *
 * @param failureIsFinal whether a failed refund can never be paid later under the same ID ({@link ProviderContract#isFailureFinal}). Pass
 *     true if the provider's contract is not available; the report is then verified with the provider anyway
 */
public record Origin(String provider, String account, ReportSource source, Grade grade, boolean failureIsFinal) {

    public enum Grade {
        /** Must be verified with the provider. Until then, the report can lower the refundable balance, but never raise it. */
        HINT,
        /** The report was true at some time, but a newer one may exist. */
        PROOF,
        /** The report is true, and no other proof about the same money is newer. */
        LATEST_PROOF
    }

    /**
     * The origin of the account's webhooks. They must be verified by a lookup, unless the provider's contract says that they can be
     * trusted.
     */
    public static Origin ofWebhooks(String provider, String account, ProviderContract contract) {
        Grade grade = contract.capabilities().webhookIsProof() ? Grade.PROOF : Grade.HINT;
        return new Origin(provider, account, ReportSource.EVENT, grade, contract.isFailureFinal());
    }

    /** The origin of the provider's response to our lookup of a refund or a payment. */
    public static Origin ofLookup(String provider, String account, ProviderContract contract, Grade grade) {
        return new Origin(provider, account, ReportSource.LOOKUP, grade, contract.isFailureFinal());
    }

    /** Whether reports of this origin can decide a refund's outcome without being confirmed first. */
    public boolean isProof() {
        return grade != Grade.HINT;
    }

    public Origin with(Grade newGrade) {
        return new Origin(provider, account, source, newGrade, failureIsFinal);
    }

    public Origin with(ReportSource newSource) {
        return new Origin(provider, account, newSource, grade, failureIsFinal);
    }
}

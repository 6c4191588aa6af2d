package dev.refundfence.engine.books;

import dev.refundfence.engine.types.ReportSource;
import dev.refundfence.provider.ProviderContract;

/**
 * Where a report about a refund, a dispute or other money that left a payment comes from, and how much it proves.
 *
 * @param failureIsFinal whether a refund that has failed can never be paid under the same id ({@link ProviderContract#isFailureFinal}).
 *     Pass true where the provider's contract is not at hand; the provider is then asked anyway
 */
public record Origin(String provider, String account, ReportSource source, Grade grade, boolean failureIsFinal) {

    public enum Grade {
        /**
         * Unconfirmed, so the provider is asked to confirm it. Meanwhile it can lower the payment's refundable amount, but never raise it.
         */
        HINT,
        /** The report was true at some time, but a newer one may exist. */
        PROOF,
        /** The report is true, and no other proof about the same money is newer. */
        LATEST_PROOF
    }

    /** The origin of the account's webhooks. A query to the provider must confirm them, unless its contract calls them trustworthy. */
    public static Origin ofWebhooks(String provider, String account, ProviderContract contract) {
        Grade grade = contract.capabilities().webhookIsProof() ? Grade.PROOF : Grade.HINT;
        return new Origin(provider, account, ReportSource.EVENT, grade, contract.isFailureFinal());
    }

    /** The origin of the provider's answer to our query about a refund or a payment. */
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

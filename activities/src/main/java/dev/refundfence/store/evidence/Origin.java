package dev.refundfence.store.evidence;

import dev.refundfence.provider.ProviderContract;
import dev.refundfence.rules.Outflow;

/**
 * Where a report about a refund or another outflow comes from, and how much it proves.
 *
 * @param provider the provider's configured name
 * @param account the merchant account
 * @param failureIsFinal as {@link ProviderContract#isFailureFinal}; true where the contract is not at hand, because a look-up follows
 */
public record Origin(String provider, String account, Outflow.Source source, Grade grade, boolean failureIsFinal) {

    /** How much a report proves. */
    public enum Grade {
        /** Unconfirmed. The report can make money count as paid out, but never the reverse, and causes a look-up. */
        HINT,
        /** The report was true at some time, but a newer one may exist. */
        PROOF,
        /** The report is true, and newer than every other proof. */
        LATEST_PROOF
    }

    /** The origin of the account's webhooks. They are hints, to be looked up, unless the contract accepts them as proof. */
    public static Origin ofWebhooks(String provider, String account, ProviderContract contract) {
        Grade grade = contract.capabilities().webhookIsProof() ? Grade.PROOF : Grade.HINT;
        return new Origin(provider, account, Outflow.Source.EVENT, grade, contract.isFailureFinal());
    }

    /** The origin of the provider's answer to a look-up or to a read of a payment. */
    public static Origin ofLookUp(String provider, String account, ProviderContract contract, Grade grade) {
        return new Origin(provider, account, Outflow.Source.LOOKUP, grade, contract.isFailureFinal());
    }

    /** Whether its reports are authentic and, by the contract, enough as proof. */
    public boolean isProof() {
        return grade != Grade.HINT;
    }

    /** The same origin with another grade. */
    public Origin with(Grade other) {
        return new Origin(provider, account, source, other, failureIsFinal);
    }

    /** The same origin with a more exact source. */
    public Origin with(Outflow.Source exact) {
        return new Origin(provider, account, exact, grade, failureIsFinal);
    }
}

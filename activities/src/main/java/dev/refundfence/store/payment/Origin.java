package dev.refundfence.store.payment;

import dev.refundfence.provider.ProviderContract;
import dev.refundfence.rules.Outflow;
import dev.refundfence.store.evidence.NewObservation;

/**
 * Where a report about an outflow comes from, and how much it proves.
 *
 * @param failureIsFinal as {@link ProviderContract#isFailureFinal}; true where the contract is not at hand, because a look-up follows
 */
public record Origin(String provider, String account, Outflow.Source source, Grade grade, boolean failureIsFinal) {

    /** How much a report proves. */
    public enum Grade {
        /** It only adds, and causes a look-up. */
        HINT,
        /** It was true once. */
        PROOF,
        /** It is newer than every other proof. */
        CURRENT
    }

    /** The same origin with another grade. */
    public Origin as(Grade other) {
        return new Origin(provider, account, source, other, failureIsFinal);
    }

    /** How the evidence log stores a report of this origin. {@link NewObservation.Source} explains the parameters. */
    public NewObservation.Source logged(String dedupKey, boolean verified) {
        return new NewObservation.Source(provider, account, source.word(), dedupKey, verified);
    }

    /** The same origin with a more exact source. */
    Origin as(Outflow.Source exact) {
        return new Origin(provider, account, exact, grade, failureIsFinal);
    }
}

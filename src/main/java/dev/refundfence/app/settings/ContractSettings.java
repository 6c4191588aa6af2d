package dev.refundfence.app.settings;

import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ProviderContract.KeyPromise;
import dev.refundfence.provider.ProviderContract.LookupPromise;
import dev.refundfence.provider.ProviderContract.Terms;
import dev.refundfence.provider.ProviderContract.TimeLimits;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Overrides for a provider's contract. A null value keeps the adapter's default.
 *
 * @param keyLife how long the provider remembers our key; zero disables resends
 * @param visibilityDelay how long until a refund appears in look-ups
 * @param notFoundTimes how many empty look-ups are needed before a refund counts as absent
 * @param notFoundSpan the minimum time that those look-ups must span
 * @param maxRequestsPerLookup how many requests one look-up may make
 * @param polling delays between look-ups of a pending refund; the last repeats
 * @param pendingFor how long a refund may be pending before it goes to review
 * @param unknownFor how long an outcome may be unknown before the refund goes to review
 * @param maxInFlight the longest time after which an accepted request may still execute
 * @param webhookIsProof whether an authentic webhook is proof without a look-up
 */
record ContractSettings(
        @Nullable Duration keyLife,
        @Nullable Duration visibilityDelay,
        @Nullable Integer notFoundTimes,
        @Nullable Duration notFoundSpan,
        @Nullable Integer maxRequestsPerLookup,
        @Nullable List<Duration> polling,
        @Nullable Duration pendingFor,
        @Nullable Duration unknownFor,
        @Nullable Duration maxInFlight,
        @Nullable Boolean webhookIsProof) {

    /** Applies the overrides. An invalid value throws an {@link IllegalArgumentException} that names its key. */
    ProviderContract on(ProviderContract contract) {
        KeyPromise key = contract.key();
        LookupPromise lookup = contract.lookup();
        TimeLimits timeLimits = contract.timeLimits();
        Terms terms = contract.terms();
        return contract.with(new KeyPromise(key.alphabet(), key.length(), or(keyLife, key.life()), key.resend()))
                .with(new LookupPromise(
                        lookup.ways(),
                        or(visibilityDelay, lookup.visibilityDelay()),
                        or(notFoundTimes, lookup.notFoundTimes()),
                        or(notFoundSpan, lookup.notFoundSpan()),
                        or(maxRequestsPerLookup, lookup.maxRequests())))
                .with(new TimeLimits(
                        or(maxInFlight, timeLimits.maxInFlight()),
                        or(polling, timeLimits.polling()),
                        or(pendingFor, timeLimits.pendingFor()),
                        or(unknownFor, timeLimits.unknownFor())))
                .with(new Terms(
                        or(webhookIsProof, terms.webhookIsProof()),
                        terms.partial(),
                        terms.exponents(),
                        terms.readsPayment()));
    }

    private static <T> T or(@Nullable T override, T usual) {
        return Objects.requireNonNullElse(override, usual);
    }
}

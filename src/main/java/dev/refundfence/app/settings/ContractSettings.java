package dev.refundfence.app.settings;

import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ProviderContract.Capabilities;
import dev.refundfence.provider.ProviderContract.KeyPromise;
import dev.refundfence.provider.ProviderContract.LookupPromise;
import dev.refundfence.provider.ProviderContract.TimeLimits;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Overrides for a provider's contract, which is our list of what the provider guarantees. A lookup asks the provider for a refund's
 * status. A null value keeps the adapter's default.
 *
 * @param keyLife How long the provider remembers an idempotency key. With {@code 0s}, a refund whose response was lost is never resent.
 * @param visibilityDelay how long until a refund appears in lookups
 * @param notFoundTimes how many lookups must find nothing before we conclude that the provider does not have the refund
 * @param notFoundSpan the minimum time between the first and last lookups that find nothing
 * @param maxRequestsPerLookup how many requests one lookup may make
 * @param polling The delays between lookups of a pending refund, such as {@code 1s,5s,1m}. The last delay repeats.
 * @param pollingWithWebhooks the delays between lookups of a pending refund, used instead of {@code polling} if webhooks are configured
 * @param pendingFor how long a refund can be pending before it needs review
 * @param unknownFor how long a refund's outcome can be unknown before it needs review
 * @param maxInFlight the longest time that the provider might take to execute a request after we send it
 * @param webhookIsProof whether to trust a correctly signed webhook without confirming it through the provider's API
 */
record ContractSettings(
        @Nullable Duration keyLife,
        @Nullable Duration visibilityDelay,
        @Nullable Integer notFoundTimes,
        @Nullable Duration notFoundSpan,
        @Nullable Integer maxRequestsPerLookup,
        @Nullable List<Duration> polling,
        @Nullable List<Duration> pollingWithWebhooks,
        @Nullable Duration pendingFor,
        @Nullable Duration unknownFor,
        @Nullable Duration maxInFlight,
        @Nullable Boolean webhookIsProof) {

    /** Applies the overrides. An invalid value throws an {@link IllegalArgumentException} that includes its key. */
    ProviderContract applyTo(ProviderContract contract) {
        KeyPromise key = contract.key();
        LookupPromise lookup = contract.lookup();
        TimeLimits timeLimits = contract.timeLimits();
        Capabilities terms = contract.capabilities();
        return contract.with(new KeyPromise(key.alphabet(), key.length(), orDefault(keyLife, key.life()), key.resend()))
                .with(new LookupPromise(
                        lookup.ways(),
                        orDefault(visibilityDelay, lookup.visibilityDelay()),
                        orDefault(notFoundTimes, lookup.notFoundTimes()),
                        orDefault(notFoundSpan, lookup.notFoundSpan()),
                        orDefault(maxRequestsPerLookup, lookup.maxRequests())))
                .with(new TimeLimits(
                        orDefault(maxInFlight, timeLimits.maxInFlight()),
                        orDefault(polling, timeLimits.polling()),
                        orDefault(pollingWithWebhooks, polling == null ? timeLimits.pollingWithWebhooks() : List.of()),
                        orDefault(pendingFor, timeLimits.pendingFor()),
                        orDefault(unknownFor, timeLimits.unknownFor())))
                .with(new Capabilities(
                        orDefault(webhookIsProof, terms.webhookIsProof()),
                        terms.partialRefunds(),
                        terms.exponents(),
                        terms.readsPayment()));
    }

    private static <T> T orDefault(@Nullable T override, T usual) {
        return Objects.requireNonNullElse(override, usual);
    }
}

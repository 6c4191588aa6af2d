package dev.refundfence.app.settings;

import dev.refundfence.provider.AccountTerms;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ProviderContract.Capabilities;
import dev.refundfence.provider.ProviderContract.KeyPromise;
import dev.refundfence.provider.ProviderContract.LookupPromise;
import dev.refundfence.provider.ProviderContract.TimeLimits;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Overrides for a provider's contract, which is our list of what the provider guarantees. A look-up asks the provider for a refund's
 * status. A null value keeps the adapter's default.
 *
 * @param keyLife How long the provider remembers our idempotency key. With {@code 0s}, a refund whose reply was lost is never sent again.
 * @param visibilityDelay how long until a refund appears in look-ups
 * @param notFoundTimes how many look-ups must find nothing before we believe that the provider does not have the refund
 * @param notFoundSpan The least time that must pass between the first and the last of the look-ups that find nothing.
 * @param maxRequestsPerLookup how many requests one look-up may make
 * @param polling The delays between look-ups of a pending refund, such as {@code 1s,5s,1m}. The last one repeats.
 * @param pollingWithWebhooks The delays that replace {@code polling} while {@code webhook-secrets} is set, when a look-up is needed only if
 *     a webhook is lost. If you set only {@code polling}, that applies with webhooks too.
 * @param pendingFor how long a refund may be pending before it goes to review
 * @param unknownFor how long an outcome may be unknown before the refund goes to review
 * @param maxInFlight how long after we have sent a request the provider may still execute it
 * @param webhookIsProof whether an authentic webhook alone decides a refund's result, without a look-up to confirm it
 * @param onlyRefunder Whether nobody else refunds on this account, not even in the dashboard. It is off by default, and only for a provider
 *     without idempotency keys (see docs/explanation/providers-without-keys.md).
 * @param onlyRefunderSince The time from which nobody else refunds, such as {@code 2027-01-15T09:00:00Z}. A refund that was made elsewhere
 *     turns {@code only-refunder} off; a later time here turns it on again.
 * @param noSends The time of the provider's daily batch, in which no refund is sent to it, such as {@code 20:05-20:35 Asia/Taipei}, or
 *     {@code none}.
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
        @Nullable Boolean webhookIsProof,
        @Nullable Boolean onlyRefunder,
        @Nullable Instant onlyRefunderSince,
        @Nullable String noSends) {

    private static final Pattern DAILY_WINDOW = Pattern.compile("(\\d\\d:\\d\\d)-(\\d\\d:\\d\\d) (\\S+)");

    /** Applies the overrides. An invalid value throws an {@link IllegalArgumentException} that names its key. */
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
                        terms.readsPayment()))
                .with(new AccountTerms(
                        orDefault(onlyRefunder, contract.account().onlyRefunder()),
                        orDefault(onlyRefunderSince, contract.account().onlyRefunderSince()),
                        noSends == null ? contract.account().dailyBatch() : parseDailyWindow(noSends)));
    }

    private static AccountTerms.@Nullable DailyWindow parseDailyWindow(String text) {
        if (text.equals("none")) {
            return null;
        }
        var error = "contract.no-sends must be like 20:05-20:35 Asia/Taipei, or none";
        Matcher parts = DAILY_WINDOW.matcher(text);
        if (!parts.matches()) {
            throw new IllegalArgumentException(error);
        }
        try {
            return new AccountTerms.DailyWindow(
                    LocalTime.parse(parts.group(1)), LocalTime.parse(parts.group(2)), ZoneId.of(parts.group(3)));
        } catch (DateTimeException impossible) {
            throw new IllegalArgumentException(error, impossible);
        }
    }

    private static <T> T orDefault(@Nullable T override, T usual) {
        return Objects.requireNonNullElse(override, usual);
    }
}

package dev.refundfence.provider;

import dev.refundfence.core.Money;
import dev.refundfence.core.ProviderKey;
import dev.refundfence.core.RefundKey;
import java.math.BigInteger;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The guarantees that a provider makes. For anything that the provider does not document, use the safe values in {@link #NO_GUARANTEES}.
 *
 * <p>Immutable: each {@code with} method returns a copy with one part replaced.
 *
 * <p>Each part's constructor throws {@link IllegalArgumentException} for an invalid value. The message identifies the setting by its key
 * under {@code refunds.providers.<name>.contract}. The built-in providers' values are in {@code docs/reference/provider-contracts.md}.
 *
 * @param key how the provider treats our idempotency key
 * @param timeLimits how often and how long a pending or unknown refund is looked up
 * @param capabilities whether the provider's webhooks can be trusted, and which amounts it accepts
 * @param fields what a caller may add to a refund for this provider
 */
public record ProviderContract(
        KeyPromise key,
        LookupPromise lookup,
        TimeLimits timeLimits,
        HttpLimits httpLimits,
        Capabilities capabilities,
        RefundFields fields) {

    /** Creates the contract of a provider that accepts no additional refund fields. */
    public ProviderContract(
            KeyPromise key,
            LookupPromise lookup,
            TimeLimits timeLimits,
            HttpLimits httpLimits,
            Capabilities capabilities) {
        this(key, lookup, timeLimits, httpLimits, capabilities, RefundFields.NONE);
    }

    /**
     * The safe defaults for a provider that guarantees nothing. They assume no idempotency key, no lookup, untrusted webhooks and full
     * refunds only, and that a request may still be processed an hour after it was sent.
     *
     * <p>With these values, a request that may have been processed is never resent. If a refund's outcome is still unknown after
     * {@code unknownFor}, the refund needs manual review.
     */
    public static final ProviderContract NO_GUARANTEES = new ProviderContract(
            new KeyPromise(Alphabet.LETTERS_AND_DIGITS, ProviderKey.MIN_LENGTH, Duration.ZERO, Resend.NO_KEY),
            LookupPromise.NONE,
            new TimeLimits(
                    Duration.ofHours(1),
                    List.of(Duration.ofMinutes(1), Duration.ofMinutes(10), Duration.ofHours(1)),
                    Duration.ofDays(14),
                    Duration.ofDays(1)),
            new HttpLimits(Duration.ofSeconds(3), Duration.ofSeconds(6), 1),
            new Capabilities(false, false, Map.of()));

    public ProviderContract with(KeyPromise promised) {
        return new ProviderContract(promised, lookup, timeLimits, httpLimits, capabilities, fields);
    }

    public ProviderContract with(LookupPromise promised) {
        return new ProviderContract(key, promised, timeLimits, httpLimits, capabilities, fields);
    }

    public ProviderContract with(TimeLimits promised) {
        return new ProviderContract(key, lookup, promised, httpLimits, capabilities, fields);
    }

    public ProviderContract with(HttpLimits promised) {
        return new ProviderContract(key, lookup, timeLimits, promised, capabilities, fields);
    }

    public ProviderContract with(Capabilities promised) {
        return new ProviderContract(key, lookup, timeLimits, httpLimits, promised, fields);
    }

    public ProviderContract with(RefundFields declared) {
        return new ProviderContract(key, lookup, timeLimits, httpLimits, capabilities, declared);
    }

    /** What the provider does when it receives the same idempotency key and parameters again. */
    public enum Resend {
        /** The provider replays its stored response, even if that was a decline. */
        REPLAYS_EVERY_RESPONSE,
        /** The provider replays the response to an accepted request, but processes a declined request again. */
        REPLAYS_ACCEPTED,
        /** The provider executes a failed refund again. */
        EXECUTES_FAILED_AGAIN,
        /** The provider accepts an idempotency key but guarantees nothing, so a resend may create a second refund. */
        NO_PROMISE,
        /** The provider accepts no idempotency key, so every request creates a new refund. */
        NO_KEY;

        /** Whether a request can be resent, without risk of a second refund, for as long as the provider remembers its key. */
        public boolean isAllowed() {
            return switch (this) {
                case REPLAYS_EVERY_RESPONSE, REPLAYS_ACCEPTED, EXECUTES_FAILED_AGAIN -> true;
                case NO_PROMISE, NO_KEY -> false;
            };
        }

        /** Whether the provider replays a decline for every later request with the same key, even after the cause has been fixed. */
        public boolean storesRejections() {
            return this == REPLAYS_EVERY_RESPONSE;
        }

        /** Whether a failed refund stays failed even if another request with the same key arrives. */
        public boolean keepsFailedRefundsFailed() {
            return switch (this) {
                case REPLAYS_EVERY_RESPONSE, REPLAYS_ACCEPTED -> true;
                case EXECUTES_FAILED_AGAIN, NO_PROMISE, NO_KEY -> false;
            };
        }
    }

    /** The characters allowed in an idempotency key. */
    public enum Alphabet {
        /** Lower-case letters and digits. */
        LETTERS_AND_DIGITS(ProviderKey.MIN_LENGTH),
        /** A UUID and nothing else. */
        UUID(ProviderKey.UUID_LENGTH);

        private final int minLength;

        Alphabet(int minLength) {
            this.minLength = minLength;
        }
    }

    /**
     * How the provider treats our idempotency key.
     *
     * @param length the maximum length, at least {@link ProviderKey#MIN_LENGTH}
     * @param life how long the provider keeps the key; zero if undocumented
     * @param resend what the provider does with a repeated key during its lifetime
     */
    public record KeyPromise(Alphabet alphabet, int length, Duration life, Resend resend) {

        /** Rejects a key too short to be unique, a negative life, and a life other than zero with {@link Resend#NO_KEY}. */
        public KeyPromise {
            ContractValidation.requireAtLeast("key-length", length, alphabet.minLength);
            ContractValidation.requireNotNegative("key-life", life);
            if (resend == Resend.NO_KEY) {
                ContractValidation.requireZeroWithoutKey("key-life", life);
            }
        }

        /** Derives the refund's idempotency key, in this provider's format. */
        public ProviderKey keyOf(RefundKey refund) {
            return switch (alphabet) {
                case LETTERS_AND_DIGITS -> ProviderKey.derive(refund, length);
                case UUID -> ProviderKey.deriveUuid(refund);
            };
        }
    }

    /** A method of looking up a refund. */
    public enum LookupWay {
        /** By the provider's refund id, once it is known. */
        PROVIDER_ID,
        /** By our idempotency key, which the provider stores as the merchant reference. */
        MERCHANT_REFERENCE,
        /** By listing the payment's refunds, and searching them for our idempotency key or the known refund ID. */
        LIST_BY_PAYMENT
    }

    /**
     * How a refund can be looked up.
     *
     * @param ways the supported lookup methods, most reliable first; empty if the provider has none
     * @param visibilityDelay how long until a refund shows in lookups
     * @param notFoundTimes how many lookups must find nothing to confirm that a refund is absent, at least 1
     * @param notFoundSpan the minimum time between the first and the last of those lookups
     * @param maxRequests how many HTTP requests one lookup may make, at least 1
     */
    public record LookupPromise(
            List<LookupWay> ways, Duration visibilityDelay, int notFoundTimes, Duration notFoundSpan, int maxRequests) {

        /** Copies the list. Rejects negative times, and counts below one, which would declare a refund absent without looking it up. */
        public LookupPromise {
            ways = List.copyOf(ways);
            ContractValidation.requireNoDuplicates("lookup-ways", ways);
            ContractValidation.requireNotNegative("visibility-delay", visibilityDelay);
            ContractValidation.requireAtLeast("not-found-times", notFoundTimes, 1);
            ContractValidation.requireNotNegative("not-found-span", notFoundSpan);
            ContractValidation.requireAtLeast("max-requests-per-lookup", maxRequests, 1);
        }

        /** For a provider without a lookup. */
        public static final LookupPromise NONE = new LookupPromise(List.of(), Duration.ZERO, 1, Duration.ZERO, 1);

        /**
         * Creates a promise with these lookup methods and safe defaults. A new refund may take an hour to become visible, and counts as
         * absent only after three lookups over an hour have found nothing.
         */
        public static LookupPromise by(LookupWay... ways) {
            return new LookupPromise(List.of(ways), Duration.ofHours(1), 3, Duration.ofHours(1), 3);
        }

        /** Returns the most reliable usable lookup method, if any. {@code idKnown} says whether we have the provider's refund ID. */
        public Optional<LookupWay> bestWay(boolean idKnown) {
            return ways.stream()
                    .filter(way -> idKnown || way != LookupWay.PROVIDER_ID)
                    .findFirst();
        }

        /** Whether we can look up a refund that we did not send, such as a dashboard refund, by the provider's refund ID. */
        public boolean findsRefundsMadeElsewhere() {
            return ways.contains(LookupWay.PROVIDER_ID) || ways.contains(LookupWay.LIST_BY_PAYMENT);
        }

        /** Whether a refund can be found without the provider's refund ID. That ID is unknown after a lost response. */
        public boolean findsWithoutId() {
            return bestWay(false).isPresent();
        }
    }

    /**
     * How often and how long an unfinished refund is polled or retried before it goes to manual review. {@code RefundPolicy} applies these
     * limits.
     *
     * @param maxInFlight how long after it was sent a request may still execute; one hour if undocumented
     * @param polling the delays between lookups of a pending refund; the last one repeats; not empty, none zero
     * @param pollingWithWebhooks the delays to use instead if the account receives webhooks, where polling is only a fallback for lost
     *     webhooks; empty to use {@code polling}
     * @param pendingFor how long a pending refund is polled, from its first send
     * @param unknownFor how long an unknown outcome is polled (with {@code Backoff}, from the first send), and how long an unreachable
     *     provider is retried
     */
    public record TimeLimits(
            Duration maxInFlight,
            List<Duration> polling,
            List<Duration> pollingWithWebhooks,
            Duration pendingFor,
            Duration unknownFor) {

        /** The usual {@code pollingWithWebhooks}. Such rare polling is enough if the provider repeats a webhook until we acknowledge it. */
        public static final List<Duration> HOUR_THEN_DAILY = List.of(Duration.ofHours(1), Duration.ofDays(1));

        /** For a provider without webhooks. */
        public TimeLimits(Duration maxInFlight, List<Duration> polling, Duration pendingFor, Duration unknownFor) {
            this(maxInFlight, polling, List.of(), pendingFor, unknownFor);
        }

        /** Copies the lists. Rejects negative times and a polling delay of zero. */
        public TimeLimits {
            polling = List.copyOf(polling);
            pollingWithWebhooks = List.copyOf(pollingWithWebhooks);
            ContractValidation.requireNotNegative("max-in-flight", maxInFlight);
            ContractValidation.requireNotEmpty("polling", polling);
            polling.forEach(delay -> ContractValidation.requirePositive("polling", delay));
            pollingWithWebhooks.forEach(delay -> ContractValidation.requirePositive("polling-with-webhooks", delay));
            ContractValidation.requireNotNegative("pending-for", pendingFor);
            ContractValidation.requireNotNegative("unknown-for", unknownFor);
        }

        /** A copy with these delays for an account that receives webhooks. */
        public TimeLimits withWebhookFallbackPolling(List<Duration> delays) {
            return new TimeLimits(maxInFlight, polling, delays, pendingFor, unknownFor);
        }

        /** The delay before we poll again for something that no webhook reports, such as a capture, after {@code lookups} polls. */
        public Duration pollDelayIgnoringWebhooks(int lookups) {
            return polling.get(Math.min(lookups, polling.size() - 1));
        }

        /**
         * The wait before the next lookup of a pending refund that was sent {@code age} ago. It depends on the age and
         * not on the number of lookups, because webhooks cause extra ones. With delays of 1h and 1d, the wait is an
         * hour during the first hour, and a day after that.
         */
        public Duration pendingPollDelay(Duration age) {
            List<Duration> delays = pollingWithWebhooks.isEmpty() ? polling : pollingWithWebhooks;
            Duration end = Duration.ZERO;
            for (Duration delay : delays) {
                end = end.plus(delay);
                if (age.compareTo(end) < 0) {
                    return delay;
                }
            }
            return delays.getLast();
        }
    }

    /**
     * HTTP timeouts and the rate limit.
     *
     * @param readTimeout the timeout for the whole response to one request
     * @param requestsPerSecond the rate limit, shared by all HTTP requests: sends, lookups and payment fetches
     */
    public record HttpLimits(Duration connectTimeout, Duration readTimeout, double requestsPerSecond) {

        /** Rejects a timeout or a rate that is not positive. */
        public HttpLimits {
            ContractValidation.requirePositive("connect-timeout", connectTimeout);
            ContractValidation.requirePositive("read-timeout", readTimeout);
            ContractValidation.requireValidRate("requests-per-second", requestsPerSecond);
        }
    }

    /**
     * Whether the provider's webhooks can be trusted, which amounts it accepts, and whether a payment must be fetched before it is
     * refunded.
     *
     * @param webhookIsProof whether an authentic webhook alone can decide a refund's outcome; otherwise a lookup must confirm it
     * @param partialRefunds whether less than the whole payment can be refunded
     * @param exponents minor-unit exponents that differ from ISO 4217, by currency code
     * @param readsPayment whether the payment must be {@linkplain PaymentRead fetched} before each send, for example because the provider's
     *     refund request has no currency field
     */
    public record Capabilities(
            boolean webhookIsProof, boolean partialRefunds, Map<String, Integer> exponents, boolean readsPayment) {

        /** For a provider whose refund request includes the currency, so that the payment does not need to be fetched first. */
        public Capabilities(boolean webhookIsProof, boolean partial, Map<String, Integer> exponents) {
            this(webhookIsProof, partial, exponents, false);
        }

        /** Copies the map. Rejects an unknown currency and an exponent out of range. */
        public Capabilities {
            exponents = Map.copyOf(exponents);
            exponents.forEach(ContractValidation::requireValidExponent);
        }

        /** Returns an error message if the amount has more decimals than the provider accepts, or null if the amount is valid. */
        public @Nullable String amountError(Money amount) {
            int iso = Money.decimals(amount.currency());
            int taken = exponents.getOrDefault(amount.currency(), iso);
            long step = BigInteger.TEN.pow(Math.max(0, iso - taken)).longValueExact();
            return amount.minor() % step == 0
                    ? null
                    : "the provider accepts " + amount.currency() + " only with " + taken + " decimals, but "
                            + amount
                            + " has more, and amounts are never rounded. The amount in minor units must be a multiple of "
                            + step
                            + ", such as "
                            + 1_500 * step + " for " + new Money(1_500 * step, amount.currency());
        }
    }

    /** The maximum delay between recording a provider call in our database and starting it. After that, the call is not made. */
    public static final Duration MAX_START_DELAY = Duration.ofSeconds(2);

    /**
     * Returns the maximum duration of a call with this many HTTP requests. A worker may start the call only if its claim on the refund
     * remains valid for at least that long.
     *
     * @param requests 1 for a send, {@code lookup.maxRequests} for a lookup
     */
    public Duration exchangeTimeout(int requests) {
        return httpLimits.connectTimeout().plus(httpLimits.readTimeout()).multipliedBy(requests);
    }

    /**
     * Returns the duration of a lookup, or of a send including its payment fetch, if every request takes the full read timeout. A worker's
     * claim on a refund lasts longer than this, so that a slow provider can finish the call.
     */
    public Duration longestCallTimeout() {
        Duration read = httpLimits.readTimeout().multipliedBy(requestsPerSendWithEarlierRefunds() - 1);
        return Collections.max(List.of(read.plus(exchangeTimeout(1)), exchangeTimeout(lookup.maxRequests())));
    }

    /**
     * How many HTTP requests a send takes, with the read of its payment, if that payment has earlier refunds. That is five at Stripe,
     * and three at a provider that only lists refunds, such as our ledger.
     */
    public int requestsPerSendWithEarlierRefunds() {
        if (capabilities.readsPayment()) {
            return 5;
        }
        return canReadRefundsOfPayment() ? 3 : 1;
    }

    /** How many HTTP requests sending a refund usually takes, including the one that fetches its payment first. */
    public int requestsPerSend() {
        return capabilities.readsPayment() ? 2 : 1;
    }

    /** Whether we can learn a payment's refunds from the provider, either by fetching the payment or by listing its refunds. */
    public boolean canReadRefundsOfPayment() {
        return capabilities.readsPayment() || lookup.ways().contains(LookupWay.LIST_BY_PAYMENT);
    }

    /** Whether a failed refund stays failed; false if the provider may execute it again under the same refund id. */
    public boolean isFailureFinal() {
        return key.resend() != Resend.EXECUTES_FAILED_AGAIN;
    }

    /**
     * Returns how long to wait after a request that got no response. By then, the refund is either visible in lookups or will never be
     * created.
     */
    public Duration sendVisibleWithin() {
        return timeLimits.maxInFlight().plus(lookup.visibilityDelay());
    }

    /** Returns how long before the idempotency key expires a resend must start in order to arrive in time. */
    public Duration resendMargin() {
        return MAX_START_DELAY.plus(exchangeTimeout(1)).plus(timeLimits.maxInFlight());
    }

    /** Returns how long after the first send a resend may still start. Zero or less means that resends are never allowed. */
    public Duration resendWindow() {
        return key.resend().isAllowed() ? key.life().minus(resendMargin()) : Duration.ZERO;
    }
}

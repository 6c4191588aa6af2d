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
 * What a provider guarantees, as data. Where its documentation is silent, use the safe values of {@link #NO_GUARANTEES}.
 *
 * <p>Immutable: each {@code with} method returns a copy with one part replaced.
 *
 * <p>Each part throws {@link IllegalArgumentException} for an impossible value, and names the field by its key under
 * {@code refunds.providers.<name>.contract}. The values of the shipped providers are in {@code docs/reference/provider-contracts.md}.
 *
 * @param key how the provider treats our idempotency key
 * @param timeLimits how often and how long a pending or unknown refund is looked up
 * @param capabilities whether we can rely on the provider's webhooks, and which amounts it takes
 * @param fields what a caller may add to a refund for this provider
 */
public record ProviderContract(
        KeyPromise key,
        LookupPromise lookup,
        TimeLimits timeLimits,
        HttpLimits httpLimits,
        Capabilities capabilities,
        RefundFields fields) {

    /** For a provider that takes no further fields with a refund. */
    public ProviderContract(
            KeyPromise key,
            LookupPromise lookup,
            TimeLimits timeLimits,
            HttpLimits httpLimits,
            Capabilities capabilities) {
        this(key, lookup, timeLimits, httpLimits, capabilities, RefundFields.NONE);
    }

    /**
     * The assumptions for a provider whose documentation says nothing: no idempotency key, no lookup, a request may still execute an hour
     * after it was sent, a lookup must confirm each webhook, full refunds only. With these, a request that may have been executed is never
     * sent again, and a refund whose outcome is still unknown after {@code unknownFor} goes to manual review.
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
        /** The provider replays its stored response, rejections included. */
        REPLAYS_EVERY_RESPONSE,
        /** The provider replays the response to an accepted request, and evaluates a rejected request again. */
        REPLAYS_ACCEPTED,
        /** The provider executes a failed refund again. */
        EXECUTES_FAILED_AGAIN,
        /** The provider takes our key but guarantees nothing: a resend may be a second refund. */
        NO_PROMISE,
        /** The provider takes no key: every request is another refund. */
        NO_KEY;

        /** Whether we may repeat a request while the provider remembers its key, because that cannot become a second refund. */
        public boolean isAllowed() {
            return switch (this) {
                case REPLAYS_EVERY_RESPONSE, REPLAYS_ACCEPTED, EXECUTES_FAILED_AGAIN -> true;
                case NO_PROMISE, NO_KEY -> false;
            };
        }

        /** Whether the provider repeats a rejection for every later request with that key, even after its cause has been fixed. */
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
     * @param resend what a repeated key does within that time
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

    /** A way to look a refund up. */
    public enum LookupWay {
        /** By the provider's refund id, once it is known. */
        PROVIDER_ID,
        /** By our key, which the provider keeps as its reference. */
        MERCHANT_REFERENCE,
        /** By listing the payment's refunds, and finding our key or the known refund id among them. */
        LIST_BY_PAYMENT
    }

    /**
     * How a refund can be looked up.
     *
     * @param ways the most trusted first; empty if the provider has no lookup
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

        /** These ways with safe defaults: a refund may be invisible for an hour, and is absent once 3 lookups over an hour miss it. */
        public static LookupPromise by(LookupWay... ways) {
            return new LookupPromise(List.of(ways), Duration.ofHours(1), 3, Duration.ofHours(1), 3);
        }

        /** The most trusted usable way; empty if there is none. {@code idKnown}: whether we have the provider's refund id. */
        public Optional<LookupWay> bestWay(boolean idKnown) {
            return ways.stream()
                    .filter(way -> idKnown || way != LookupWay.PROVIDER_ID)
                    .findFirst();
        }

        /** Whether we can look up a refund that lacks our key, such as one made in the provider's dashboard, by the provider's id. */
        public boolean findsRefundsMadeElsewhere() {
            return ways.contains(LookupWay.PROVIDER_ID) || ways.contains(LookupWay.LIST_BY_PAYMENT);
        }

        /** Whether a refund can be found without the provider's refund id, which we lack after a lost response. */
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
     * @param pollingWithWebhooks those delays for an account that receives webhooks, where polling is only a fallback for a lost webhook;
     *     empty if {@code polling} applies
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
     * @param requestsPerSecond the rate limit, in HTTP requests: those of sends, lookups and reads of payments together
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
     * Whether we can rely on the provider's webhooks, which amounts it takes, and whether we must fetch a payment before refunding it.
     *
     * @param webhookIsProof whether an authentic webhook alone can decide a refund's outcome; otherwise a lookup must confirm it
     * @param partialRefunds whether less than the whole payment can be refunded
     * @param exponents minor-unit exponents that differ from ISO 4217, by currency code
     * @param readsPayment whether the payment must be {@linkplain PaymentRead read} before each send, for example because the provider's
     *     refund request names no currency
     */
    public record Capabilities(
            boolean webhookIsProof, boolean partialRefunds, Map<String, Integer> exponents, boolean readsPayment) {

        /** For a provider whose refund request names the currency, so that the payment need not be fetched first. */
        public Capabilities(boolean webhookIsProof, boolean partial, Map<String, Integer> exponents) {
            this(webhookIsProof, partial, exponents, false);
        }

        /** Copies the map. Rejects an unknown currency and an exponent out of range. */
        public Capabilities {
            exponents = Map.copyOf(exponents);
            exponents.forEach(ContractValidation::requireValidExponent);
        }

        /** The error message for an amount with more decimals than the provider takes; null if it takes the amount. */
        public @Nullable String amountError(Money amount) {
            int iso = Money.decimals(amount.currency());
            int taken = exponents.getOrDefault(amount.currency(), iso);
            long step = BigInteger.TEN.pow(Math.max(0, iso - taken)).longValueExact();
            return amount.minor() % step == 0
                    ? null
                    : "the payment's provider takes " + amount.currency() + " only with " + taken + " decimals, and "
                            + amount
                            + " has more; it is never rounded. Give minor units that are a multiple of " + step
                            + ", such as "
                            + 1_500 * step + " for " + new Money(1_500 * step, amount.currency());
        }
    }

    /** A provider call is recorded in our database before it is made. If it has not begun this long after that, it is not made at all. */
    public static final Duration MAX_START_DELAY = Duration.ofSeconds(2);

    /**
     * The longest time that a call of that many HTTP requests can take. A worker may begin the call only if its exclusive claim on the
     * refund lasts at least that much longer.
     *
     * @param requests 1 for a send, {@code lookup.maxRequests} for a lookup
     */
    public Duration exchangeTimeout(int requests) {
        return httpLimits.connectTimeout().plus(httpLimits.readTimeout()).multipliedBy(requests);
    }

    /**
     * How long a lookup, or a send with the read of its payment, takes if the provider uses the whole read timeout for every request. A
     * worker's claim on a refund lasts longer than this, so that a slow provider can finish the call.
     */
    public Duration longestCallTimeout() {
        Duration read = httpLimits.readTimeout().multipliedBy(requestsPerSendWithEarlierRefunds() - 1);
        return Collections.max(List.of(read.plus(exchangeTimeout(1)), exchangeTimeout(lookup.maxRequests())));
    }

    /**
     * How many HTTP requests a send takes, with the read of its payment, if that payment has earlier refunds. We measured five at Stripe,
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

    /** Whether we can ask the provider what money has gone back to a payment's customer, by fetching the payment or listing its refunds. */
    public boolean canReadRefundsOfPayment() {
        return capabilities.readsPayment() || lookup.ways().contains(LookupWay.LIST_BY_PAYMENT);
    }

    /** Whether a failed refund stays failed; false if the provider may execute it again under the same refund id. */
    public boolean isFailureFinal() {
        return key.resend() != Resend.EXECUTES_FAILED_AGAIN;
    }

    /** How long after it was sent an unanswered refund request either shows in lookups or is certain never to be executed. */
    public Duration sendVisibleWithin() {
        return timeLimits.maxInFlight().plus(lookup.visibilityDelay());
    }

    /** How long before the idempotency key expires a resend must begin, so that it arrives in time. */
    public Duration resendMargin() {
        return MAX_START_DELAY.plus(exchangeTimeout(1)).plus(timeLimits.maxInFlight());
    }

    /** How long after the first send a resend may still begin; zero or less means never. */
    public Duration resendWindow() {
        return key.resend().isAllowed() ? key.life().minus(resendMargin()) : Duration.ZERO;
    }
}

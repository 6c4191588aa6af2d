package dev.refundfence.engine.refund.rules;

import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ProviderContract.Alphabet;
import dev.refundfence.provider.ProviderContract.Capabilities;
import dev.refundfence.provider.ProviderContract.HttpLimits;
import dev.refundfence.provider.ProviderContract.KeyPromise;
import dev.refundfence.provider.ProviderContract.LookupPromise;
import dev.refundfence.provider.ProviderContract.LookupWay;
import dev.refundfence.provider.ProviderContract.Resend;
import dev.refundfence.provider.ProviderContract.TimeLimits;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** A realistic contract for the policy tests, and its variants. */
public final class Contracts {

    static final Duration KEY_LIFE = Duration.ofHours(24);
    static final Duration VISIBILITY = Duration.ofMinutes(1);
    static final Duration SPAN = Duration.ofMinutes(5);
    static final Duration IN_FLIGHT = Duration.ofHours(1);
    static final Duration UNKNOWN_FOR = Duration.ofHours(2);
    static final Duration PENDING_FOR = Duration.ofDays(7);
    static final List<Duration> POLLING = List.of(Duration.ofMinutes(1), Duration.ofMinutes(5), Duration.ofHours(1));

    static final LookupPromise LOOKUP =
            new LookupPromise(List.of(LookupWay.MERCHANT_REFERENCE), VISIBILITY, 2, SPAN, 3);
    static final TimeLimits TIME_LIMITS = new TimeLimits(IN_FLIGHT, POLLING, PENDING_FOR, UNKNOWN_FOR);
    static final HttpLimits WIRE = new HttpLimits(Duration.ofSeconds(3), Duration.ofSeconds(3), 10);

    static final Capabilities TERMS = new Capabilities(false, true, Map.of());

    /** Replays accepted requests for a day. Two lookups that find nothing, five minutes apart, confirm that a refund does not exist. */
    static final ProviderContract USUAL = resending(Resend.REPLAYS_ACCEPTED);

    /** Like {@link #USUAL}, but three lookups must find nothing. */
    static final ProviderContract THRICE =
            USUAL.with(new LookupPromise(LOOKUP.ways(), VISIBILITY, 3, SPAN, LOOKUP.maxRequests()));

    static final ProviderContract WITHOUT_LOOKUP = USUAL.with(LookupPromise.NONE);

    /** Finds a refund only by its provider refund ID, which we do not know after a lost response. */
    static final ProviderContract BY_ID_ONLY = USUAL.with(LookupPromise.by(LookupWay.PROVIDER_ID));

    private Contracts() {}

    static ProviderContract resending(Resend resend) {
        return new ProviderContract(
                new KeyPromise(Alphabet.LETTERS_AND_DIGITS, 52, KEY_LIFE, resend), LOOKUP, TIME_LIMITS, WIRE, TERMS);
    }
}

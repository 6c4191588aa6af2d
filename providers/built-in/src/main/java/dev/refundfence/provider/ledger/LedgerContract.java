package dev.refundfence.provider.ledger;

import dev.refundfence.core.ProviderKey;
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
import java.util.stream.Stream;

/** What the ledger guarantees. {@code docs/providers/ledger.md} explains each value. */
public final class LedgerContract {

    /** Both sides are in one network, where a connection takes milliseconds or fails. */
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(3);

    /** A request is one short transaction, whose lock waits end sooner than this. */
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(3);

    // Ledger entries are never pruned. The contract needs a number, so ten years stand for that.
    private static final Duration KEPT_FOR_EVER = Duration.ofDays(3650);

    // Every entry is stored with its reply, refusals included, and the same key and request replay that reply.
    private static final KeyPromise KEY = new KeyPromise(
            Alphabet.LETTERS_AND_DIGITS, ProviderKey.MAX_LENGTH, KEPT_FOR_EVER, Resend.REPLAYS_EVERY_ANSWER);

    // Our key is the entry's id, so a look-up is one request. It reads the primary, where a commit is visible at once,
    // so one not-found is enough. An entry that is not ours is found by its own id, or in its debit's list.
    private static final LookupPromise LOOKUP = new LookupPromise(
            List.of(LookupWay.MERCHANT_REFERENCE, LookupWay.PROVIDER_ID, LookupWay.LIST_BY_PAYMENT),
            Duration.ZERO,
            1,
            Duration.ZERO,
            1);

    // A request normally executes within seconds. The rest allows for a ledger process that was suspended and resumes.
    private static final Duration MAX_IN_FLIGHT = Duration.ofMinutes(10);

    // A pending entry usually finishes within seconds, so poll soon at first and then less often.
    private static final List<Duration> POLLING = List.of(
            Duration.ofSeconds(1),
            Duration.ofSeconds(5),
            Duration.ofSeconds(30),
            Duration.ofMinutes(1),
            Duration.ofMinutes(5));

    private static final List<Duration> POLLING_WITH_WEBHOOKS =
            Stream.concat(POLLING.stream(), Stream.of(Duration.ofHours(6))).toList();

    // Nothing in the ledger takes a day, and an outage of one night must not send refunds to review.
    private static final Duration UNKNOWN_FOR = Duration.ofDays(1);
    private static final Duration PENDING_FOR = Duration.ofDays(1);

    // What one small database can book without queueing, with room for other callers.
    private static final double REQUESTS_PER_SECOND = 100;

    // Webhooks are signed, but only hints, because a look-up is cheap. A booked refund may be returned at any time.
    // Amounts follow ISO 4217.
    private static final Capabilities TERMS = new Capabilities(false, true, Map.of());

    private LedgerContract() {}

    public static final ProviderContract DEFAULT = ProviderContract.NO_GUARANTEES
            .with(KEY)
            .with(LOOKUP)
            .with(new TimeLimits(MAX_IN_FLIGHT, POLLING, POLLING_WITH_WEBHOOKS, PENDING_FOR, UNKNOWN_FOR))
            .with(new HttpLimits(CONNECT_TIMEOUT, READ_TIMEOUT, REQUESTS_PER_SECOND))
            .with(TERMS);
}

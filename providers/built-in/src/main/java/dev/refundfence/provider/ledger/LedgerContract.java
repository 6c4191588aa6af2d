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

/** What our own wallet ledger guarantees as a provider of refunds. */
public final class LedgerContract {

    /** This service and the ledger are in one network, where a connection takes milliseconds or fails. */
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(3);

    /** The ledger handles a request in one short transaction, and gives up waiting for a lock before this timeout. */
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(3);

    // The ledger never forgets an idempotency key. KeyPromise needs a duration, so ten years stand for "for ever".
    private static final Duration KEY_LIFE = Duration.ofDays(3650);

    // The ledger stores its response to each refund, including declines, and replays it for a request with the same key
    // and body.
    private static final KeyPromise KEY_PROMISE = new KeyPromise(
            Alphabet.LETTERS_AND_DIGITS, ProviderKey.MAX_LENGTH, KEY_LIFE, Resend.REPLAYS_EVERY_RESPONSE);

    // Our idempotency key is also the refund's id at the ledger, so a lookup is one request. The ledger reads its
    // primary database, so one "not found" is enough. Refunds that we did not send are found by their id, or by listing
    // the refunds of the payment.
    private static final LookupPromise LOOKUP_PROMISE = new LookupPromise(
            List.of(LookupWay.MERCHANT_REFERENCE, LookupWay.PROVIDER_ID, LookupWay.LIST_BY_PAYMENT),
            Duration.ZERO,
            1,
            Duration.ZERO,
            1);

    // How long after we sent it the ledger may still execute a request. Normally seconds, but a suspended process may
    // resume later.
    private static final Duration MAX_IN_FLIGHT = Duration.ofMinutes(10);

    // The delays between lookups of a pending refund. It usually finishes within seconds, so the first delays are
    // short.
    private static final List<Duration> POLL_DELAYS = List.of(
            Duration.ofSeconds(1),
            Duration.ofSeconds(5),
            Duration.ofSeconds(30),
            Duration.ofMinutes(1),
            Duration.ofMinutes(5));

    private static final List<Duration> POLL_DELAYS_WITH_WEBHOOKS =
            Stream.concat(POLL_DELAYS.stream(), Stream.of(Duration.ofHours(6))).toList();

    // How long a refund may stay unknown or pending before an operator must review it. A day outlasts an overnight
    // outage.
    private static final Duration MAX_TIME_UNKNOWN = Duration.ofDays(1);
    private static final Duration MAX_TIME_PENDING = Duration.ofDays(1);

    // A rate that a ledger on one small database handles without queueing, with capacity left for its other callers.
    private static final double REQUESTS_PER_SECOND = 100;

    // A lookup must confirm each webhook although it is signed, because that is cheap (false). Partial refunds are
    // allowed (true), and every currency has ISO 4217's decimals (the empty map).
    private static final Capabilities CAPABILITIES = new Capabilities(false, true, Map.of());

    private LedgerContract() {}

    public static final ProviderContract DEFAULT = ProviderContract.NO_GUARANTEES
            .with(KEY_PROMISE)
            .with(LOOKUP_PROMISE)
            .with(new TimeLimits(
                    MAX_IN_FLIGHT, POLL_DELAYS, POLL_DELAYS_WITH_WEBHOOKS, MAX_TIME_PENDING, MAX_TIME_UNKNOWN))
            .with(new HttpLimits(CONNECT_TIMEOUT, READ_TIMEOUT, REQUESTS_PER_SECOND))
            .with(CAPABILITIES);
}

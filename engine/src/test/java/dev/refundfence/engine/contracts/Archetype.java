package dev.refundfence.engine.contracts;

import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ProviderContract.Alphabet;
import dev.refundfence.provider.ProviderContract.Capabilities;
import dev.refundfence.provider.ProviderContract.KeyPromise;
import dev.refundfence.provider.ProviderContract.LookupPromise;
import dev.refundfence.provider.ProviderContract.LookupWay;
import dev.refundfence.provider.ProviderContract.Resend;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Typical kinds of provider. Whatever a kind does not set is as in {@link ProviderContract#NO_GUARANTEES}. */
public enum Archetype {
    /** Replays every response to a repeated idempotency key. */
    REPLAYS_EVERY_RESPONSE(key(Duration.ofHours(24), Resend.REPLAYS_EVERY_RESPONSE)
            .with(soon(LookupWay.PROVIDER_ID, LookupWay.MERCHANT_REFERENCE))
            .with(terms(false))),
    /** Replays accepted requests, but processes a declined request again. */
    STORES_NO_REJECTIONS(key(Duration.ofHours(24), Resend.REPLAYS_ACCEPTED)
            .with(soon(LookupWay.PROVIDER_ID, LookupWay.MERCHANT_REFERENCE))
            .with(terms(false))),
    /** Executes a failed refund again if its key is repeated. */
    EXECUTES_FAILED_AGAIN(key(Duration.ofDays(365), Resend.EXECUTES_FAILED_AGAIN)
            .with(soon(LookupWay.MERCHANT_REFERENCE, LookupWay.LIST_BY_PAYMENT))
            .with(terms(false))),
    /** Forgets an idempotency key after two hours. */
    SHORT_KEY_LIFE(key(Duration.ofHours(2), Resend.REPLAYS_ACCEPTED)
            .with(soon(LookupWay.PROVIDER_ID, LookupWay.LIST_BY_PAYMENT))
            .with(terms(false))),
    /** Shows refunds only in a delayed list, and does not document how long it keeps a key. */
    LISTS_ONLY_AND_LATE(key(Duration.ZERO, Resend.REPLAYS_ACCEPTED)
            .with(LookupPromise.by(LookupWay.LIST_BY_PAYMENT))
            .with(terms(false))),
    /** Reports results only by webhook. */
    WEBHOOK_ONLY(key(Duration.ofDays(31), Resend.REPLAYS_ACCEPTED).with(terms(true))),
    /** Has neither idempotency keys nor lookups. */
    NEITHER_KEY_NOR_LOOKUP(ProviderContract.NO_GUARANTEES);

    @SuppressWarnings("ImmutableEnumChecker") // ProviderContract is deeply immutable.
    private final ProviderContract contract;

    Archetype(ProviderContract contract) {
        this.contract = contract;
    }

    public ProviderContract contract() {
        return contract;
    }

    private static ProviderContract key(Duration life, Resend resend) {
        return ProviderContract.NO_GUARANTEES.with(new KeyPromise(Alphabet.LETTERS_AND_DIGITS, 45, life, resend));
    }

    private static LookupPromise soon(LookupWay... ways) {
        return new LookupPromise(List.of(ways), Duration.ofMinutes(1), 2, Duration.ofMinutes(5), 3);
    }

    private static Capabilities terms(boolean webhookIsProof) {
        return new Capabilities(webhookIsProof, true, Map.of());
    }
}

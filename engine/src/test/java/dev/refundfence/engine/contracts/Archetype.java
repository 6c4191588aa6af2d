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
    REPLAYS_EVERY_RESPONSE(
            "a key that replays every answer",
            key(Duration.ofHours(24), Resend.REPLAYS_EVERY_RESPONSE)
                    .with(soon(LookupWay.PROVIDER_ID, LookupWay.MERCHANT_REFERENCE))
                    .with(terms(false))),
    STORES_NO_REJECTIONS(
            "a key that does not store rejections",
            key(Duration.ofHours(24), Resend.REPLAYS_ACCEPTED)
                    .with(soon(LookupWay.PROVIDER_ID, LookupWay.MERCHANT_REFERENCE))
                    .with(terms(false))),
    EXECUTES_FAILED_AGAIN(
            "a key under which a failed refund is executed again",
            key(Duration.ofDays(365), Resend.EXECUTES_FAILED_AGAIN)
                    .with(soon(LookupWay.MERCHANT_REFERENCE, LookupWay.LIST_BY_PAYMENT))
                    .with(terms(false))),
    SHORT_KEY_LIFE(
            "a short key life",
            key(Duration.ofHours(2), Resend.REPLAYS_ACCEPTED)
                    .with(soon(LookupWay.PROVIDER_ID, LookupWay.LIST_BY_PAYMENT))
                    .with(terms(false))),
    LISTS_ONLY_AND_LATE(
            "lookup by list only, and late; the key's life is not published",
            key(Duration.ZERO, Resend.REPLAYS_ACCEPTED)
                    .with(LookupPromise.by(LookupWay.LIST_BY_PAYMENT))
                    .with(terms(false))),
    WEBHOOK_ONLY(
            "reports results by webhook only",
            key(Duration.ofDays(31), Resend.REPLAYS_ACCEPTED).with(terms(true))),
    NEITHER_KEY_NOR_LOOKUP("neither key nor lookup", ProviderContract.NO_GUARANTEES),
    RETURNS("refunds may be returned", REPLAYS_EVERY_RESPONSE.contract);

    private final String description;

    @SuppressWarnings("ImmutableEnumChecker") // ProviderContract is deeply immutable.
    private final ProviderContract contract;

    Archetype(String description, ProviderContract contract) {
        this.description = description;
        this.contract = contract;
    }

    public String description() {
        return description;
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

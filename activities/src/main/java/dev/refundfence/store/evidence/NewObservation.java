package dev.refundfence.store.evidence;

import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.Reply;
import org.jspecify.annotations.Nullable;

/** An observation that is about to be stored. */
public record NewObservation(Source source, About about, ProviderOutcome outcome, Reply reply) {

    /**
     * Where an observation came from.
     *
     * @param provider the provider's name
     * @param account the merchant account
     * @param kind {@code send}, {@code lookup}, {@code event} or {@code settlement}
     * @param dedupKey the same for every repeat of this observation; unique per provider
     * @param verified authentic and, by the contract, enough as proof
     */
    public record Source(String provider, String account, String kind, String dedupKey, boolean verified) {}

    /**
     * Which refund an observation is about, as far as is known.
     *
     * @param jobId the row; null if none matches yet
     * @param attempt the attempt whose call got it; null if it is not a reply
     * @param providerKey our key at the provider; null if unknown
     * @param providerRefundId the provider's id, used if the outcome has none; null if unknown
     */
    public record About(
            @Nullable Long jobId,
            @Nullable Long attempt,
            @Nullable String providerKey,
            @Nullable String providerRefundId) {}
}

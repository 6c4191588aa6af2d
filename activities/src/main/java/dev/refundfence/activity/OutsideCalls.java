package dev.refundfence.activity;

import dev.refundfence.provider.ProviderGateway;
import dev.refundfence.provider.ProviderGateway.ProviderResult;
import dev.refundfence.provider.Providers;
import dev.refundfence.refund.ProviderOutcome;
import dev.refundfence.refund.RefundKey;
import dev.refundfence.store.inbox.OutsideLookUps;
import dev.refundfence.store.inbox.OutsideLookUps.Claim;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Looks up the refunds that matched none of ours. No lock or database connection is held during a call. Thread-safe. */
public final class OutsideCalls {

    // Small, so that a new webhook does not wait for a long page.
    private static final int PAGE = 20;

    private final OutsideLookUps lookUps;
    private final Providers providers;
    private final Predicate<String> rateLimit;
    private final Consumer<RefundKey> wake;

    /**
     * Creates the calls for these providers.
     *
     * @param rateLimit takes one call from that provider's rate limit, if one is free
     * @param wake wakes the workflow of a refund that turned out to be ours
     */
    public OutsideCalls(
            OutsideLookUps lookUps, Providers providers, Predicate<String> rateLimit, Consumer<RefundKey> wake) {
        this.lookUps = lookUps;
        this.providers = providers;
        this.rateLimit = rateLimit;
        this.wake = wake;
    }

    /** Makes the provider's due look-ups until none is left, its rate limit has no room, or it gives no answer. */
    public void lookUpDue(String provider) {
        ProviderGateway gateway = providers.get(provider);
        List<String> due;
        do {
            due = lookUps.due(provider, gateway.account(), PAGE);
            for (String id : due) {
                if (!rateLimit.test(provider) || !lookUp(provider, gateway, id)) {
                    return;
                }
            }
        } while (due.size() == PAGE);
    }

    /** Returns false if the provider gave no answer. */
    private boolean lookUp(String provider, ProviderGateway gateway, String id) {
        Optional<Claim> claim = lookUps.claim(provider, gateway.account(), id);
        if (claim.isEmpty()) {
            return true;
        }
        ProviderResult result = gateway.find(id);
        boolean found = !result.reports().isEmpty();
        lookUps.write(
                        claim.get(),
                        found ? result.reports().getFirst() : null,
                        result.outcome(),
                        gateway.contract().timeLimits())
                .ifPresent(wake);
        return found || result.outcome() instanceof ProviderOutcome.NotFound;
    }
}

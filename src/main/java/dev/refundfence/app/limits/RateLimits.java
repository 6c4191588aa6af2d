package dev.refundfence.app.limits;

import dev.refundfence.store.operations.ProviderControls.ProviderControl;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The rate limit of each provider: the operator's value, else the configured one, else the contract's. The dispatcher enforces it.
 *
 * @param configured calls per second, by provider
 */
public record RateLimits(Map<String, Double> configured) {

    /** Returns calls per second; null if the provider is not configured and no operator set a value. */
    public @Nullable Double of(ProviderControl provider) {
        return provider.callsPerSecond() == null ? configured.get(provider.provider()) : provider.callsPerSecond();
    }
}

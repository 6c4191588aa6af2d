package dev.refundfence.engine.worker;

import dev.refundfence.engine.dispatch.ProviderControls.ProviderControl;
import dev.refundfence.engine.types.ProviderDirectory;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ProviderGateway;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The providers that this process is configured for, by name. Immutable. */
public final class Providers implements ProviderDirectory {

    private final Map<String, ProviderGateway> byName;

    public Providers(Map<String, ProviderGateway> byName) {
        this.byName = Map.copyOf(byName);
    }

    @Override
    public Set<String> names() {
        return byName.keySet();
    }

    @Override
    public @Nullable ProviderContract contract(String name) {
        ProviderGateway gateway = find(name);
        return gateway == null ? null : gateway.contract();
    }

    @Override
    public @Nullable String account(String name) {
        ProviderGateway gateway = find(name);
        return gateway == null ? null : gateway.account();
    }

    @Override
    public boolean acceptsDisputeId(String name, String disputeId) {
        ProviderGateway gateway = find(name);
        return gateway == null || gateway.acceptsDisputeId(disputeId);
    }

    public @Nullable ProviderGateway find(String name) {
        return byName.get(name);
    }

    public boolean anySupportsSellers() {
        return byName.values().stream().anyMatch(ProviderGateway::supportsSellers);
    }

    /** The rate limit in requests per second. An operator's value overrides the configured one. Null if neither is set. */
    public @Nullable Double requestsPerSecond(ProviderControl control) {
        ProviderGateway gateway = find(control.provider());
        if (control.requestsPerSecond() != null || gateway == null) {
            return control.requestsPerSecond();
        }
        return gateway.contract().httpLimits().requestsPerSecond();
    }

    /**
     * The reduced rate in requests per second, rounded down to two digits, while HTTP 429 responses keep it below the limit; otherwise
     * null.
     */
    public @Nullable Double loweredRequestsPerSecond(ProviderControl control) {
        Double limit = requestsPerSecond(control);
        return limit == null || control.slowdown().rate(limit) >= limit
                ? null
                : BigDecimal.valueOf(control.slowdown().rate(limit))
                        .round(new MathContext(2, RoundingMode.DOWN))
                        .doubleValue();
    }

    /** Returns the provider with this name. Throws {@link IllegalStateException} if it is not configured. */
    public ProviderGateway get(String name) {
        ProviderGateway gateway = byName.get(name);
        if (gateway == null) {
            throw new IllegalStateException("provider '" + name + "' is not configured here: set refunds.providers."
                    + name + ".type and .base-url");
        }
        return gateway;
    }
}

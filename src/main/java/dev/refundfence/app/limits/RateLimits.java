package dev.refundfence.app.limits;

import dev.refundfence.sql.CommitUnknownException;
import dev.refundfence.sql.DatabaseFailedException;
import dev.refundfence.store.operations.ProviderControls;
import dev.refundfence.store.operations.ProviderControls.ProviderControl;
import io.grpc.StatusRuntimeException;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The rate limit of each provider: the operator's value, else the configured one, else the contract's. The operator's
 * value is stored in the database, and Temporal enforces it at the provider's gate. Thread-safe.
 */
public final class RateLimits {

    private static final Logger LOG = LoggerFactory.getLogger(RateLimits.class);

    /** Sets the rate limit of a provider's gate. */
    public interface Gate {
        /**
         * Returns false if the server does not support rate limits. Throws the gRPC error if Temporal is unavailable.
         */
        boolean apply(String provider, double callsPerSecond, String why);
    }

    private final Map<String, Double> configured;
    private final ProviderControls controls;
    private final Gate gate;

    /** {@code configured}: calls per second, by provider. */
    public RateLimits(Map<String, Double> configured, ProviderControls controls, Gate gate) {
        this.configured = Map.copyOf(configured);
        this.controls = controls;
        this.gate = gate;
    }

    public Map<String, Double> configured() {
        return configured;
    }

    /** The current rate limit of each configured provider, in calls per second. */
    public Map<String, Double> current() {
        Map<String, Double> current = new TreeMap<>();
        configured.forEach((provider, rate) -> {
            Double set = controls.of(provider).callsPerSecond();
            current.put(provider, set == null ? rate : set);
        });
        return current;
    }

    /** Returns calls per second; null if the provider is not configured and no operator set a value. */
    public @Nullable Double of(ProviderControl provider) {
        return provider.callsPerSecond() == null ? configured.get(provider.provider()) : provider.callsPerSecond();
    }

    /** Applies the operators' values to all gates. Called periodically, because Temporal can lose its data. */
    public void applyAll() {
        try {
            configured.keySet().stream().map(controls::of).forEach(this::apply);
        } catch (DatabaseFailedException | CommitUnknownException e) {
            LOG.warn("the providers' rate limits could not be read, will retry: {}", e.getMessage());
        }
    }

    /** Applies one provider's value. If Temporal is unavailable, the next {@link #applyAll()} retries. */
    public void apply(ProviderControl provider) {
        Double rate = provider.callsPerSecond();
        if (rate == null) {
            return;
        }
        try {
            if (!gate.apply(provider.provider(), rate, "set by an operator")) {
                LOG.warn(
                        "this Temporal server has no rate limits: {}'s limit of {} calls a second applies from the next"
                                + " start of each instance",
                        provider.provider(),
                        rate);
            }
        } catch (StatusRuntimeException e) {
            LOG.warn(
                    "{}'s rate limit could not be applied, will retry: {}",
                    provider.provider(),
                    e.getStatus().getCode());
        }
    }
}

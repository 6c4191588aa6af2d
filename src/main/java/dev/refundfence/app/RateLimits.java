package dev.refundfence.app;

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
 * How many calls a second each provider gets: what an operator set, else what is configured, else what its contract says. What an operator set is
 * kept in the database, and Temporal's server holds it at the provider's gate. Thread-safe.
 */
public final class RateLimits {

    private static final Logger LOG = LoggerFactory.getLogger(RateLimits.class);

    /** Sets the rate of a provider's gate; answers whether the server can hold one. */
    public interface Gate {
        /** Throws what gRPC says while Temporal does not answer. */
        boolean hold(String provider, double callsPerSecond, String why);
    }

    private final Map<String, Double> configured;
    private final ProviderControls switches;
    private final Gate gate;

    /** {@code configured}: in calls a second, by provider. */
    public RateLimits(Map<String, Double> configured, ProviderControls switches, Gate gate) {
        this.configured = Map.copyOf(configured);
        this.switches = switches;
        this.gate = gate;
    }

    Map<String, Double> configured() {
        return configured;
    }

    /** The budget of each configured provider, in calls a second. */
    Map<String, Double> now() {
        Map<String, Double> now = new TreeMap<>();
        configured.forEach((provider, rate) -> {
            Double set = switches.of(provider).callsPerSecond();
            now.put(provider, set == null ? rate : set);
        });
        return now;
    }

    /** In calls a second; null where the provider is not configured and nobody ever set one. */
    public @Nullable Double of(ProviderControl provider) {
        return provider.callsPerSecond() == null ? configured.get(provider.provider()) : provider.callsPerSecond();
    }

    /** Has each gate hold what was set for it. To be repeated: a Temporal server that lost its data forgot it. */
    public void hold() {
        try {
            configured.keySet().stream().map(switches::of).forEach(this::hold);
        } catch (DatabaseFailedException | CommitUnknownException e) {
            LOG.warn("the providers' budgets could not be read, the next round will: {}", e.getMessage());
        }
    }

    /** As {@link #hold()}, for one of them. While Temporal is away it stays as it is until the next round. */
    public void hold(ProviderControl provider) {
        Double rate = provider.callsPerSecond();
        if (rate == null) {
            return;
        }
        try {
            if (!gate.hold(provider.provider(), rate, "set by an operator")) {
                LOG.warn(
                        "this Temporal server holds no rates: {}'s budget of {} calls a second holds from the next"
                                + " start of each instance",
                        provider.provider(),
                        rate);
            }
        } catch (StatusRuntimeException e) {
            LOG.warn(
                    "{}'s budget is not held yet, the next round will: {}",
                    provider.provider(),
                    e.getStatus().getCode());
        }
    }
}

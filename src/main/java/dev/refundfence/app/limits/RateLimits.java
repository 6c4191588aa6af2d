package dev.refundfence.app.limits;

import dev.refundfence.rules.SendRules;
import dev.refundfence.sql.CommitUnknownException;
import dev.refundfence.sql.DatabaseFailedException;
import dev.refundfence.store.operations.ProviderControls;
import dev.refundfence.store.operations.ProviderControls.ProviderControl;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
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
         * Zero leaves the gate at its configured rate. Returns false if the server does not support rate limits. Throws the gRPC error if Temporal is unavailable.
         */
        boolean apply(String provider, double callsPerSecond, String why);
    }

    // The read's two requests, and the send.
    private static final int CALLS_OF_AN_OLD_SEND = 3;
    // Early by the time between two runs of applyAll.
    private static final Duration OLD = SendRules.LONG_WAIT.minusSeconds(15);

    private final Map<String, Double> configured;
    private final ProviderControls controls;
    private final Gate gate;
    private final Set<String> readWhenOld;
    private final Set<String> backlogged = ConcurrentHashMap.newKeySet();

    /**
     * {@code configured}: calls per second, by provider.
     *
     * @param readWhenOld the providers at which a payment is not read before every send, but before that of a refund that has waited long
     */
    public RateLimits(Map<String, Double> configured, Set<String> readWhenOld, ProviderControls controls, Gate gate) {
        this.readWhenOld = Set.copyOf(readWhenOld);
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

    /** How many times as much as usual each claim for this provider takes of its limit, since the last {@link #applyAll}. */
    public int factor(String provider) {
        return backlogged.contains(provider) ? CALLS_OF_AN_OLD_SEND : 1;
    }

    /** Sets the rates of all gates. Called periodically, because backlogs age, and Temporal can lose its data. */
    public void applyAll() {
        try {
            configured.forEach((provider, rate) -> {
                if (readWhenOld.contains(provider) && controls.hasBacklogOlderThan(provider, OLD)) {
                    backlogged.add(provider);
                } else {
                    backlogged.remove(provider);
                }
                ProviderControl control = controls.of(provider);
                if (control.callsPerSecond() == null) {
                    var unused = tryToApply(provider, backlogged.contains(provider) ? rate : 0, "an old backlog");
                }
                apply(control);
            });
        } catch (DatabaseFailedException | CommitUnknownException e) {
            LOG.warn("the providers' rate limits could not be read, will retry: {}", e.getMessage());
        }
    }

    /** Applies one provider's value. If Temporal is unavailable, the next {@link #applyAll()} retries. */
    public void apply(ProviderControl provider) {
        Double rate = provider.callsPerSecond();
        if (rate != null && !tryToApply(provider.provider(), rate, "set by an operator")) {
            LOG.warn(
                    "this Temporal server has no rate limits: {}'s limit of {} calls a second applies from the next"
                            + " start of each instance",
                    provider.provider(),
                    rate);
        }
    }

    /** False only if the server has no rate limits. */
    private boolean tryToApply(String provider, double rate, String why) {
        try {
            return gate.apply(provider, rate / factor(provider), why);
        } catch (StatusRuntimeException e) {
            LOG.warn(
                    "{}'s rate limit could not be applied, will retry: {}",
                    provider,
                    e.getStatus().getCode());
            return true;
        }
    }
}

package dev.refundfence.engine.dispatch;

import dev.refundfence.refund.Permits;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The permits that this instance holds or owes at each provider. A permit is one HTTP request's share of the provider's rate limit.
 * {@link Admissions} regularly moves each balance into the limit that all instances share. Thread-safe; no method waits.
 *
 * <p>For example, two permits are reserved for a send, and it makes five requests. The third, fourth and fifth are charged as they are
 * made, so the next calls start that much later. If the send makes only one request, the other permit is returned.
 */
public final class PermitBalances {

    private final Map<String, Double> balances = new ConcurrentHashMap<>();
    private final Map<String, Integer> rejections = new ConcurrentHashMap<>();

    @SuppressWarnings("ThreadLocalUsage") // Per instance, because a test runs several applications in one process.
    private final ThreadLocal<@Nullable Permits> reservedForThisThread = new ThreadLocal<>();

    /** Uses up one permit for an HTTP request that this thread is about to make: a prepaid one, or else one from the balance. */
    public void charge(String provider) {
        Permits left = reservedForThisThread.get();
        if (left != null && left.count() > 0 && left.provider().equals(provider)) {
            reservedForThisThread.set(new Permits(provider, left.count() - 1));
        } else {
            add(provider, -1);
        }
    }

    /** Runs {@code call}, whose requests on this thread use up {@code permits} first. Unused ones go back to this instance's balance. */
    public <T> T runWithPermits(Permits permits, Supplier<T> call) {
        reservedForThisThread.set(permits);
        try {
            return call.get();
        } finally {
            Permits left = reservedForThisThread.get();
            reservedForThisThread.remove();
            returnPermits(left == null ? permits : left);
        }
    }

    public void returnPermits(Permits permits) {
        add(permits.provider(), permits.count());
    }

    /** Notes that the provider has rejected a request for its rate limit. {@link Admissions} then lowers the rate of all instances. */
    public void countRejection(String provider) {
        rejections.merge(provider, 1, Integer::sum);
    }

    /** How many rejections were counted since the last call. */
    int takeRejections(String provider) {
        return Objects.requireNonNullElse(rejections.remove(provider), 0);
    }

    /** Takes the permits if the balance is at least {@code needed}. The balance may become negative. */
    boolean tryToTake(Permits permits, double needed) {
        AtomicBoolean taken = new AtomicBoolean();
        balances.computeIfPresent(permits.provider(), (provider, held) -> {
            taken.set(held >= needed);
            return taken.get() ? held - permits.count() : held;
        });
        return taken.get();
    }

    /** Negative if this instance has made more requests than it had permits. */
    double balanceOf(String provider) {
        return balances.getOrDefault(provider, 0.0);
    }

    void add(String provider, double permits) {
        balances.merge(provider, permits, Double::sum);
    }
}

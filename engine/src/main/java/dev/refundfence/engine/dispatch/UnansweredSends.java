package dev.refundfence.engine.dispatch;

import dev.refundfence.provider.ProviderOutcome;
import java.util.HashMap;
import java.util.Map;

/**
 * Notices when this instance's sends to a provider get no answer any more, so that the {@link CircuitBreaker} must open: after
 * {@link #PAYMENTS_IN_A_ROW} different payments, with no answered send between them.
 *
 * <p>Sends count in the order in which they began. For example, five of 200 sends time out, and these are the last five to end. Later
 * sends were answered, so they are no outage. Thread-safe; no method waits.
 */
public final class UnansweredSends {

    /** If one send in ten loses its response by chance, a run of this length comes once in 100,000 sends. */
    public static final int PAYMENTS_IN_A_ROW = 5;

    private final Map<String, Run> runs = new HashMap<>();
    private long begun;

    /** The unanswered sends that began after the send with the number {@code after}. */
    private static final class Run {
        final Map<String, Long> latestSendByPayment = new HashMap<>();
        long after;

        void restartAfter(long send) {
            after = Math.max(after, send);
            latestSendByPayment.values().removeIf(unanswered -> unanswered <= after);
        }
    }

    /** Numbers a send that is about to begin. */
    public synchronized long begin() {
        return ++begun;
    }

    /**
     * Notes how a send has ended, and returns whether it completes a run. A send that the provider has certainly not processed puts no
     * money in doubt and proves nothing, so it neither counts nor ends a run.
     *
     * @param send the number from {@link #begin}
     */
    public synchronized boolean completesRun(String provider, String paymentId, long send, ProviderOutcome outcome) {
        Run run = runs.computeIfAbsent(provider, any -> new Run());
        if (outcome instanceof ProviderOutcome.NotSent || send <= run.after) {
            return false;
        }
        if (!(outcome instanceof ProviderOutcome.Unknown)) {
            run.restartAfter(send);
            return false;
        }
        run.latestSendByPayment.merge(paymentId, send, Math::max);
        if (run.latestSendByPayment.size() < PAYMENTS_IN_A_ROW) {
            return false;
        }
        // The sends that are still in flight belong to this outage, and must not open the breaker again after it.
        run.restartAfter(begun);
        return true;
    }

    /** Forgets all sends so far. For tests that share one application. */
    public synchronized void forget() {
        runs.values().forEach(run -> run.restartAfter(begun));
    }
}

package dev.refundfence.engine.dispatch;

import dev.refundfence.provider.ProviderOutcome;
import java.util.HashMap;
import java.util.Map;

/**
 * Detects that a provider has stopped responding to this instance's sends, so that the {@link CircuitBreaker} must open. That is the case
 * after unanswered sends for {@link #PAYMENTS_IN_A_ROW} different payments, with no response in between.
 *
 * <p>Sends are counted in the order in which they started. For example, five of 200 sends time out, and are therefore the last five to
 * finish. Sends that started later got responses, so this is not an outage. Thread-safe; no method blocks.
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
     * Records how a send ended, and returns whether it completes a run of unanswered sends. A send that the provider certainly did not
     * process is ignored: it neither extends nor ends a run.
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

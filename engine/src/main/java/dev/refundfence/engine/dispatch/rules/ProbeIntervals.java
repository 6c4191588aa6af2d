package dev.refundfence.engine.dispatch.rules;

import dev.refundfence.engine.books.rules.Backoff;
import dev.refundfence.provider.ProviderContract;
import java.time.Duration;

/**
 * How long an open circuit breaker waits before its next probe, which is the send of a real refund.
 *
 * <p>At Stripe a failed probe costs nothing, because its refund is resent under the same key: the waits double from two seconds to a
 * minute. At Mollie nothing may be resent, so a failed probe costs a review: the waits are 30 seconds, one minute and two minutes, and then
 * half an hour. Ten minutes of outage cost three probes there.
 */
public final class ProbeIntervals {

    private static final Duration LONGEST_WITH_RESENDS = Duration.ofMinutes(1);

    private static final Duration FIRST_WITHOUT_RESENDS = Duration.ofSeconds(30);
    private static final int EARLY_PROBES_WITHOUT_RESENDS = 3;
    private static final Duration LONGEST_WITHOUT_RESENDS = Duration.ofMinutes(30);

    private ProbeIntervals() {}

    /** The wait after that many failed probes; zero of them for the wait after the breaker has opened. */
    public static Duration after(int failedProbes, ProviderContract contract) {
        if (contract.resendWindow().isPositive()) {
            return Backoff.shorter(Backoff.delayAfterTries(failedProbes + 2), LONGEST_WITH_RESENDS);
        }
        return failedProbes < EARLY_PROBES_WITHOUT_RESENDS
                ? FIRST_WITHOUT_RESENDS.multipliedBy(1L << failedProbes)
                : LONGEST_WITHOUT_RESENDS;
    }
}

package dev.refundfence.rules;

import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ProviderContract.LookupPromise;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * Decides whether enough look-ups have found nothing to say that the provider has no such refund. Only look-ups count
 * that began after the latest send must have become visible, so each send restarts the count.
 */
final class AbsenceCheck {

    private final LookupPromise promise;
    private final Instant visibleFrom;
    private final List<Instant> notFoundAt;

    AbsenceCheck(RefundFacts facts, ProviderContract contract) {
        this.promise = contract.lookup();
        this.visibleFrom = facts.visibleFrom(contract);
        this.notFoundAt = facts.notFoundAfter(visibleFrom);
    }

    /** Whether as many look-ups have found nothing, over as long a span, as the provider's contract requires. */
    boolean isConfirmed() {
        return promise.findsWithoutId()
                && notFoundAt.size() >= promise.notFoundTimes()
                && spread().compareTo(promise.notFoundSpan()) >= 0;
    }

    /** The wait until the next look-up: not before the send can be visible, and with the remaining look-ups spread over the span. */
    Duration untilNext(Instant now) {
        Duration invisible = Duration.between(now, visibleFrom);
        return Backoff.longer(Backoff.FIRST, Backoff.longer(invisible, spacing()));
    }

    private Duration spacing() {
        if (notFoundAt.isEmpty()) {
            // No not-found has counted yet, so the next look-up is the start of the span and needs no spacing.
            return Duration.ZERO;
        }
        int missing = Math.max(1, promise.notFoundTimes() - notFoundAt.size());
        return promise.notFoundSpan().minus(spread()).dividedBy(missing);
    }

    private Duration spread() {
        return notFoundAt.isEmpty() ? Duration.ZERO : Duration.between(notFoundAt.getFirst(), notFoundAt.getLast());
    }
}

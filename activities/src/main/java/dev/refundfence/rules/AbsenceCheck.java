package dev.refundfence.rules;

import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ProviderContract.LookupPromise;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * Decides whether enough look-ups have found nothing to say that the provider has no such refund. A look-up is counted only if it began
 * when our latest refund request must already have been visible, so each resend restarts the count.
 */
final class AbsenceCheck {

    private final LookupPromise promise;
    private final Instant visibleFrom;
    private final List<Instant> notFoundAt;

    AbsenceCheck(RefundFacts facts, ProviderContract contract) {
        this.promise = contract.lookup();
        this.visibleFrom = facts.sendsVisibleFrom(contract);
        this.notFoundAt = facts.notFoundLookUpStartsAfter(visibleFrom);
    }

    /** Whether as many look-ups have found nothing, over as long a span, as this provider needs before its "not found" is trusted. */
    boolean isConfirmed() {
        return promise.findsWithoutId()
                && notFoundAt.size() >= promise.notFoundTimes()
                && timeSpannedByNotFounds().compareTo(promise.notFoundSpan()) >= 0;
    }

    /** The wait until the next look-up: until our request must be visible, and so that the missing look-ups fill the required time span. */
    Duration untilNextLookUp(Instant now) {
        Duration untilVisible = Duration.between(now, visibleFrom);
        return Backoff.longer(Backoff.MIN_WAIT, Backoff.longer(untilVisible, gapBetweenLookUps()));
    }

    private Duration gapBetweenLookUps() {
        if (notFoundAt.isEmpty()) {
            // No look-up is counted yet. The next one starts the required time span, so it need not wait.
            return Duration.ZERO;
        }
        int missing = Math.max(1, promise.notFoundTimes() - notFoundAt.size());
        return promise.notFoundSpan().minus(timeSpannedByNotFounds()).dividedBy(missing);
    }

    private Duration timeSpannedByNotFounds() {
        return notFoundAt.isEmpty() ? Duration.ZERO : Duration.between(notFoundAt.getFirst(), notFoundAt.getLast());
    }
}

package dev.refundfence.engine.fence.rules;

import dev.refundfence.engine.books.rules.Backoff;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ProviderContract.LookupPromise;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * Decides whether enough look-ups have found nothing to say that the provider has no such refund. A look-up is counted only if it began
 * late enough for the provider to show our latest request to pay the refund, so each resend restarts the count.
 */
final class AbsenceCheck {

    private final LookupPromise lookUpGuarantees;
    private final Instant visibleFrom;
    private final List<Instant> notFoundAt;

    AbsenceCheck(RefundFacts facts, ProviderContract contract) {
        this(facts, contract, Instant.EPOCH);
    }

    private AbsenceCheck(RefundFacts facts, ProviderContract contract, Instant countedFrom) {
        this.lookUpGuarantees = contract.lookup();
        this.visibleFrom = facts.sendsVisibleFrom(contract);
        this.notFoundAt = facts.notFoundLookUpStartsAfter(visibleFrom).stream()
                .filter(begun -> !begun.isBefore(countedFrom))
                .toList();
    }

    /** Whether a refund that the provider had accepted is gone. Only the look-ups since the provider last showed it count. */
    static boolean hasVanished(RefundFacts facts, ProviderContract contract) {
        List<RefundFacts.Call> sinceShown = facts.latestInconclusiveLookUps();
        return !sinceShown.isEmpty()
                && new AbsenceCheck(facts, contract, sinceShown.getFirst().begunAt()).hasEnoughNotFounds();
    }

    /** Whether as many look-ups have found nothing, over as long a span, as this provider needs before its "not found" is trusted. */
    boolean isConfirmed() {
        return lookUpGuarantees.findsWithoutId() && hasEnoughNotFounds();
    }

    private boolean hasEnoughNotFounds() {
        return notFoundAt.size() >= lookUpGuarantees.notFoundTimes()
                && timeSpannedByNotFounds().compareTo(lookUpGuarantees.notFoundSpan()) >= 0;
    }

    /** The wait until the provider must show our request, or longer, to spread the remaining look-ups over the required time span. */
    Duration untilNextLookUp(Instant now) {
        Duration untilVisible = Duration.between(now, visibleFrom);
        return Backoff.longer(Backoff.MIN_WAIT, Backoff.longer(untilVisible, gapBetweenLookUps()));
    }

    private Duration gapBetweenLookUps() {
        if (notFoundAt.isEmpty()) {
            // No look-up is counted yet. The next one starts the required time span, so it need not wait.
            return Duration.ZERO;
        }
        int lookUpsStillNeeded = Math.max(1, lookUpGuarantees.notFoundTimes() - notFoundAt.size());
        return lookUpGuarantees.notFoundSpan().minus(timeSpannedByNotFounds()).dividedBy(lookUpsStillNeeded);
    }

    private Duration timeSpannedByNotFounds() {
        return notFoundAt.isEmpty() ? Duration.ZERO : Duration.between(notFoundAt.getFirst(), notFoundAt.getLast());
    }
}

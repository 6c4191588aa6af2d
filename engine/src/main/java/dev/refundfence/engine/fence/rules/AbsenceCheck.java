package dev.refundfence.engine.fence.rules;

import dev.refundfence.engine.books.rules.Backoff;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ProviderContract.LookupPromise;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * Decides whether enough lookups have found nothing to say that the provider has no such refund. A lookup is counted only if it began
 * late enough for the provider to show our latest request to pay the refund, so each resend restarts the count.
 */
final class AbsenceCheck {

    private final LookupPromise lookupGuarantees;
    private final Instant visibleFrom;
    private final List<Instant> notFoundAt;

    AbsenceCheck(RefundFacts facts, ProviderContract contract) {
        this(facts, contract, Instant.EPOCH);
    }

    private AbsenceCheck(RefundFacts facts, ProviderContract contract, Instant countedFrom) {
        this.lookupGuarantees = contract.lookup();
        this.visibleFrom = facts.sendsVisibleFrom(contract);
        this.notFoundAt = facts.notFoundLookupStartsAfter(visibleFrom).stream()
                .filter(begun -> !begun.isBefore(countedFrom))
                .toList();
    }

    /** Whether a refund that the provider had accepted is gone. Only the lookups since the provider last showed it count. */
    static boolean hasVanished(RefundFacts facts, ProviderContract contract) {
        List<RefundFacts.Call> sinceShown = facts.latestInconclusiveLookups();
        return !sinceShown.isEmpty()
                && new AbsenceCheck(facts, contract, sinceShown.getFirst().begunAt()).hasEnoughNotFounds();
    }

    /** Whether as many lookups have found nothing, over as long a span, as this provider needs before its "not found" is trusted. */
    boolean isConfirmed() {
        return lookupGuarantees.findsWithoutId() && hasEnoughNotFounds();
    }

    private boolean hasEnoughNotFounds() {
        return notFoundAt.size() >= lookupGuarantees.notFoundTimes()
                && timeSpannedByNotFounds().compareTo(lookupGuarantees.notFoundSpan()) >= 0;
    }

    /** The wait until the provider must show our request, or longer, to spread the remaining lookups over the required time span. */
    Duration untilNextLookup(Instant now) {
        Duration untilVisible = Duration.between(now, visibleFrom);
        return Backoff.longer(Backoff.MIN_WAIT, Backoff.longer(untilVisible, gapBetweenLookups()));
    }

    private Duration gapBetweenLookups() {
        if (notFoundAt.isEmpty()) {
            // No lookup is counted yet. The next one starts the required time span, so it need not wait.
            return Duration.ZERO;
        }
        int lookupsStillNeeded = Math.max(1, lookupGuarantees.notFoundTimes() - notFoundAt.size());
        return lookupGuarantees.notFoundSpan().minus(timeSpannedByNotFounds()).dividedBy(lookupsStillNeeded);
    }

    private Duration timeSpannedByNotFounds() {
        return notFoundAt.isEmpty() ? Duration.ZERO : Duration.between(notFoundAt.getFirst(), notFoundAt.getLast());
    }
}

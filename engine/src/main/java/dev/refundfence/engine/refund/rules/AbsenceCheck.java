package dev.refundfence.engine.refund.rules;

import dev.refundfence.engine.books.rules.Backoff;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ProviderContract.LookupPromise;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * Decides whether enough lookups have found nothing to conclude that the provider has no such refund.
 *
 * <p>A provider may need some time before it shows a new refund, so only lookups that started after that delay are counted. Each resend
 * therefore restarts the count.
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
                .filter(startedAt -> !startedAt.isBefore(countedFrom))
                .toList();
    }

    /** Whether a refund that the provider accepted has since disappeared. Only lookups after the provider last showed the refund count. */
    static boolean hasVanished(RefundFacts facts, ProviderContract contract) {
        List<RefundFacts.Call> sinceShown = facts.latestInconclusiveLookups();
        return !sinceShown.isEmpty()
                && new AbsenceCheck(facts, contract, sinceShown.getFirst().begunAt()).hasEnoughNotFounds();
    }

    /** Whether "not found" can be trusted. The provider's contract says how many lookups must find nothing, and over how long a period. */
    boolean isConfirmed() {
        return lookupGuarantees.findsWithoutId() && hasEnoughNotFounds();
    }

    private boolean hasEnoughNotFounds() {
        return notFoundAt.size() >= lookupGuarantees.notFoundTimes()
                && timeSpannedByNotFounds().compareTo(lookupGuarantees.notFoundSpan()) >= 0;
    }

    /**
     * How long to wait before the next lookup. The wait lasts at least until the provider must show our latest send. It can be longer, to
     * spread the remaining lookups over the period that the contract requires.
     */
    Duration untilNextLookup(Instant now) {
        Duration untilVisible = Duration.between(now, visibleFrom);
        return Backoff.longer(Backoff.MIN_WAIT, Backoff.longer(untilVisible, gapBetweenLookups()));
    }

    private Duration gapBetweenLookups() {
        if (notFoundAt.isEmpty()) {
            // No lookup has been counted yet. The next one starts the required period, so it need not wait.
            return Duration.ZERO;
        }
        int lookupsStillNeeded = Math.max(1, lookupGuarantees.notFoundTimes() - notFoundAt.size());
        return lookupGuarantees.notFoundSpan().minus(timeSpannedByNotFounds()).dividedBy(lookupsStillNeeded);
    }

    private Duration timeSpannedByNotFounds() {
        return notFoundAt.isEmpty() ? Duration.ZERO : Duration.between(notFoundAt.getFirst(), notFoundAt.getLast());
    }
}

package dev.refundfence.rules;

import dev.refundfence.provider.ProviderContract;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * What the database may have lost about one refund (docs/explanation/failover.md). It counts as an unanswered send that began at {@code until}. All
 * times are database time.
 *
 * @param from no lost send began earlier; null if that is unknown
 * @param until no lost send began later
 * @param mayBeUnwanted whether only operators can allow a send: the refund is so old that a cancel or a decision may be lost too, or
 *     its payment's id was corrected, so that a look-up can miss a lost send
 */
public record Doubt(@Nullable Instant from, Instant until, boolean mayBeUnwanted) {

    /** From when a look-up shows every lost send. */
    public Instant visibleFrom(ProviderContract contract) {
        return until.plus(contract.sendShowsWithin());
    }

    /** Whether only a send can be lost, and the provider would still recognise its key. */
    boolean isCoveredByKey(ProviderContract contract, Instant now) {
        return !mayBeUnwanted && from != null && now.isBefore(from.plus(contract.resendWindow()));
    }
}

package dev.refundfence.rules;

import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.StopReason;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * What the database may have lost about one refund (docs/explanation/failover.md). It counts as an unanswered send that began at {@code until}. All
 * times are database time.
 *
 * @param from no lost send began earlier; null if that is unknown
 * @param until no lost send began later
 * @param mayBeUnwanted whether the refund is so old that a cancel or an operator's decision may be lost too
 */
public record Doubt(@Nullable Instant from, Instant until, boolean mayBeUnwanted) {

    /** From when a look-up shows every lost send. */
    public Instant visibleFrom(ProviderContract contract) {
        return until.plus(contract.timeLimits().maxInFlight())
                .plus(contract.lookup().visibilityDelay());
    }

    /** Why the refund may not be sent now; null if there is no look-up, and its key prevents a second refund. */
    public @Nullable StopReason stopsSend(ProviderContract contract, Instant now) {
        if (contract.lookup().findsWithoutId()) {
            return StopReason.SEND_MAY_BE_LOST;
        }
        if (mayBeUnwanted || from == null || !now.isBefore(from.plus(contract.resendWindow()))) {
            return StopReason.LOST_COMMITS;
        }
        // Otherwise our send could be declined, and the lost one be carried out after it.
        return now.isBefore(visibleFrom(contract)) ? StopReason.LOST_SEND_IN_FLIGHT : null;
    }
}

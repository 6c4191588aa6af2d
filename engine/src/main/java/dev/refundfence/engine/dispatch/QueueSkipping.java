package dev.refundfence.engine.dispatch;

import dev.refundfence.engine.types.Lane;
import dev.refundfence.refund.Permits;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** Lets refunds skip one provider's queue between two rounds, as far as the last round has allowed. Runs no SQL. Thread-safe. */
final class QueueSkipping {

    private final ProviderState provider;
    // How many more refunds may skip the queue until the next round; zero or less if none may, as while other work
    // waits.
    private final AtomicInteger slots = new AtomicInteger();
    // Whether one single refund may skip the queue until the next round, although bulk refunds wait there.
    private final AtomicBoolean singleMayPassBulk = new AtomicBoolean();
    // An instance that holds this many permits has a full reserve, and does not top it up.
    volatile double fullReserve;

    QueueSkipping(ProviderState provider) {
        this.provider = provider;
    }

    void allowUntilNextRound(int refunds, boolean oneSingleMayPassBulk) {
        slots.set(refunds);
        singleMayPassBulk.set(oneSingleMayPassBulk);
    }

    /** Null if the refund must queue. */
    @Nullable
    Permits tryToTakePermits(Lane lane, boolean paymentHasRefunds, PermitBalances balances) {
        var permits = new Permits(provider.name, provider.expectedRequests(lane, paymentHasRefunds));
        if (lane == Lane.SINGLE && singleMayPassBulk.getAndSet(false)) {
            // This saves the refund a signal and a workflow task. The next round takes the permits from the shared
            // limit.
            balances.add(permits.provider(), -permits.count());
            return permits;
        }
        // A full reserve is enough for any one call. At 2 requests a second, it is less than one permit.
        double needed = Math.min(permits.count(), fullReserve);
        return slots.getAndDecrement() > 0 && balances.tryToTake(permits, needed) ? permits : null;
    }
}

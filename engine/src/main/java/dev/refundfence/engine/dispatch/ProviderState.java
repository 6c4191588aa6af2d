package dev.refundfence.engine.dispatch;

import dev.refundfence.engine.refund.rules.SendRules;
import dev.refundfence.engine.types.Lane;
import dev.refundfence.engine.types.ProviderDirectory;
import dev.refundfence.provider.ProviderContract;
import java.time.Instant;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * What this instance remembers about a provider between two rounds. Only the dispatcher's thread uses the fields that are not
 * thread-safe.
 */
final class ProviderState {

    final String name;
    final String account;
    final ProviderContract contract;
    final WorkQueue.RoundRobin roundRobin = new WorkQueue.RoundRobin();
    final DueWork dueWork = new DueWork(this);
    final QueueSkipping skipping = new QueueSkipping(this);
    final StartWindow startWindow = new StartWindow();
    final Set<String> subjectsInFlight = ConcurrentHashMap.newKeySet();
    volatile long lookupsPausedUntilNanos = System.nanoTime();

    ProviderState(String name, ProviderDirectory directory) {
        this.name = name;
        this.account = Objects.requireNonNull(directory.account(name));
        this.contract = Objects.requireNonNull(directory.contract(name));
    }

    /** How many HTTP requests the call of a refund in this lane is likely to make. */
    int expectedRequests(Lane lane, boolean paymentHasRefunds) {
        if (lane.isSendLane()) {
            return SendRules.expectedRequests(contract, paymentHasRefunds);
        }
        return lane == Lane.NO_CALL ? 0 : 1;
    }

    boolean isOfConfiguredAccount(WorkQueue queue) {
        return queue.account().equals(account);
    }

    /** The latest due time of the work that may be admitted from this queue now. */
    Instant latestAdmissibleDueAt(WorkQueue queue, Instant now) {
        return isOfConfiguredAccount(queue) ? now : now.minus(Admissions.MAX_WAIT_FOR_ACCOUNT);
    }
}

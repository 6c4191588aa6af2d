package dev.refundfence.store;

import dev.refundfence.refund.ProviderContract;
import java.time.Duration;

/** Everything that one process does with the store, over a connection of its own. */
final class ScriptSession {
    /** Longer than any script runs: a lease is over when a script says so. */
    static final Duration LEASE = Duration.ofMinutes(10);

    final Claims claims;
    final Calls calls;
    final Writes writes;
    final Events events;
    final Resolutions resolutions;
    final Cancels cancels;

    ScriptSession(Transactions transactions, ProviderContract contract) {
        Claims.Holder holder = new Claims.Holder("worker-1", LEASE);
        claims = new Claims(transactions, holder, StoreFixture::account);
        calls = new Calls(transactions, provider -> contract, StoreFixture::account, LEASE);
        writes = new Writes(transactions, holder.worker(), provider -> contract);
        events = new Events(transactions);
        resolutions = new Resolutions(transactions, provider -> contract);
        cancels = new Cancels(transactions);
    }
}

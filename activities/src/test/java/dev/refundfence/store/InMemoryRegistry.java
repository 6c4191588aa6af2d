package dev.refundfence.store;

import dev.refundfence.store.operations.Owner;

/** Temporal's record of the database, for tests without Temporal. {@code WorkflowRegistryTest} has the real one. Thread-safe. */
public final class InMemoryRegistry implements Owner.Registry {
    private Owner.Entry entry = new Owner.Entry(null, 0);
    private int writes;

    /** Whether reads and writes fail. */
    public volatile boolean isAway;

    /** Whether writes fail. */
    public volatile boolean isReadOnly;

    @Override
    public synchronized Owner.Entry read() {
        if (isAway) {
            throw new Owner.UnavailableException("away", null);
        }
        return entry;
    }

    @Override
    public synchronized boolean replace(Owner.Entry read, Owner owner) {
        if (isReadOnly) {
            throw new Owner.UnavailableException("takes no writes", null);
        }
        if (!read.equals(read())) {
            return false;
        }
        entry = new Owner.Entry(owner, ++writes);
        return true;
    }

    /** Loses the record. */
    public synchronized void empty() {
        entry = new Owner.Entry(null, 0);
    }
}

package dev.refundfence.engine;

import dev.refundfence.engine.failover.NamespaceBinding;
import java.util.HashMap;
import java.util.Map;

/** Temporal's record of the database, for tests without Temporal. {@code TemporalBindingStoreTest} has the real one. Thread-safe. */
public final class InMemoryBindingStore implements NamespaceBinding.BindingStore {
    private NamespaceBinding.VersionedBinding entry = new NamespaceBinding.VersionedBinding(null, 0);
    private final Map<String, NamespaceBinding> openersBySeal = new HashMap<>();
    private int writes;

    /** Whether reads and writes fail. */
    public volatile boolean isAway;

    public volatile Runnable duringRead = () -> {};

    /** Whether writes fail. */
    public volatile boolean isReadOnly;

    @Override
    public synchronized NamespaceBinding.VersionedBinding read() {
        duringRead.run();
        if (isAway) {
            throw new NamespaceBinding.UnavailableException("away", null);
        }
        return entry;
    }

    @Override
    public synchronized boolean replace(NamespaceBinding.VersionedBinding read, NamespaceBinding owner) {
        if (isReadOnly) {
            throw new NamespaceBinding.UnavailableException("takes no writes", null);
        }
        if (!read.equals(read())) {
            return false;
        }
        entry = new NamespaceBinding.VersionedBinding(owner, ++writes);
        return true;
    }

    @Override
    public synchronized NamespaceBinding useSeal(String token, NamespaceBinding opener) {
        if (isAway || isReadOnly) {
            throw new NamespaceBinding.UnavailableException("takes no writes", null);
        }
        return openersBySeal.computeIfAbsent(token, unused -> opener);
    }

    /** Loses the record. */
    public synchronized void empty() {
        entry = new NamespaceBinding.VersionedBinding(null, 0);
        openersBySeal.clear();
    }
}

package dev.refundfence.app;

import dev.refundfence.store.database.CommitUnknownException;
import dev.refundfence.store.database.DatabaseFailedException;
import dev.refundfence.store.operations.ServerIdentity;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Pauses all sends when the tables live on another database server than before. Each begin-call sees that by itself; this makes it a pause that
 * people see, and that costs a waiting refund nothing of its time.
 */
final class ServerWatch {

    private static final Logger LOG = LoggerFactory.getLogger(ServerWatch.class);

    private final ServerIdentity server;
    private final Set<String> providers;

    ServerWatch(ServerIdentity server, Set<String> providers) {
        this.server = server;
        this.providers = Set.copyOf(providers);
    }

    void look() {
        try {
            if (server.isNew()) {
                providers.forEach(this::pause);
            }
        } catch (DatabaseFailedException | CommitUnknownException e) {
            LOG.warn("the database's identity could not be read, the next round will: {}", e.getMessage());
        }
    }

    private void pause(String provider) {
        if (server.pauseIfNew(provider)) {
            LOG.error(
                    "database_changed: the database is on another server, so sends to {} are paused; see the runbook,"
                            + " then ./refunds resume {} --new-database",
                    provider,
                    provider);
        }
    }
}

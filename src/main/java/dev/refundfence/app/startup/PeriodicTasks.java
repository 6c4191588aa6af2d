package dev.refundfence.app.startup;

import dev.refundfence.activity.Providers;
import dev.refundfence.app.limits.RateLimits;
import dev.refundfence.sql.CommitUnknownException;
import dev.refundfence.sql.DatabaseFailedException;
import dev.refundfence.store.operations.ServerIdentity;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** Maintenance that every instance runs. It is idempotent, so instances need no coordination. */
@Component
class PeriodicTasks {

    private static final Logger LOG = LoggerFactory.getLogger(PeriodicTasks.class);
    private static final int SECONDS = 15;

    private final RateLimits rateLimits;
    private final ServerIdentity server;
    private final Set<String> providers;

    PeriodicTasks(RateLimits rateLimits, ServerIdentity server, Providers providers) {
        this.rateLimits = rateLimits;
        this.server = server;
        this.providers = Set.copyOf(providers.names());
    }

    // Fixed rate, because all fixed-delay tasks share one thread. After Temporal loses its data,
    // the rate limits must be restored while a long sweep is restarting the workflows.
    @Scheduled(fixedRate = SECONDS, initialDelay = 0, timeUnit = TimeUnit.SECONDS)
    void run() {
        pauseSendsIfServerChanged();
        rateLimits.applyAll();
    }

    /**
     * Begin-call detects a new database server on its own. A pause makes that visible to operators, and paused time does
     * not count against a refund's time limit.
     */
    private void pauseSendsIfServerChanged() {
        try {
            if (server.isNew()) {
                providers.forEach(this::pause);
            }
        } catch (DatabaseFailedException | CommitUnknownException e) {
            LOG.warn("the database's identity could not be read, will retry: {}", e.getMessage());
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

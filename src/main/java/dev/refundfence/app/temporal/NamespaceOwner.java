package dev.refundfence.app.temporal;

import dev.refundfence.app.settings.StartRefusedException;
import dev.refundfence.sql.CommitUnknownException;
import dev.refundfence.sql.DatabaseFailedException;
import dev.refundfence.store.operations.DatabaseWatch;
import dev.refundfence.store.operations.DatabaseWatch.Finding;
import dev.refundfence.store.operations.DatabaseWatch.State;
import dev.refundfence.store.operations.Owner;
import java.time.Duration;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Semaphore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.scheduling.annotation.Scheduled;

/**
 * Runs the {@link DatabaseWatch} at start-up and regularly, and ends a process whose database is not that of its namespace. Two databases
 * in one namespace would process each other's tasks. Thread-safe.
 */
final class NamespaceOwner implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(NamespaceOwner.class);

    /** The lease of an instance, in intervals between two checks. Three in a row may fail before its sends stop. */
    static final int CHECKS_PER_LEASE = 4;

    private final DatabaseWatch watch;
    private final String namespace;
    private final Set<String> providers;
    private final Semaphore checking = new Semaphore(1);

    NamespaceOwner(DatabaseWatch watch, String namespace, Set<String> providers) {
        this.watch = watch;
        this.namespace = namespace;
        this.providers = Set.copyOf(providers);
    }

    /**
     * Takes the namespace if it is free. A database that may have lost commits is watched for one lease, because only the heartbeats of the
     * original tell a copy from a failover.
     *
     * @throws StartRefusedException if another database owns the namespace, or its owner cannot be read
     */
    void requireOurs(Duration checkEvery) throws InterruptedException {
        for (int checks = 0; checkAtStart() == State.UNADOPTED && checks < CHECKS_PER_LEASE; checks++) {
            LOG.info("waiting to see whether instances run on another copy of this database");
            Thread.sleep(checkEvery);
        }
    }

    private State checkAtStart() {
        for (int tries = 1; ; tries++) {
            try {
                return ours(watch.check());
            } catch (DatabaseFailedException | CommitUnknownException e) {
                if (tries == CHECKS_PER_LEASE) {
                    throw StartRefusedException.serviceMissing("The database takes no heartbeat: " + e.getMessage(), e);
                }
            } catch (Owner.UnavailableException e) {
                // Another instance may have created the record first, or the server may be starting its own workers.
                if (tries == CHECKS_PER_LEASE) {
                    throw StartRefusedException.serviceMissing(
                            "Cannot read from Temporal which database uses namespace '" + namespace + "': "
                                    + e.getMessage()
                                    + "\nAllow this client to create, describe and update that schedule, and check that"
                                    + " Temporal's own worker service runs.",
                            e);
                }
            }
        }
    }

    // At a fixed rate, because all tasks with a fixed delay share one thread.
    @Scheduled(fixedRateString = "${refunds.db.check-every:5s}")
    void stopIfTaken() {
        if (!checking.tryAcquire()) {
            return;
        }
        try {
            if (!isStillOurs()) {
                // A graceful shutdown would keep polling the other database's tasks. A crash loses nothing.
                Runtime.getRuntime().halt(StartRefusedException.SERVICE_MISSING);
            }
        } finally {
            checking.release();
        }
    }

    /** False only if another database is known to own the namespace. */
    boolean isStillOurs() {
        try {
            if (ours(watch.check()) == State.UNADOPTED) {
                providers.forEach(this::pause);
            }
        } catch (Owner.UnavailableException | DatabaseFailedException | CommitUnknownException e) {
            LOG.warn(
                    "the database could not be checked against Temporal; sends stop if that lasts: {}", e.getMessage());
        } catch (StartRefusedException taken) {
            LOG.error("namespace_taken: this instance stops. {}", taken.getMessage());
            return false;
        }
        return true;
    }

    /** Spring calls this once the workers and the web server have stopped. */
    @Override
    public void close() {
        checking.acquireUninterruptibly();
        try {
            watch.leave();
        } catch (DatabaseFailedException | CommitUnknownException e) {
            LOG.warn("the database was not told that this instance has stopped: {}", e.getMessage());
        }
    }

    private void pause(String provider) {
        if (watch.pauseIfUnadopted(provider)) {
            LOG.error(
                    "database_changed: the database may have lost commits, so sends to {} are paused; see the runbook,"
                            + " then ./refunds resume {} --new-database",
                    provider,
                    provider);
        }
    }

    private State ours(Finding found) {
        String advice = switch (found.state()) {
            case INTACT, UNADOPTED -> null;
            case OTHER_TABLES ->
                "Give this one a namespace of its own and set TEMPORAL_NAMESPACE."
                        + "\nOnly if it replaces the other for good: stop the other's instances, then run"
                        + "\n  temporal schedule delete --namespace " + namespace + " --schedule-id "
                        + ScheduleRegistry.ID;
            case REPLACED ->
                "This is an old primary: an operator has adopted the other after a failover. Point REFUNDS_DB_URL at that one."
                        + "\nOnly if the other is gone for good: give this server a new identity (delete auto.cnf in its data"
                        + " folder; on MariaDB, change server_id), and adopt it.";
            case ORIGINAL_IN_USE ->
                "Id and schema are the same, but instances are still writing to the other."
                        + "\nAfter a failover, stop the old server or its instances first."
                        + "\nIf this is a copy for tests, give it a namespace of its own and set TEMPORAL_NAMESPACE.";
        };
        if (advice == null) {
            return found.state();
        }
        throw StartRefusedException.serviceMissing(
                "Temporal's namespace '" + namespace + "' belongs to another database."
                        + "\n  its database: "
                        + Objects.requireNonNull(found.owner()).database()
                        + "\n  this one:     " + found.ours().database() + "\n" + advice,
                null);
    }
}

package dev.refundfence.app.temporal;

import dev.refundfence.app.settings.StartRefusedException;
import dev.refundfence.engine.dispatch.StandstillCause;
import dev.refundfence.engine.failover.FailoverMonitor;
import dev.refundfence.engine.failover.FailoverMonitor.CheckResult;
import dev.refundfence.engine.failover.FailoverMonitor.State;
import dev.refundfence.engine.failover.NamespaceBinding;
import dev.refundfence.sql.CommitUnknownException;
import dev.refundfence.sql.DatabaseFailedException;
import io.grpc.Status;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.Semaphore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.scheduling.annotation.Scheduled;

/**
 * Checks at start-up and regularly ({@link FailoverMonitor}) that our Temporal namespace is not recorded as used by another database, and
 * ends the process if it is: the workers of two databases would take each other's workflow tasks. Thread-safe.
 */
final class NamespaceGuard implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(NamespaceGuard.class);

    /** A successful check lets this instance send refunds for this many check intervals, so three checks in a row may fail. */
    static final int CHECKS_PER_LEASE = 4;

    private static final Set<Status.Code> ACCESS_DENIED_CODES =
            Set.of(Status.Code.PERMISSION_DENIED, Status.Code.UNAUTHENTICATED);

    private static final Set<State> STATES_OF_A_COPY = Set.of(State.UNADOPTED, State.SEAL_USED);

    private final FailoverMonitor failoverMonitor;
    private final String namespace;
    private final Set<String> providers;
    private final Semaphore checkLock = new Semaphore(1);

    NamespaceGuard(FailoverMonitor failoverMonitor, String namespace, Set<String> providers) {
        this.failoverMonitor = failoverMonitor;
        this.namespace = namespace;
        this.providers = Set.copyOf(providers);
    }

    /**
     * Records this database as the namespace's owner if it has none, and waits for as long as Temporal is slow or unreachable. If the
     * database may have lost commits (after a restore or failover), checks up to {@link #CHECKS_PER_LEASE} more times, to see whether
     * instances still write to the original server. If they do, this database is only a copy, and the start is refused.
     *
     * @throws StartRefusedException if another database owns the namespace, Temporal denies access, or the database takes no writes
     */
    void bindNamespaceOrRefuseStart(Duration checkEvery) throws InterruptedException {
        for (int checks = 0;
                STATES_OF_A_COPY.contains(checkAtStart(checkEvery)) && checks < CHECKS_PER_LEASE;
                checks++) {
            LOG.info("waiting to see whether instances run on another copy of this database");
            Thread.sleep(checkEvery);
        }
    }

    private State checkAtStart(Duration checkEvery) throws InterruptedException {
        int databaseFailures = 0;
        while (true) {
            try {
                return checkDatabaseAndPauseSendsIfUnsafe();
            } catch (DatabaseFailedException | CommitUnknownException e) {
                if (++databaseFailures == CHECKS_PER_LEASE) {
                    throw StartRefusedException.serviceUnusable(
                            "The database takes no heartbeat: " + e.getMessage(), e);
                }
            } catch (NamespaceBinding.UnavailableException e) {
                if (ACCESS_DENIED_CODES.contains(Status.fromThrowable(e).getCode())) {
                    throw StartRefusedException.serviceUnusable(
                            "Temporal denies access to the record of which database uses namespace '" + namespace
                                    + "': " + e.getMessage()
                                    + "\nAllow this client to start, describe and terminate workflows there.",
                            e);
                }
                LOG.warn("waiting for Temporal to say which database uses namespace {}: {}", namespace, e.getMessage());
                Thread.sleep(checkEvery);
            }
        }
    }

    private State checkDatabaseAndPauseSendsIfUnsafe() {
        State state;
        try {
            state = throwIfOtherDatabaseOwnsNamespace(failoverMonitor.check());
        } catch (NamespaceBinding.UnavailableException unavailable) {
            // Temporal is unreachable, but the check of the database itself may have found that commits could be lost.
            pauseSendsIfCommitsMayBeLost();
            throw unavailable;
        }
        pauseSendsIfCommitsMayBeLost();
        return state;
    }

    // At a fixed rate, because Spring runs all fixed-delay tasks on one thread, which must not wait for Temporal.
    @Scheduled(fixedRateString = "${refunds.db.check-every:5s}")
    void haltIfNamespaceIsTaken() {
        if (!checkLock.tryAcquire()) {
            return;
        }
        try {
            if (!recheckNamespaceNotTaken()) {
                // A graceful shutdown would keep taking workflow tasks of the other database. A crash loses nothing.
                Runtime.getRuntime().halt(StartRefusedException.EXIT_SERVICE_UNUSABLE);
            }
        } finally {
            checkLock.release();
        }
    }

    /** Runs one check, which may pause sends. Returns false only if another database is known to own the namespace. */
    boolean recheckNamespaceNotTaken() {
        try {
            checkDatabaseAndPauseSendsIfUnsafe();
        } catch (NamespaceBinding.UnavailableException | DatabaseFailedException | CommitUnknownException e) {
            LOG.warn(
                    "the database could not be checked against Temporal; sends stop if that lasts: {}", e.getMessage());
        } catch (StartRefusedException taken) {
            LOG.error("namespace_taken: this instance stops. {}", taken.getMessage());
            return false;
        }
        return true;
    }

    /** Records that this instance has stopped. Spring calls this after stopping the workers and the web server. */
    @Override
    public void close() {
        checkLock.acquireUninterruptibly();
        try {
            failoverMonitor.onShutdown();
        } catch (NamespaceBinding.UnavailableException | DatabaseFailedException | CommitUnknownException e) {
            LOG.warn("Temporal or the database was not told that this instance has stopped: {}", e.getMessage());
        }
    }

    private void pauseSendsIfCommitsMayBeLost() {
        StandstillCause obstacle = failoverMonitor.whyCannotSend();
        if (obstacle != StandstillCause.DATABASE_NOT_ADOPTED && obstacle != StandstillCause.RESTORE_QUESTION_OPEN) {
            return;
        }
        for (String provider : providers) {
            if (failoverMonitor.pauseSendsIfDatabaseAwaitsOperator(provider)) {
                LOG.error(
                        "database_changed: {}, so sends to {} are paused; the command 'resume {}' says what to do",
                        obstacle == StandstillCause.RESTORE_QUESTION_OPEN
                                ? "the database may have been restored while nothing watched it"
                                : "the database may have lost commits",
                        provider,
                        provider);
            }
        }
    }

    private State throwIfOtherDatabaseOwnsNamespace(CheckResult found) {
        String advice = switch (found.state()) {
            case INTACT, SEALED, SEAL_USED, ON_ANOTHER_SERVER, RESTORE_SUSPECTED, UNADOPTED -> null;
            case OTHER_TABLES ->
                "Give this one a namespace of its own and set TEMPORAL_NAMESPACE."
                        + "\nOnly if it replaces the other for good: stop the other's instances, then run"
                        + "\n  temporal workflow delete --namespace " + namespace + " --workflow-id "
                        + TemporalBindingStore.WORKFLOW_ID;
            case SEAL_MISSING ->
                "The other was sealed for a planned move, and this copy lacks the seal. Complete the copy, or point"
                        + " REFUNDS_DB_URL at the other, and call the move off if that is still sealed."
                        + "\nOnly if the other is gone for good: mark this one as restored (docs/how-to/restore.md), and adopt it.";
            case REPLACED ->
                "This is an old primary: an operator has accepted the other after a failover or a move. Point REFUNDS_DB_URL at that one."
                        + "\nOnly if the other is gone for good: mark this one as restored (docs/how-to/restore.md), and adopt it.";
            case ORIGINAL_IN_USE ->
                "Id and schema are the same, but instances are still writing to the other."
                        + "\nAfter a failover, stop the old server or its instances first."
                        + "\nAfter a planned move, point REFUNDS_DB_URL at the new server."
                        + "\nIf this is a copy for tests, give it a namespace of its own and set TEMPORAL_NAMESPACE.";
        };
        if (advice == null) {
            return found.state();
        }
        NamespaceBinding owner = found.owner();
        throw StartRefusedException.serviceUnusable(
                "Temporal's namespace '" + namespace + "' belongs to another database."
                        + "\n  its database: "
                        + (owner == null ? "not on record" : owner.database())
                        + "\n  this one:     " + found.ours().database() + "\n" + advice,
                null);
    }
}

package dev.refundfence.app.temporal;

import dev.refundfence.app.recovery.RecoveryMonitor;
import dev.refundfence.app.settings.StartupException;
import dev.refundfence.engine.recovery.DataLossDetector;
import dev.refundfence.engine.recovery.Recovery;
import dev.refundfence.engine.types.RecoveryCause;
import dev.refundfence.sql.CommitUnknownException;
import dev.refundfence.sql.DatabaseFailedException;
import dev.refundfence.sql.DatabaseWait;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks, before the first send, that the namespace belongs to our database, and that the database has not been restored. */
record StartupChecks(
        NamespaceGuard guard, CompletedRefunds completedRefunds, DataLossDetector detector, RecoveryMonitor monitor) {

    private static final Logger LOG = LoggerFactory.getLogger(StartupChecks.class);
    private static final Duration RETRY_DELAY = Duration.ofSeconds(2);

    /**
     * Waits for as long as Temporal is unavailable. Missing data does not prevent the startup, but turns recovery mode on.
     *
     * @throws StartupException if another database owns the namespace, Temporal rejects a request, or the database rejects writes
     */
    void run() throws InterruptedException {
        // The namespace comes first: another database's refunds are missing from ours, which does not mean that data
        // was lost.
        retryWhileTemporalIsUnavailable(guard::bindNamespace);
        try {
            retryWhileTemporalIsUnavailable(() -> DatabaseWait.retry(this::checkForDataLoss));
        } catch (DatabaseFailedException | CommitUnknownException e) {
            throw StartupException.serviceUnusable(
                    "The database cannot be checked for lost data: " + e.getMessage()
                            + "\nCheck that REFUNDS_DB_URL points to a primary that accepts writes.",
                    e);
        }
        RecoveryCause cause = monitor.lastStatus().cause();
        if (cause != null) {
            LOG.warn("{}", RecoveryMonitor.explain(cause));
        }
    }

    private Recovery.Status checkForDataLoss() {
        detector.checkDatabase();
        detector.checkWorkflowResults(
                completedRefunds.findNewest(monitor.refreshStatus().lastDataLossAt()));
        return monitor.refreshStatus();
    }

    private static void retryWhileTemporalIsUnavailable(Runnable check) throws InterruptedException {
        while (true) {
            try {
                check.run();
                return;
            } catch (StatusRuntimeException e) {
                switch (e.getStatus().getCode()) {
                    case PERMISSION_DENIED, UNAUTHENTICATED, INVALID_ARGUMENT ->
                        throw StartupException.serviceUnusable(
                                "Temporal rejected a startup check: " + e.getMessage()
                                        + "\nAllow this client to start, describe and list workflows in"
                                        + " TEMPORAL_NAMESPACE, and to read their history.",
                                e);
                    default -> LOG.warn("the startup checks are waiting for Temporal: {}", e.getMessage());
                }
                Thread.sleep(RETRY_DELAY);
            }
        }
    }
}

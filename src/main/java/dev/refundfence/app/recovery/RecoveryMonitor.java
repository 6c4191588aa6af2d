package dev.refundfence.app.recovery;

import dev.refundfence.engine.recovery.DataLossDetector;
import dev.refundfence.engine.recovery.Recovery;
import dev.refundfence.engine.types.RecoveryCause;
import dev.refundfence.sql.CommitUnknownException;
import dev.refundfence.sql.DatabaseFailedException;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.scheduling.annotation.Scheduled;

/**
 * Checks the database for lost data every {@code refunds.db.check-every}, and remembers the status of recovery mode for the desk, the
 * health endpoint and the metrics. It does not use Temporal, so an outage of Temporal does not delay a check.
 */
public class RecoveryMonitor {
    private static final Logger LOG = LoggerFactory.getLogger(RecoveryMonitor.class);

    private final DataLossDetector detector;
    private final Recovery recovery;
    private final Lock checkLock = new ReentrantLock();
    private volatile Recovery.Status lastStatus = new Recovery.Status(null, null, null, null);

    public RecoveryMonitor(DataLossDetector detector, Recovery recovery) {
        this.detector = detector;
        this.recovery = recovery;
    }

    // At a fixed rate, because all fixed-delay tasks share one thread, which a long housekeeping task would block.
    @Scheduled(fixedRateString = "${refunds.db.check-every:5s}")
    void check() {
        // Checks would otherwise pile up behind one that waits for the database.
        if (!checkLock.tryLock()) {
            return;
        }
        boolean hasPreviousCheckSucceeded = detector.hasLastCheckSucceeded();
        try {
            detector.checkDatabase();
            refreshStatus();
        } catch (DatabaseFailedException | CommitUnknownException e) {
            if (hasPreviousCheckSucceeded) {
                LOG.warn("the database check failed, and sends wait until it succeeds: {}", e.getMessage());
            }
        } finally {
            checkLock.unlock();
        }
    }

    /** Reads the status from the database, and remembers it. Synchronized, so that an older read cannot overwrite a newer one. */
    public synchronized Recovery.Status refreshStatus() {
        lastStatus = recovery.status();
        return lastStatus;
    }

    /** The status at the last check. Reads only memory. */
    public Recovery.Status lastStatus() {
        return lastStatus;
    }

    /** Says in English why recovery mode is on, and which command ends it. */
    public static String explain(RecoveryCause cause) {
        String dataLost = "'refunds recovery end --data-lost --reason TEXT'";
        String nextStep = cause.provesDataLoss()
                ? "Data was lost, so an approver must run " + dataLost + "."
                : "After a planned move, an approver runs 'refunds recovery end --nothing-lost --reason TEXT'."
                        + " After a restore, or if you are not sure, an approver runs " + dataLost + ".";
        return "Recovery mode is on because " + cause.text() + ". No refunds are sent. " + nextStep
                + " See docs/how-to/restore.md.";
    }
}

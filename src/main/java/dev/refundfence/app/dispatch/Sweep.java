package dev.refundfence.app.dispatch;

import dev.refundfence.engine.batch.PendingUploads;
import dev.refundfence.engine.dispatch.LowBalances;
import dev.refundfence.engine.evidence.OrphanMatcher;
import dev.refundfence.engine.intake.RejectedRequests;
import dev.refundfence.engine.report.PersonalDataEraser;
import dev.refundfence.sql.CommitUnknownException;
import dev.refundfence.sql.DatabaseFailedException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** Periodic housekeeping. Each task handles a page of rows at a time and is idempotent, so instances need no coordination. */
@Component
final class Sweep {

    private static final Logger LOG = LoggerFactory.getLogger(Sweep.class);
    private static final int PAGE_SIZE = 100;
    // Keeps a pass well below the time after which it would count as hanging.
    private static final int MAX_PAGES = 100;

    private final LowBalances lowBalances;
    private final OrphanMatcher orphanMatcher;
    private final PersonalDataEraser personalContent;
    private final PendingUploads waitingFiles;
    private final RejectedRequests rejectedRequests;

    Sweep(
            LowBalances lowBalances,
            OrphanMatcher orphanMatcher,
            PersonalDataEraser personalContent,
            PendingUploads waitingFiles,
            RejectedRequests rejectedRequests) {

        this.lowBalances = lowBalances;
        this.orphanMatcher = orphanMatcher;
        this.personalContent = personalContent;
        this.waitingFiles = waitingFiles;
        this.rejectedRequests = rejectedRequests;
    }

    /**
     * Releases refunds that were held because of a low balance at the provider, once that is resolved. Matches
     * provider reports that arrived before their refund was known. Erases personal data whose retention has ended.
     */
    @Scheduled(fixedDelayString = "${refunds.sweep-every:5s}", initialDelayString = "${refunds.sweep-every:5s}")
    void sweep() {
        run("releasing refunds after a top-up", this::releaseToppedUp);
        run("matching provider events", this::matchOrphans);
        run("erasing personal data", personalContent::eraseNextExpired);
        run("deleting expired uploads", waitingFiles::deleteExpired);
        run("deleting resolved requests", rejectedRequests::deleteResolved);
    }

    /** One task's failure must not keep the others from running. */
    private static void run(String name, Runnable task) {
        try {
            task.run();
        } catch (DatabaseFailedException | CommitUnknownException e) {
            LOG.warn("periodic housekeeping failed while {}, will retry: {}", name, e.getMessage());
        } catch (RuntimeException e) {
            LOG.error("periodic housekeeping failed while {}, will retry", name, e);
        }
    }

    private void releaseToppedUp() {
        int pages = 0;
        while (pages++ < MAX_PAGES && lowBalances.releaseToppedUp(PAGE_SIZE).size() >= PAGE_SIZE) {
            LOG.debug("released a full page of refunds after a top-up, continuing with the next page");
        }
    }

    private void matchOrphans() {
        int matched = orphanMatcher.matchNext(PAGE_SIZE);
        if (matched > 0) {
            LOG.info("matched {} provider events that arrived before their refund was stored", matched);
        }
    }
}

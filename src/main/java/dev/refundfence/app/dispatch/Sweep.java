package dev.refundfence.app.dispatch;

import dev.refundfence.refund.RefundRequest;
import dev.refundfence.sql.CommitUnknownException;
import dev.refundfence.sql.DatabaseFailedException;
import dev.refundfence.store.database.Transactions;
import dev.refundfence.store.inbox.OrphanMatcher;
import dev.refundfence.store.job.Holds;
import dev.refundfence.store.job.LowBalances;
import dev.refundfence.store.query.RefundQueries;
import dev.refundfence.workflow.contract.RefundStarts;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowServiceException;
import java.util.SortedMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** The housekeeping that no request and no workflow does. Each step reads one page and is idempotent, so instances need no coordination. */
@Component
final class Sweep {

    private static final Logger LOG = LoggerFactory.getLogger(Sweep.class);
    private static final int PAGE = 100;

    private final Holds holds;
    private final LowBalances lowBalances;
    private final OrphanMatcher orphans;
    private final RefundQueries refunds;
    private final WorkflowClient client;

    private volatile long lastReview;

    Sweep(Transactions transactions, WorkflowClient client) {
        this.holds = new Holds(transactions);
        this.lowBalances = new LowBalances(transactions);
        this.orphans = new OrphanMatcher(transactions);
        this.refunds = new RefundQueries(transactions);

        this.client = client;
    }

    /** Lifts holds after a failover, releases refunds after a top-up and matches orphans. The dispatcher takes what becomes due. */
    @Scheduled(fixedDelayString = "${refunds.sweep-every:5s}", initialDelayString = "${refunds.sweep-every:5s}")
    void pass() {
        try {

            while (holds.liftLeftOver(PAGE).size() >= PAGE
                    || lowBalances.releaseToppedUp(PAGE).size() >= PAGE) {
                LOG.debug("a whole page of refunds is no longer held, so the next page follows at once");
            }

            int matched = orphans.matchNext(PAGE);
            if (matched > 0) {
                LOG.info("matched {} pieces of evidence that came before their refund was known", matched);
            }
        } catch (DatabaseFailedException | CommitUnknownException e) {
            LOG.warn("this sweep pass failed, the next one will retry: {}", e.getMessage());
        }
    }

    /** Starts a run for each refund in review that has lost its run, because operators find reviews by their runs in Temporal. */
    // At a fixed rate, because all tasks with a fixed delay share one thread, which must not wait for Temporal.
    @Scheduled(
            fixedRateString = "${refunds.admission-timeout:15s}",
            initialDelayString = "${refunds.admission-timeout:15s}")
    void restoreRunsOfReviews() {
        try {
            SortedMap<Long, RefundRequest> page = refunds.inReview(lastReview, PAGE);
            lastReview = page.size() < PAGE ? 0 : page.lastKey();
            for (RefundRequest review : page.values()) {
                if (RefundStarts.startIfMissing(client, review)) {
                    LOG.info("refund {} is in review and had no run; it has one again", review.key());
                }
            }
        } catch (DatabaseFailedException | WorkflowServiceException e) {
            LOG.warn("the runs of reviews could not be checked, will retry: {}", e.getMessage());
        }
    }
}

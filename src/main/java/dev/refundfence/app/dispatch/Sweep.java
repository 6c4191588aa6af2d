package dev.refundfence.app.dispatch;

import dev.refundfence.core.Money;
import dev.refundfence.refund.RefundState;
import dev.refundfence.refund.ValidRefundRequest;
import dev.refundfence.sql.CommitUnknownException;
import dev.refundfence.sql.DatabaseFailedException;
import dev.refundfence.store.database.PageCursor;
import dev.refundfence.store.database.Transactions;
import dev.refundfence.store.inbox.OrphanMatcher;
import dev.refundfence.store.job.Holds;
import dev.refundfence.store.job.LowBalances;
import dev.refundfence.store.operations.PersonalContent;
import dev.refundfence.store.query.RefundDetails;
import dev.refundfence.store.query.RefundFilter;
import dev.refundfence.store.query.RefundQueries;
import dev.refundfence.store.query.RefundSearch;
import dev.refundfence.workflow.contract.RefundStarts;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowServiceException;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** The housekeeping that no request and no workflow does. Each step reads one page and is idempotent, so instances need no coordination. */
@Component
final class Sweep {

    private static final Logger LOG = LoggerFactory.getLogger(Sweep.class);
    private static final int PAGE_SIZE = 100;
    private static final RefundFilter IN_REVIEW = new RefundFilter(
            null, Set.of(RefundState.MANUAL_REVIEW), null, null, null, false, null, null, RefundFilter.Ids.ANY);

    private final Holds holds;
    private final LowBalances lowBalances;
    private final OrphanMatcher orphans;
    private final RefundSearch refunds;
    private final PersonalContent content;
    private final WorkflowClient client;

    private volatile @Nullable PageCursor lastReview;

    Sweep(Transactions transactions, PersonalContent content, WorkflowClient client) {
        this.holds = new Holds(transactions);
        this.lowBalances = new LowBalances(transactions);
        this.orphans = new OrphanMatcher(transactions);
        this.refunds = new RefundSearch(transactions);

        this.content = content;
        this.client = client;
    }

    /** Lifts holds after a failover, releases refunds after a top-up, matches orphans, and erases expired text. */
    @Scheduled(fixedDelayString = "${refunds.sweep-every:5s}", initialDelayString = "${refunds.sweep-every:5s}")
    void sweep() {
        try {

            while (holds.liftAfterFailover(PAGE_SIZE).size() >= PAGE_SIZE
                    || lowBalances.releaseToppedUp(PAGE_SIZE).size() >= PAGE_SIZE) {
                LOG.debug("a whole page of refunds is no longer held, so the next page follows at once");
            }

            int matched = orphans.matchNext(PAGE_SIZE);
            if (matched > 0) {
                LOG.info("matched {} pieces of evidence that came before their refund was known", matched);
            }
            content.expireNext();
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
            RefundSearch.Page page = refunds.page(IN_REVIEW, lastReview, PAGE_SIZE);
            lastReview = page.next();
            for (RefundQueries.RefundWithExtras found : page.items()) {
                RefundDetails.Refund refund = found.refund();
                Money amount = new Money(refund.amountMinor(), refund.currency());
                var review = new ValidRefundRequest(
                        refund.key(), refund.paymentId(), amount, ValidRefundRequest.Extras.NONE);
                if (RefundStarts.startIfMissing(client, review)) {
                    LOG.info("refund {} is in review and had no run; it has one again", review.key());
                }
            }
        } catch (DatabaseFailedException | WorkflowServiceException e) {
            LOG.warn("the runs of reviews could not be checked, will retry: {}", e.getMessage());
        }
    }
}

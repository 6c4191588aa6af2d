package dev.refundfence.app.dispatch;

import dev.refundfence.core.Money;
import dev.refundfence.engine.db.PageCursor;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.fence.Holds;
import dev.refundfence.engine.fence.LowBalances;
import dev.refundfence.engine.inbox.OrphanMatcher;
import dev.refundfence.engine.report.PersonalContent;
import dev.refundfence.engine.report.RefundDetails;
import dev.refundfence.engine.report.RefundFilter;
import dev.refundfence.engine.report.RefundQueries;
import dev.refundfence.engine.report.RefundSearch;
import dev.refundfence.refund.RefundState;
import dev.refundfence.refund.ValidRefundRequest;
import dev.refundfence.sql.CommitUnknownException;
import dev.refundfence.sql.DatabaseFailedException;
import dev.refundfence.workflow.contract.RefundStarts;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowServiceException;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** Periodic housekeeping. Each task handles a page of rows at a time and is idempotent, so instances need no coordination. */
@Component
final class Sweep {

    private static final Logger LOG = LoggerFactory.getLogger(Sweep.class);
    private static final int PAGE_SIZE = 100;
    private static final RefundFilter IN_REVIEW = new RefundFilter(
            null, Set.of(RefundState.MANUAL_REVIEW), null, null, null, false, null, null, RefundFilter.Ids.ANY);

    private final Holds holds;
    private final LowBalances lowBalances;
    private final OrphanMatcher orphanMatcher;
    private final RefundSearch refunds;
    private final PersonalContent personalContent;
    private final WorkflowClient client;

    private volatile @Nullable PageCursor reviewCursor;

    Sweep(Transactions transactions, PersonalContent personalContent, WorkflowClient client) {
        this.holds = new Holds(transactions);
        this.lowBalances = new LowBalances(transactions);
        this.orphanMatcher = new OrphanMatcher(transactions);
        this.refunds = new RefundSearch(transactions);

        this.personalContent = personalContent;
        this.client = client;
    }

    /**
     * Releases refunds that were held because of a database failover or a low balance at the provider, once that is resolved. Matches
     * provider reports that arrived before their refund was known. Erases personal data whose retention has ended.
     */
    @Scheduled(fixedDelayString = "${refunds.sweep-every:5s}", initialDelayString = "${refunds.sweep-every:5s}")
    void sweep() {
        try {

            while (holds.reevaluateAfterFailover(PAGE_SIZE).size() >= PAGE_SIZE
                    || lowBalances.releaseToppedUp(PAGE_SIZE).size() >= PAGE_SIZE) {
                LOG.debug("a whole page of refunds is no longer held, so the next page follows at once");
            }

            int matched = orphanMatcher.matchNext(PAGE_SIZE);
            if (matched > 0) {
                LOG.info("matched {} pieces of evidence that came before their refund was known", matched);
            }
            personalContent.eraseNextExpired();
        } catch (DatabaseFailedException | CommitUnknownException e) {
            LOG.warn("this sweep pass failed, the next one will retry: {}", e.getMessage());
        }
    }

    /** For the next page of refunds in manual review, starts any missing workflow run, so that a search in Temporal's UI finds them. */
    // At a fixed rate, because all tasks with a fixed delay share one thread, which must not wait for Temporal.
    @Scheduled(
            fixedRateString = "${refunds.admission-timeout:15s}",
            initialDelayString = "${refunds.admission-timeout:15s}")
    void startMissingRunsForReviews() {
        try {
            RefundSearch.Page page = refunds.page(IN_REVIEW, reviewCursor, PAGE_SIZE);
            reviewCursor = page.next();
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

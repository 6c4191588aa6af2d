package dev.refundfence.app.sweep;

import dev.refundfence.refund.RefundRequest;
import dev.refundfence.sql.DatabaseFailedException;
import dev.refundfence.store.operations.OverdueRefunds;
import dev.refundfence.workflow.contract.RefundStarts;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowServiceException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** Starts a run for each refund in review that has none, because operators find reviews by their runs in Temporal. */
@Component
record ReviewSweep(OverdueRefunds overdueRefunds, WorkflowClient client) {
    private static final Logger LOG = LoggerFactory.getLogger(ReviewSweep.class);
    private static final int PAGE = 100;

    @Scheduled(fixedDelayString = "${refunds.sweep-after:30s}", initialDelayString = "${refunds.sweep-after:30s}")
    void pass() {
        try {
            for (RefundRequest review : overdueRefunds.inReview(PAGE)) {
                if (RefundStarts.startIfMissing(client, review)) {
                    LOG.info("refund {} is in review and had no run; it has one again", review.key());
                }
            }
        } catch (DatabaseFailedException | WorkflowServiceException e) {
            LOG.warn("the runs of reviews could not be checked, will retry: {}", e.getMessage());
        }
    }
}

package dev.refundfence.workflow;

import static io.temporal.api.enums.v1.EventType.EVENT_TYPE_ACTIVITY_TASK_SCHEDULED;
import static io.temporal.api.enums.v1.EventType.EVENT_TYPE_TIMER_STARTED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.refundfence.refund.CallReport;
import dev.refundfence.refund.CallReport.Verdict;
import dev.refundfence.services.TemporalServer;
import dev.refundfence.workflow.contract.RefundSearchAttributes;
import io.temporal.api.history.v1.HistoryEvent;
import io.temporal.common.SearchAttributes;
import io.temporal.common.converter.DefaultDataConverter;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests what Temporal's UI shows for a run. Needs a real server, because the in-memory server does not store summaries. */
@Tag("service")
@Timeout(90)
class RunDisplayTest {
    private final FakeActivities activities = new FakeActivities();
    private final TestRefund refund = new TestRefund(activities);

    @BeforeAll
    static void requireRealServer() {
        assumeFalse(TemporalServer.shared().isEmbedded(), "needs a real Temporal server");
    }

    @Test
    void temporal_ui_shows_refund_amount_and_next_step() {
        activities.returnOnce("send", new CallReport(Verdict.RESCHEDULE, "unknown: the connection was cut"));
        refund.start();
        refund.awaitResult();

        assertThat(refund.events(EVENT_TYPE_ACTIVITY_TASK_SCHEDULED))
                .map(RunDisplayTest::summary)
                .satisfiesExactly(
                        send -> assertThat(send).contains("12.50 EUR for pay-1 at ledger, attempt 1"),
                        lookup -> assertThat(lookup).contains("attempt 2"));
        assertThat(summary(refund.awaitEvent(EVENT_TYPE_TIMER_STARTED))).startsWith("Next: reconcile at 20");
    }

    @Test
    void refund_in_review_is_searchable_and_links_to_desk() {
        activities.store(Statuses.inReview());
        refund.start();

        assertThat(summary(refund.awaitEvent(EVENT_TYPE_TIMER_STARTED)))
                .contains("Needs review", FakeActivities.DESK_URL);
        SearchAttributes attributes = refund.newestRun().describe().getTypedSearchAttributes();
        assertThat(attributes.get(RefundSearchAttributes.STATE)).isEqualTo("manual_review");
        assertThat(attributes.get(RefundSearchAttributes.PAYMENT_ID)).isEqualTo("pay-1");
    }

    private static String summary(HistoryEvent event) {
        return DefaultDataConverter.STANDARD_INSTANCE.fromPayload(
                event.getUserMetadata().getSummary(), String.class, String.class);
    }
}

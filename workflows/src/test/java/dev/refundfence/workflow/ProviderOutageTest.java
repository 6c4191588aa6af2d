package dev.refundfence.workflow;

import static io.temporal.api.enums.v1.EventType.EVENT_TYPE_TIMER_STARTED;
import static io.temporal.api.enums.v1.EventType.EVENT_TYPE_WORKFLOW_EXECUTION_CANCELED;
import static io.temporal.api.enums.v1.EventType.EVENT_TYPE_WORKFLOW_EXECUTION_CONTINUED_AS_NEW;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.refund.IntakeResult;
import dev.refundfence.refund.RejectionCode;
import dev.refundfence.services.Waits;
import dev.refundfence.workflow.contract.RefundRequest;
import dev.refundfence.workflow.contract.RefundView;
import dev.refundfence.workflow.contract.RefundWorkflow.AcceptResult;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** Tests a request whose payment cannot be read, because the provider is down or rejects our credentials. */
@WorkflowTest
class ProviderOutageTest {
    private final FakeActivities activities = new FakeActivities();
    private final TestRefund refund = new TestRefund(activities);

    ProviderOutageTest() {
        activities.isProviderDown = true;
    }

    @Test
    void request_waits_and_says_why() throws IOException {
        AcceptResult result = refund.startWithUpdate(refund.request);

        assertThat(result.code()).isEqualTo("provider_unavailable");
        assertThat(result.message()).contains("keeps retrying");
        refund.awaitSleep();
        assertThat(refund.newestRun().query("status", RefundView.class))
                .extracting(RefundView::waitsFor, RefundView::reason)
                .containsExactly("provider_unavailable", "the provider is down");

        activities.isProviderDown = false;
        assertThat(refund.awaitResult().state()).isEqualTo("succeeded");
        assertThat(activities.calls).containsOnlyOnce("send");
        refund.recordHistory("provider-outage");
    }

    @Test
    void cancel_leaves_a_tombstone_before_the_run_ends() throws IOException {
        startWaiting();

        refund.cancel();

        refund.awaitEvent(EVENT_TYPE_WORKFLOW_EXECUTION_CANCELED);
        assertThat(activities.calls).endsWith("cancelRequest").doesNotContain("claim");
        refund.recordHistory("provider-outage-cancel");
    }

    @Test
    void request_is_not_sent_if_the_provider_returns_while_its_cancel_is_pending() {
        activities.recoveryMode = true;
        startWaiting();
        refund.cancel();
        Waits.await().until(() -> activities.calls.contains("cancelRequest"));
        assertThat(refund.events(EVENT_TYPE_WORKFLOW_EXECUTION_CANCELED)).isEmpty();

        activities.recoveryMode = false;
        activities.isProviderDown = false;

        refund.awaitEvent(EVENT_TYPE_WORKFLOW_EXECUTION_CANCELED);
        assertThat(activities.calls).doesNotContain("send");
    }

    @Test
    void reused_key_is_a_conflict_and_is_recorded_at_once() throws IOException {
        startWaiting();
        RefundRequest other = RefundRequest.of("shop", refund.key, "pay-2", 4000, "EUR");

        assertThat(refund.startWithUpdate(other).status()).isEqualTo("conflict");
        assertThat(activities.calls).containsOnlyOnce("recordConflict");
        assertThat(refund.startWithUpdate(refund.request).code()).isEqualTo("provider_unavailable");

        activities.isProviderDown = false;
        assertThat(refund.awaitResult().state()).isEqualTo("succeeded");
        assertThat(activities.requests).containsExactly(refund.request);
        refund.recordHistory("provider-outage-conflict");
    }

    @Test
    void exceeded_daily_limit_ends_the_wait() {
        startWaiting();

        activities.returnOnce("accept", new IntakeResult.Rejected(RejectionCode.DAILY_LIMIT_EXCEEDED, "too much"));

        assertThat(refund.awaitFailure().getType()).isEqualTo("daily_limit_exceeded");
    }

    @Test
    void run_gives_way_to_another_refund_that_has_taken_its_key() {
        startWaiting();

        activities.returnOnce("isStored", true);

        assertThat(refund.awaitFailure().getType()).isEqualTo("provider_unavailable");
    }

    @Test
    void waiting_run_continues_as_new_with_its_request() {
        startWaiting();

        refund.makeHistoryLong();
        refund.awaitEvent(EVENT_TYPE_WORKFLOW_EXECUTION_CONTINUED_AS_NEW);
        activities.isProviderDown = false;

        assertThat(refund.awaitResult().state()).isEqualTo("succeeded");
        assertThat(activities.requests).containsExactly(refund.request);
    }

    private void startWaiting() {
        refund.start();
        refund.awaitEvent(EVENT_TYPE_TIMER_STARTED);
    }
}

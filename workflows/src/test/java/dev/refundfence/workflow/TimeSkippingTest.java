package dev.refundfence.workflow;

import static io.temporal.api.enums.v1.EventType.EVENT_TYPE_TIMER_STARTED;
import static io.temporal.api.enums.v1.EventType.EVENT_TYPE_WORKFLOW_EXECUTION_CANCELED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.refund.ClaimResult;
import dev.refundfence.services.Waits;
import dev.refundfence.workflow.contract.TaskQueues;
import io.temporal.failure.ApplicationFailure;
import io.temporal.testing.TestWorkflowEnvironment;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests long waits by skipping time on the in-memory Temporal server. */
@Timeout(90)
class TimeSkippingTest {
    @AutoClose
    private final TestWorkflowEnvironment temporal = TestServer.newEnvironment();

    private final FakeActivities activities = new FakeActivities();
    private final TestRefund refund = new TestRefund(temporal.getWorkflowServiceStubs(), activities);

    @BeforeEach
    void startWorker() {
        TestServer.register(temporal.newWorker(TaskQueues.REFUNDS));
        temporal.start();
    }

    @Test
    void waiting_workflow_fails_if_its_refund_disappears_from_the_database() {
        activities.store(Statuses.inReview());
        refund.start();
        refund.awaitSleep();
        activities.returnOnce("claim", new ClaimResult(ClaimResult.Status.NOT_FOUND, null, null, null));

        temporal.sleep(Duration.ofHours(23));
        assertThat(activities.calls).containsExactly("accept", "claim");
        temporal.sleep(Duration.ofHours(2));

        ApplicationFailure failure = refund.awaitFailure();
        assertThat(failure.getType()).isEqualTo("not_found");
        assertThat(failure.getOriginalMessage()).contains("it may have been paid");
    }

    @Test
    void request_asks_a_provider_that_stays_down_only_every_five_minutes() {
        activities.isProviderDown = true;
        refund.start();
        refund.awaitSleep();

        temporal.sleep(Duration.ofHours(2));

        assertThat(activities.calls).filteredOn("accept"::equals).hasSizeBetween(40, 55);
    }

    @Test
    void cancellation_is_retried_after_recovery_mode_ends() {
        activities.store(Statuses.inReview());
        activities.recoveryMode = true;
        refund.start();
        refund.awaitSleep();
        refund.cancel();
        Waits.await().until(() -> refund.events(EVENT_TYPE_TIMER_STARTED).size() == 2);

        activities.recoveryMode = false;
        temporal.sleep(Duration.ofMinutes(5));

        refund.awaitEvent(EVENT_TYPE_WORKFLOW_EXECUTION_CANCELED);
    }
}

package dev.refundfence.workflow;

import static io.temporal.api.enums.v1.EventType.EVENT_TYPE_TIMER_STARTED;
import static io.temporal.api.enums.v1.EventType.EVENT_TYPE_WORKFLOW_EXECUTION_CONTINUED_AS_NEW;
import static io.temporal.api.enums.v1.EventType.EVENT_TYPE_WORKFLOW_TASK_FAILED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.NextAction;
import dev.refundfence.refund.CallReport;
import dev.refundfence.refund.CallReport.Verdict;
import dev.refundfence.refund.RefundState;
import dev.refundfence.refund.WriteResult;
import io.temporal.api.history.v1.HistoryEvent;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Tests timers, the {@code wake} signal and continue-as-new. A lost signal would leave these runs sleeping for a day. */
@WorkflowTest
class WaitTest {
    private final FakeActivities activities = new FakeActivities();
    private final TestRefund refund = new TestRefund(activities);

    @Test
    void signal_wakes_waiting_workflow_early() {
        activities.store(Statuses.ready(NextAction.RECONCILE, Duration.ofHours(6)));
        refund.start();
        HistoryEvent timer = refund.awaitEvent(EVENT_TYPE_TIMER_STARTED);
        assertThat(timer.getTimerStartedEventAttributes()
                        .getStartToFireTimeout()
                        .getSeconds())
                .isEqualTo(6 * 3600);

        activities.store(Statuses.due(NextAction.RECONCILE));
        refund.wake();

        assertThat(refund.awaitResult().state()).isEqualTo("succeeded");
        assertThat(activities.calls).containsExactly("accept", "claim", "claim", "reconcile", "complete");
    }

    @Test
    void workflow_does_not_fail_on_delay_shorter_than_millisecond() {
        activities.returnOnce(
                "claim", FakeActivities.notClaimed(Statuses.ready(NextAction.SEND, Duration.ofNanos(400_000))));
        refund.start();

        assertThat(refund.awaitResult().state()).isEqualTo("succeeded");
        assertThat(refund.events(EVENT_TYPE_WORKFLOW_TASK_FAILED)).isEmpty();
    }

    @Test
    void signal_is_not_lost_while_the_refund_is_being_claimed() {
        activities.returnOnce("claim", FakeActivities.notClaimed(Statuses.queued()));
        activities.during("claim", refund::wake);
        refund.start();

        assertThat(refund.awaitResult().state()).isEqualTo("succeeded");
    }

    @Test
    void signal_is_not_lost_when_claiming_the_refund_is_retried() {
        activities.returnOnce("claim", FakeActivities.notClaimed(Statuses.queued()));
        activities.during("claim", () -> {
            refund.wake();
            throw FakeActivities.databaseOutage();
        });
        refund.start();

        assertThat(refund.awaitResult().state()).isEqualTo("succeeded");
    }

    @Test
    void wake_up_signal_just_before_workflow_completes_is_not_lost() {
        // The activity reports a failed refund, but operators have reopened the refund before the run receives that
        // result.
        activities.returnOnce("send", new CallReport(Verdict.FAIL, "declined"));
        activities.returnOnce(
                "fail", new WriteResult(WriteResult.Status.APPLIED, Statuses.closed(RefundState.FAILED), "fail", null));
        activities.during("send", refund::wake);
        refund.start();

        assertThat(refund.awaitResult().state()).isEqualTo("succeeded");
    }

    @Test
    void workflow_continues_as_new_when_history_grows_long() {
        activities.store(Statuses.queued());
        refund.start();
        refund.awaitSleep();

        refund.makeHistoryLong();
        refund.awaitEvent(EVENT_TYPE_WORKFLOW_EXECUTION_CONTINUED_AS_NEW);
        activities.store(Statuses.due(NextAction.SEND));
        refund.wake();

        assertThat(refund.awaitResult().state()).isEqualTo("succeeded");
        assertThat(activities.calls).containsOnlyOnce("accept", "send");
    }
}

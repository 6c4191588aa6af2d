package dev.refundfence.workflow;

import static io.temporal.api.enums.v1.EventType.EVENT_TYPE_ACTIVITY_TASK_SCHEDULED;
import static io.temporal.api.enums.v1.EventType.EVENT_TYPE_ACTIVITY_TASK_TIMED_OUT;
import static io.temporal.api.enums.v1.EventType.EVENT_TYPE_TIMER_CANCELED;
import static io.temporal.api.enums.v1.EventType.EVENT_TYPE_TIMER_FIRED;
import static io.temporal.api.enums.v1.EventType.EVENT_TYPE_TIMER_STARTED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.refund.CallReport;
import dev.refundfence.refund.CallReport.Verdict;
import dev.refundfence.refund.RefundState;
import dev.refundfence.refund.WriteResult;
import dev.refundfence.workflow.contract.RefundResult;
import dev.refundfence.workflow.contract.RefundView;
import dev.refundfence.workflow.contract.StoredRefundInput;
import java.io.IOException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@WorkflowTest
class RefundWorkflowTest {
    private final FakeActivities activities = new FakeActivities();
    private final TestRefund refund = new TestRefund(activities);

    @Test
    void workflow_claims_sends_and_completes_refund() throws IOException {
        refund.start();

        assertThat(refund.awaitResult())
                .isEqualTo(new RefundResult(
                        "succeeded",
                        "12.50 EUR was refunded at ledger",
                        refund.key,
                        "pay-1",
                        1250,
                        "EUR",
                        1250L,
                        null,
                        "re_1",
                        null,
                        null,
                        FakeActivities.DESK_URL));
        assertThat(activities.calls).containsExactly("accept", "claim", "send", "complete");
        assertThat(refund.events(EVENT_TYPE_ACTIVITY_TASK_SCHEDULED))
                .extracting(event -> event.getActivityTaskScheduledEventAttributes()
                        .getActivityType()
                        .getName())
                .containsExactly("send");
        refund.recordHistory("paid");
    }

    @ParameterizedTest
    @CsvSource({"FAIL, fail, failed", "PAID_ANOTHER_WAY, closeAsPaidAnotherWay, paid_another_way"})
    void provider_response_determines_which_activity_runs_next(Verdict verdict, String activity, String state)
            throws IOException {
        activities.returnOnce("send", new CallReport(verdict, "not paid"));
        refund.start();

        assertThat(refund.awaitResult().state()).isEqualTo(state);
        assertThat(activities.calls).containsExactly("accept", "claim", "send", activity);
        refund.recordHistory(state.replace('_', '-'));
    }

    @Test
    void workflow_waits_then_looks_up_refund_after_lost_response() throws IOException {
        activities.returnOnce("send", new CallReport(Verdict.RESCHEDULE, "unknown: the connection was cut"));
        refund.start();

        assertThat(refund.awaitResult().state()).isEqualTo("succeeded");
        assertThat(activities.calls)
                .containsExactly("accept", "claim", "send", "reschedule", "claim", "reconcile", "complete");
        assertThat(refund.events(EVENT_TYPE_TIMER_FIRED)).hasSize(1);
        assertThat(activities.fences.getLast().claimId())
                .isNotEqualTo(activities.fences.getFirst().claimId());
        refund.recordHistory("lost-response");
    }

    @Test
    void workflow_waits_during_manual_review_and_finishes_when_signalled() throws IOException {
        activities.returnOnce("send", new CallReport(Verdict.MANUAL_REVIEW, "the amount differs"));
        refund.start();
        refund.awaitSleep();
        assertThat(refund.newestRun().query("status", RefundView.class).state()).isEqualTo("manual_review");

        activities.store(Statuses.succeeded(Statuses.AMOUNT));
        refund.wake();

        assertThat(refund.awaitResult().state()).isEqualTo("succeeded");
        assertThat(activities.calls).containsExactly("accept", "claim", "send", "manualReview", "claim");
        assertThat(refund.events(EVENT_TYPE_TIMER_CANCELED)).hasSize(1);
        refund.recordHistory("review");
    }

    @Test
    void refund_completes_if_provider_reports_success_after_declining() throws IOException {
        activities.returnOnce("send", new CallReport(Verdict.FAIL, "declined"));
        activities.returnOnce("fail", WriteResult.verdictChanged(Verdict.COMPLETE));
        refund.start();

        assertThat(refund.awaitResult().state()).isEqualTo("succeeded");
        assertThat(activities.calls).containsExactly("accept", "claim", "send", "fail", "complete");
        assertThat(Set.copyOf(activities.fences)).hasSize(1);
        refund.recordHistory("changed-verdict");
    }

    @Test
    void worker_writes_nothing_after_another_worker_takes_over() throws IOException {
        activities.during("send", () -> activities.store(Statuses.succeeded(Statuses.AMOUNT)));
        activities.returnOnce("send", new CallReport(Verdict.SUPERSEDED, "no change: the claim was superseded"));
        refund.start();

        assertThat(refund.awaitResult().state()).isEqualTo("succeeded");
        assertThat(activities.calls).containsExactly("accept", "claim", "send", "claim");
        assertThat(refund.events(EVENT_TYPE_TIMER_STARTED)).isEmpty();
        refund.recordHistory("superseded");
    }

    @Test
    void stale_worker_returns_the_outcome_stored_in_the_database() {
        activities.during("complete", () -> activities.store(Statuses.closed(RefundState.RETURNED)));
        activities.returnOnce("complete", WriteResult.SUPERSEDED);
        refund.start();

        assertThat(refund.awaitResult().state()).isEqualTo("returned");
        assertThat(activities.calls).containsExactly("accept", "claim", "send", "complete", "claim");
        assertThat(refund.events(EVENT_TYPE_TIMER_STARTED)).isEmpty();
    }

    @Test
    void refund_is_looked_up_not_resent_after_crash_during_send() {
        activities.during("send", () -> {
            throw new IllegalStateException("a bug");
        });
        refund.start();

        assertSendWasRescheduledAndLookedUp();
    }

    @Test
    void hanging_provider_call_times_out_and_refund_is_looked_up() throws IOException {
        var response = new CompletableFuture<Void>();
        activities.lease = Duration.ofSeconds(2);
        activities.during("send", () -> {
            activities.lease = Duration.ofMinutes(1);
            response.join();
        });
        refund.start();

        assertSendWasRescheduledAndLookedUp();
        assertThat(refund.events(EVENT_TYPE_ACTIVITY_TASK_TIMED_OUT)).hasSize(1);
        refund.recordHistory("send-timeout");
        response.complete(null);
    }

    private void assertSendWasRescheduledAndLookedUp() {
        assertThat(refund.awaitResult().state()).isEqualTo("succeeded");
        assertThat(activities.calls)
                .containsExactly("accept", "claim", "send", "reschedule", "claim", "reconcile", "complete");
        assertThat(activities.fences.get(1)).isEqualTo(activities.fences.get(0));
    }

    @Test
    void failed_database_write_is_retried_without_resending_refund() {
        activities.during("complete", () -> {
            throw FakeActivities.databaseOutage();
        });
        refund.start();

        assertThat(refund.awaitResult().state()).isEqualTo("succeeded");
        assertThat(activities.calls).containsExactly("accept", "claim", "send", "complete", "complete");
        assertThat(refund.events(EVENT_TYPE_TIMER_FIRED)).hasSize(1);
    }

    @Test
    void repeated_request_returns_the_stored_outcome() {
        activities.store(Statuses.succeeded(Statuses.AMOUNT));
        refund.start();

        assertThat(refund.awaitResult().state()).isEqualTo("succeeded");
        assertThat(activities.calls).containsExactly("accept", "claim");
    }

    @Test
    void workflow_does_not_store_a_refund_that_is_already_in_the_database() {
        refund.start(refund.options(), new StoredRefundInput("shop", refund.key, "started by the dispatcher"));

        assertThat(refund.awaitResult().state()).isEqualTo("succeeded");
        assertThat(activities.calls).containsExactly("claim", "send", "complete");
    }
}

package dev.refundfence.workflow;

import static dev.refundfence.workflow.ActivityResults.DAY;
import static dev.refundfence.workflow.ActivityResults.PERMITS;
import static dev.refundfence.workflow.ActivityResults.applied;
import static dev.refundfence.workflow.ActivityResults.cancelled;
import static dev.refundfence.workflow.ActivityResults.claimed;
import static dev.refundfence.workflow.ActivityResults.databaseDown;
import static dev.refundfence.workflow.ActivityResults.held;
import static dev.refundfence.workflow.ActivityResults.inReview;
import static dev.refundfence.workflow.ActivityResults.queued;
import static dev.refundfence.workflow.ActivityResults.report;
import static dev.refundfence.workflow.ActivityResults.returned;
import static dev.refundfence.workflow.ActivityResults.running;
import static dev.refundfence.workflow.ActivityResults.succeeded;
import static dev.refundfence.workflow.ActivityResults.unclaimed;
import static dev.refundfence.workflow.ActivityResults.waiting;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.NextAction;
import dev.refundfence.refund.Attempt;
import dev.refundfence.refund.CallReport.Verdict;
import dev.refundfence.refund.ClaimAnswer.Result;
import dev.refundfence.refund.Fence;
import dev.refundfence.refund.RefundStatus;
import dev.refundfence.refund.WriteAnswer;
import io.temporal.api.history.v1.HistoryEvent;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The main loop: what follows each result of a claim, a call and a write. */
@Timeout(60)
class RefundWorkflowTest {

    private final Script script = new Script();

    @AutoClose
    private final WorkflowFixture fixture = WorkflowFixture.skippingTime(script);

    @Test
    void a_refund_that_is_answered_at_once_takes_one_claim_and_one_call() {
        succeedsAfter("claim", "send", "complete");

        Fence fence = new Fence(7, new Attempt(1), (UUID) script.asked("claim").getFirst());
        assertThat(script.asked("send")).containsExactly(List.of(fence, PERMITS));
        assertThat(script.asked("complete")).containsExactly(fence);
    }

    @Test
    void a_lost_reply_is_looked_up_until_it_is_known_and_never_sent_again() {
        script.on("send", report(Verdict.RESCHEDULE))
                .on("reconcile", report(Verdict.RESCHEDULE))
                .on("reschedule", applied(waiting(DAY)), applied(waiting(DAY)));
        fixture.start(fixture.request);

        fixture.wakeWhenIdle();
        fixture.wakeWhenIdle();

        hasSucceededAfter(
                "claim", "send", "reschedule", "claim", "reconcile", "reschedule", "claim", "reconcile", "complete");
        assertThat(script.asked("claim")).doesNotHaveDuplicates();
    }

    @Test
    void a_definite_refusal_fails_the_refund() {
        script.on("send", report(Verdict.FAIL));

        fixture.run();
        assertThat(fixture.outcome()).isEqualTo("failed no_such_debit");
    }

    @Test
    void what_the_write_did_counts_and_not_its_name() {
        script.on("send", report(Verdict.FAIL)).on("fail", applied(succeeded(1)));

        succeedsAfter("claim", "send", "fail");
    }

    @ParameterizedTest
    @EnumSource(names = {"SPENT", "BUSY", "NOT_DUE", "PAUSED", "QUEUED"})
    void a_refused_claim_is_repeated_only_after_a_wake_up_and_with_a_new_id(Result why) {
        script.on("claim", unclaimed(why, waiting(why == Result.NOT_DUE ? DAY : Duration.ZERO)));
        fixture.start(fixture.request);
        fixture.awaitIdle();
        assertThat(script.steps()).containsExactly("accept", "claim");

        fixture.wake();

        hasSucceededAfter("claim", "claim", "reconcile", "complete");
        assertThat(script.asked("claim")).doesNotHaveDuplicates();
        assertThat(fixture.events(HistoryEvent::hasTimerFiredEventAttributes)).isEmpty();
    }

    @Test
    void a_waiting_run_whose_row_a_restore_has_lost_ends_without_a_wake_up() {
        script.on("claim", unclaimed(Result.NOT_DUE, waiting(DAY)), unclaimed(Result.NOT_FOUND, null));

        assertThat(WorkflowFixture.failureOf(fixture.start(fixture.request)).getType())
                .isEqualTo("not_found");
    }

    @Test
    void a_refund_that_was_closed_while_it_was_queued_causes_no_call() {
        script.on("claim", queued(), unclaimed(Result.CLOSED, succeeded(4)));
        fixture.start(fixture.request);

        fixture.wakeWhenIdle();

        hasSucceededAfter("claim", "claim");
    }

    @ParameterizedTest
    @ValueSource(strings = {"accept", "claim", "complete"})
    void a_step_that_failed_is_asked_the_same_again(String step) {
        script.on(step, databaseDown(Duration.ofMillis(1)));

        assertThat(fixture.run().state()).isEqualTo("succeeded");
        assertThat(script.asked(step))
                .hasSize(2)
                .containsOnly(script.asked(step).getFirst());
    }

    @Test
    void a_call_that_breaks_off_is_never_retried() {
        script.on("send", new IllegalStateException("a defect of the adapter"));
        fixture.start(fixture.request);

        fixture.wakeWhenIdle();

        hasSucceededAfter("claim", "send", "reschedule", "claim", "reconcile", "complete");
    }

    @ParameterizedTest
    @CsvSource({"send, reschedule", "complete, complete"})
    void a_step_that_hangs_is_given_up(String step, String next) {
        Script hangs = new Script();
        try (WorkflowFixture hanging = WorkflowFixture.hanging(hangs, step)) {
            hanging.start(hanging.request);
            if (next.equals("reschedule")) {
                hanging.wakeWhenIdle();
            }

            assertThat(hanging.result().state()).isEqualTo("succeeded");
            assertThat(hangs.steps()).containsSequence(step, next).containsOnlyOnce("send");
        }
    }

    @Test
    void a_call_that_was_superseded_writes_nothing_and_claims_again_at_once() {
        script.on("send", report(Verdict.SUPERSEDED));

        succeedsAfter("claim", "send", "claim", "reconcile", "complete");
    }

    @Test
    void a_superseded_write_asks_how_things_stand() {
        script.on("claim", claimed(running(NextAction.RECONCILE, 2)), unclaimed(Result.CLOSED, returned(3)))
                .on("complete", WriteAnswer.SUPERSEDED);

        assertThat(fixture.run().state()).isEqualTo("returned");
        assertThat(script.steps()).containsExactly("accept", "claim", "reconcile", "complete", "claim");
    }

    @Test
    void a_write_whose_answer_was_lost_goes_on_from_the_row() {
        script.on("complete", new WriteAnswer(WriteAnswer.Result.ALREADY_APPLIED, succeeded(1), "completed"));

        succeedsAfter("claim", "send", "complete");
    }

    @Test
    void a_review_stays_open_until_it_is_woken_and_resolved() {
        script.on("send", report(Verdict.MANUAL_REVIEW));
        fixture.start(fixture.request);
        fixture.awaitIdle();
        assertThat(script.steps()).endsWith("manualReview");

        fixture.wakeWhenIdle();
        fixture.awaitIdle();
        script.stored(waiting(Duration.ZERO));
        fixture.wake();

        assertThat(fixture.result().state()).isEqualTo("succeeded");
        assertThat(script.steps()).endsWith("manualReview", "claim", "claim", "reconcile", "complete");
    }

    @ParameterizedTest
    @EnumSource(names = {"IN_REVIEW", "HELD"})
    void a_refund_that_operators_close_ends_its_run_at_the_next_wake_up(Result why) {
        RefundStatus row = why == Result.HELD ? held() : inReview();
        script.on("claim", unclaimed(why, row), unclaimed(Result.CLOSED, cancelled()));
        fixture.start(fixture.request);

        fixture.wakeWhenIdle();

        assertThat(fixture.result().state()).isEqualTo("cancelled");
        assertThat(script.steps()).containsExactly("accept", "claim", "claim");
    }

    @Test
    void a_closed_refund_that_is_started_again_answers_what_is_stored() {
        script.stored(succeeded(3));

        succeedsAfter("claim");
    }

    private void succeedsAfter(String... steps) {
        fixture.start(fixture.request);
        hasSucceededAfter(steps);
    }

    private void hasSucceededAfter(String... steps) {
        assertThat(fixture.outcome()).isEqualTo("succeeded re_1");
        assertThat(script.steps().stream().skip(1)).containsExactly(steps);
    }
}

package dev.refundfence.app.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.NextAction;
import dev.refundfence.engine.Reports;
import dev.refundfence.engine.ResultCode;
import dev.refundfence.engine.refund.rules.Decision;
import dev.refundfence.engine.refund.rules.Decision.Explanation;
import dev.refundfence.provider.ProviderEvent;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ProviderOutcome.Succeeded;
import dev.refundfence.provider.Response;
import dev.refundfence.provider.StopReason;
import dev.refundfence.refund.CallReport.Verdict;
import dev.refundfence.refund.Fence;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Each metric changes when its event happens, on a real database. */
@Tag("service")
@Tag("slow")
class RefundMetricsTest {

    private static final Response HEARD = new Response("ok", null, "{}");

    private final RefundScene scene = new RefundScene();

    @Test
    void repeated_request_is_not_counted_twice() {
        scene.payment("pay-1");

        scene.ask("r-1", "pay-1", 1500);
        scene.ask("r-1", "pay-1", 1500);
        scene.ask("r-1", "pay-1", 1501);

        assertThat(scene.count("refund.requests", "result", "accepted")).isEqualTo(1);
        assertThat(scene.count("refund.requests", "result", "operation_key_conflict"))
                .isEqualTo(1);
    }

    @Test
    void taking_over_refund_from_another_worker_increments_takeover_counter() {
        Fence lost = scene.claimed(scene.accepted());
        scene.claim(lost.jobId());
        assertThat(scene.count("refund.takeovers")).isZero();

        scene.takenOver(lost);

        assertThat(scene.count("refund.takeovers")).isEqualTo(1);
        assertThat(scene.count("refund.claims", "result", "claimed")).isEqualTo(2);
        assertThat(scene.count("refund.claims", "result", "busy")).isEqualTo(1);
    }

    @Test
    void rejected_writes_of_stale_worker_are_counted() {
        Fence lost = scene.sending();
        scene.takenOver(lost);

        scene.begin(lost, NextAction.SEND);
        scene.heard(lost, NextAction.SEND, new Succeeded("pr-1"));
        scene.writes.write(lost);

        assertThat(List.of(blocked("begin"), blocked("call_result"), blocked("write")))
                .containsOnly(1.0);
        assertThat(scene.count("refund.calls.rejected", "why", "superseded")).isEqualTo(1);
    }

    private double blocked(String cause) {
        return scene.count("refund.stale.attempts.blocked", "cause", cause);
    }

    @Test
    void write_by_the_current_worker_is_not_counted_as_stale() {
        Fence fence = scene.sending();

        scene.heard(fence, NextAction.SEND, new Succeeded("pr-1"));
        scene.writes.write(fence);

        assertThat(List.of(blocked("begin"), blocked("call_result"), blocked("write")))
                .containsOnly(0.0);
    }

    @Test
    void stale_write_counter_does_not_increase_when_a_retry_turns_out_to_be_unnecessary() {
        Fence fence = scene.sending();
        scene.heard(fence, NextAction.SEND, new Succeeded("pr-1"));

        assertThat(scene.writes.fenced().write(fence, Verdict.RESCHEDULE).newVerdict())
                .isEqualTo(Verdict.COMPLETE);

        assertThat(blocked("write")).isZero();
        assertThat(scene.registry.find("refund.time.to.close").timer()).isNull();
    }

    @Test
    void prevented_resend_is_counted_with_its_reason() {
        Fence first = scene.sending();
        scene.writes.force(
                first, new Decision.Reschedule(NextAction.SEND, Duration.ZERO, Explanation.because("no answer")));
        scene.change(first.jobId(), "first_sent_at = first_sent_at - INTERVAL 11 YEAR");

        Fence again = scene.claimed(first.jobId());
        assertThat(scene.begin(again, NextAction.SEND)).satisfies(ResultCode.stoppedBy(StopReason.LOOK_UP_FIRST));

        assertThat(scene.count("refund.calls.rejected", "why", "look_up_first")).isEqualTo(1);
    }

    @Test
    void provider_messages_about_known_and_unknown_refunds_are_counted_separately() {
        Fence fence = scene.sending();
        scene.heard(fence, NextAction.SEND, new Succeeded("pr-1"));
        scene.heard(fence, NextAction.SEND, new Succeeded("pr-1"));

        scene.engine.evidenceInbox.store(
                Reports.webhooks("ledger", "default", false),
                new ProviderEvent("e-1", ProviderEvent.RefundRef.NONE, send -> new Succeeded("pr-2"), HEARD));

        assertThat(scene.count("refund.observations", "kind", "send", "matched", "true"))
                .as("the same receipt is one piece of evidence")
                .isEqualTo(1);
        assertThat(scene.count("refund.observations", "kind", "event", "matched", "false"))
                .isEqualTo(1);
    }

    @Test
    void refund_duration_is_recorded_once_even_if_the_bank_returns_the_refund() {
        Fence fence = scene.sending();
        scene.change(fence.jobId(), "created_at = created_at - INTERVAL 1 HOUR");
        scene.heard(fence, NextAction.SEND, new Succeeded("pr-1"));

        scene.writes.write(fence);
        assertThat(scene.count("refund.returned")).isZero();
        scene.proven(fence, new ProviderOutcome.Failed("pr-1", "account_closed"));

        var closed = scene.registry.get("refund.time.to.close").timer();
        assertThat(closed.count()).as("coming back is no second end").isEqualTo(1);
        assertThat(closed.getId().getTag("state")).isEqualTo("succeeded");
        assertThat(closed.totalTime(TimeUnit.MINUTES)).isBetween(60.0, 61.0);
        assertThat(scene.count("refund.returned")).isEqualTo(1);
    }

    @Test
    void rejected_refund_request_records_no_duration() {
        scene.payment("pay-1");

        scene.ask("r-1", "pay-1", 2001);

        assertThat(scene.count("refund.requests", "result", "exceeds_refundable"))
                .isEqualTo(1);
        assertThat(scene.registry.find("refund.time.to.close").timer()).isNull();
    }

    @Test
    void counts_refunds_that_no_worker_picked_up_in_time() {
        long job = scene.accepted();
        assertThat(scene.admissions.admitDueWork()).hasSize(1);
        assertThat(scene.count("refund.admissions.expired")).isZero();

        scene.change(job, "wake_at = UTC_TIMESTAMP(6) - INTERVAL 1 SECOND");
        scene.admissions.admitDueWork();

        assertThat(scene.count("refund.admissions.expired")).isEqualTo(1);
    }
}

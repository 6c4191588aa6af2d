package dev.refundfence.app.metrics;

import dev.refundfence.provider.ReviewReason;
import dev.refundfence.provider.StopReason;
import dev.refundfence.refund.AcceptAnswer;
import dev.refundfence.refund.RefundState;
import dev.refundfence.refund.RefusalCode;
import dev.refundfence.refund.WriteAnswer;
import dev.refundfence.rules.BeginAnswer;
import dev.refundfence.store.database.MetricEvent;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.util.function.Consumer;
import org.springframework.stereotype.Component;

/** Turns the store's metric events into the meters listed in {@code docs/reference/metrics.md}. Thread-safe. */
@Component
class RefundMetrics implements Consumer<MetricEvent> {

    private static final Duration[] TIMES_TO_CLOSE = {
        Duration.ofSeconds(1),
        Duration.ofSeconds(5),
        Duration.ofSeconds(30),
        Duration.ofMinutes(1),
        Duration.ofMinutes(5),
        Duration.ofMinutes(30),
        Duration.ofHours(1),
        Duration.ofHours(6),
        Duration.ofDays(1),
        Duration.ofDays(7)
    };

    private final MeterRegistry registry;

    RefundMetrics(MeterRegistry registry) {
        this.registry = registry;
        // Register these counters at zero. Alerts fire on an increase, and Prometheus sees none in a counter that first
        // appears with the value 1.
        startAtZero("refund.requests", "answer", RefusalCode.DAILY_LIMIT_EXCEEDED.word());
        startAtZero("refund.requests", "answer", RefusalCode.SIGNATURE_MISSING.word());
        startAtZero("refund.requests", "answer", RefusalCode.SIGNATURE_INVALID.word());
        startAtZero("refund.takeovers");
        startAtZero("refund.returned");
        startAtZero("refund.key.expired");
        startAtZero("refund.admissions.expired");
        startAtZero("refund.stale.attempts.blocked", "cause", "write");
        startAtZero("refund.stale.attempts.blocked", "cause", "begin");
        startAtZero("refund.stale.attempts.blocked", "cause", "call_result");
    }

    private void startAtZero(String name, String... tags) {
        registry.counter(name, tags);
    }

    @Override
    public void accept(MetricEvent event) {
        switch (event) {
            case MetricEvent.RefundRequested asked -> onRequest(asked.answer());
            case MetricEvent.ClaimRequested claim ->
                count("refund.claims", "answer", claim.answer().result().word());
            case MetricEvent.CallRequested call -> onBeginCall(call.answer());
            case MetricEvent.WriteRequested write -> {
                if (write.answer().result() == WriteAnswer.Result.SUPERSEDED) {
                    count("refund.stale.attempts.blocked", "cause", "write");
                }
            }
            case MetricEvent.LateReply late -> count("refund.stale.attempts.blocked", "cause", "call_result");
            case MetricEvent.TakenOver taken -> count("refund.takeovers");
            case MetricEvent.EvidenceStored seen ->
                count("refund.observations", "kind", seen.kind(), "matched", String.valueOf(seen.matched()));
            case MetricEvent.StateChanged moved -> onMoved(moved);
            case MetricEvent.AdmissionExpired ranOut -> count("refund.admissions.expired");
        }
    }

    // Repeated requests are not counted.
    private void onRequest(AcceptAnswer answer) {
        switch (answer) {
            case AcceptAnswer.Accepted a -> count("refund.requests", "answer", "accepted");
            case AcceptAnswer.AlreadyAccepted a -> {}
            case AcceptAnswer.Refused r ->
                count("refund.requests", "answer", r.code().word());
            case AcceptAnswer.Conflict c -> count("refund.requests", "answer", "operation_key_conflict");
        }
    }

    private void onBeginCall(BeginAnswer answer) {
        switch (answer) {
            case BeginAnswer.Begun begun -> {}
            case BeginAnswer.ReadFirst read -> {}
            case BeginAnswer.AlreadyBegun copy -> count("refund.calls.refused", "why", "already_begun");
            case BeginAnswer.Superseded stale -> {
                count("refund.calls.refused", "why", "superseded");
                count("refund.stale.attempts.blocked", "cause", "begin");
            }
            case BeginAnswer.Refused refused -> {
                count("refund.calls.refused", "why", refused.reason().word());
                if (refused.reason() == StopReason.KEY_TOO_OLD) {
                    count("refund.key.expired");
                }
            }
        }
    }

    private void onMoved(MetricEvent.StateChanged moved) {
        if (moved.state() == RefundState.RETURNED) {
            count("refund.returned");
        } else if (moved.state().isClosed()) {
            Timer.builder("refund.time.to.close")
                    .tag("state", moved.state().word())
                    .serviceLevelObjectives(TIMES_TO_CLOSE)
                    .register(registry)
                    .record(moved.sinceAccepted());
        } else if (ReviewReason.NO_RESEND_GUARANTEE.word().equals(moved.reviewReason())) {
            // Most provider keys expire during an outage. The refund then goes to review without a refused send, so
            // onBeginCall does not count it.
            count("refund.key.expired");
        }
    }

    private void count(String name, String... tags) {
        registry.counter(name, tags).increment();
    }
}

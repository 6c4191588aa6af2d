package dev.refundfence.app.metrics;

import dev.refundfence.engine.db.MetricEvent;
import dev.refundfence.engine.types.BeginCallResult;
import dev.refundfence.provider.StopReason;
import dev.refundfence.refund.IntakeResult;
import dev.refundfence.refund.RefundState;
import dev.refundfence.refund.RejectionCode;
import dev.refundfence.refund.WriteResult;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.util.function.Consumer;
import org.springframework.stereotype.Component;

/** Turns the database layer's events about refunds into the meters of {@code docs/reference/metrics.md}. Thread-safe. */
@Component
class RefundMetrics implements Consumer<MetricEvent> {

    private static final Duration[] TIME_TO_CLOSE_BUCKETS = {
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
        startAtZero("refund.requests", "result", RejectionCode.DAILY_LIMIT_EXCEEDED.word());
        startAtZero("refund.requests", "result", RejectionCode.SIGNATURE_MISSING.word());
        startAtZero("refund.requests", "result", RejectionCode.SIGNATURE_INVALID.word());
        startAtZero("refund.takeovers");
        startAtZero("refund.returned");
        startAtZero("refund.calls.rejected", "why", StopReason.REQUEST_INVALID.word());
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
            case MetricEvent.RefundRequested asked -> countRefundRequest(asked.result());
            case MetricEvent.ClaimRequested claim ->
                increment("refund.claims", "result", claim.result().result().word());
            case MetricEvent.ProviderCallRequested call -> countCallIfRejected(call.result());
            case MetricEvent.ResultWriteRequested write -> {
                if (write.result().result() == WriteResult.Status.SUPERSEDED) {
                    increment("refund.stale.attempts.blocked", "cause", "write");
                }
            }
            case MetricEvent.LateResponse late -> increment("refund.stale.attempts.blocked", "cause", "call_result");
            case MetricEvent.ClaimTakenOver taken -> increment("refund.takeovers");
            case MetricEvent.EvidenceStored seen ->
                increment("refund.observations", "kind", seen.kind(), "matched", String.valueOf(seen.matched()));
            case MetricEvent.StateChanged moved -> recordStateChangeMetrics(moved);
            case MetricEvent.AdmissionExpired ranOut -> increment("refund.admissions.expired");
        }
    }

    // A repeat of a refund request that was already accepted is not counted.
    private void countRefundRequest(IntakeResult answer) {
        switch (answer) {
            case IntakeResult.Accepted a -> increment("refund.requests", "result", "accepted");
            case IntakeResult.AlreadyAccepted a -> {}
            case IntakeResult.Rejected r ->
                increment("refund.requests", "result", r.code().word());
            case IntakeResult.Conflict c -> increment("refund.requests", "result", "operation_key_conflict");
        }
    }

    private void countCallIfRejected(BeginCallResult answer) {
        switch (answer) {
            case BeginCallResult.Begun begun -> {}
            case BeginCallResult.AlreadySent copy -> increment("refund.calls.rejected", "why", "already_sent");
            case BeginCallResult.Superseded stale -> {
                increment("refund.calls.rejected", "why", "superseded");
                increment("refund.stale.attempts.blocked", "cause", "begin");
            }
            case BeginCallResult.Rejected rejected ->
                increment("refund.calls.rejected", "why", rejected.reason().word());
        }
    }

    private void recordStateChangeMetrics(MetricEvent.StateChanged moved) {
        if (moved.state() == RefundState.RETURNED) {
            increment("refund.returned");
        } else if (moved.state().isClosed()) {
            Timer.builder("refund.time.to.close")
                    .tag("state", moved.state().word())
                    .serviceLevelObjectives(TIME_TO_CLOSE_BUCKETS)
                    .register(registry)
                    .record(moved.sinceAccepted());
        }
    }

    private void increment(String name, String... tags) {
        registry.counter(name, tags).increment();
    }
}

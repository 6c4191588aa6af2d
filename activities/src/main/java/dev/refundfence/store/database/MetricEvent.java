package dev.refundfence.store.database;

import dev.refundfence.refund.AcceptAnswer;
import dev.refundfence.refund.ClaimAnswer;
import dev.refundfence.refund.RefundState;
import dev.refundfence.refund.WriteAnswer;
import dev.refundfence.rules.BeginAnswer;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * An event for the metrics. The result of a request is reported every time. A change is reported once, after its COMMIT
 * is confirmed, so it is not counted if that confirmation is lost.
 */
public sealed interface MetricEvent {

    /** A caller requested a refund, over HTTP or through Temporal. */
    record RefundRequested(AcceptAnswer answer) implements MetricEvent {}

    /** A worker tried to claim a refund. */
    record ClaimRequested(ClaimAnswer answer) implements MetricEvent {}

    /** A worker asked to begin the provider call of its claim. */
    record CallRequested(BeginAnswer answer) implements MetricEvent {}

    /** A worker tried to write the result of its claim. */
    record WriteRequested(WriteAnswer answer) implements MetricEvent {}

    /** A reply was stored after its claim had ended. */
    record LateReply() implements MetricEvent {}

    /** A claim took over an expired lease. */
    record TakenOver() implements MetricEvent {}

    /**
     * Evidence was stored.
     *
     * @param kind the value of {@code provider_observations.kind}
     * @param matched whether it belongs to a known refund
     */
    record EvidenceStored(String kind, boolean matched) implements MetricEvent {}

    /**
     * A refund made a transition that has an outgoing event. Not reported for new refunds, accepted or refused.
     *
     * @param reviewReason why it is in review; null unless it is
     * @param sinceAccepted how long after its acceptance, by the database's clock
     */
    record StateChanged(RefundState state, @Nullable String reviewReason, Duration sinceAccepted)
            implements MetricEvent {}

    /** An admission ran out before a claim used it, and the refund was admitted again. */
    record AdmissionExpired() implements MetricEvent {}
}

package dev.refundfence.engine.db;

import dev.refundfence.engine.types.BeginCallResult;
import dev.refundfence.refund.ClaimResult;
import dev.refundfence.refund.IntakeResult;
import dev.refundfence.refund.RefundState;
import dev.refundfence.refund.WriteResult;
import java.time.Duration;

/**
 * An event for the metrics. An event named {@code ...Requested} is reported for every request, whatever its result. A change in the
 * database is reported after its COMMIT is confirmed, so it is not counted if that confirmation is lost. A <em>claim</em> is a worker's
 * exclusive right, for the time of a lease, to make one provider call for a refund and to write the result.
 */
public sealed interface MetricEvent {

    /** A caller requested a refund, over HTTP or through Temporal. */
    record RefundRequested(IntakeResult result) implements MetricEvent {}

    /** A worker tried to claim a refund. */
    record ClaimRequested(ClaimResult result) implements MetricEvent {}

    /** A worker that has claimed a refund asked the database whether it may call the provider now. */
    record ProviderCallRequested(BeginCallResult result) implements MetricEvent {}

    /** A worker tried to write the result of its claim. */
    record ResultWriteRequested(WriteResult result) implements MetricEvent {}

    /** A provider's response was stored after the claim that made the call had ended. */
    record LateResponse() implements MetricEvent {}

    /** A worker claimed a refund whose previous claim's lease had expired. */
    record ClaimTakenOver() implements MetricEvent {}

    /**
     * A provider's response or webhook was stored.
     *
     * @param kind the value of {@code provider_observations.kind}
     * @param matched whether it belongs to a known refund
     */
    record EvidenceStored(String kind, boolean matched) implements MetricEvent {}

    /**
     * A refund changed its state in a way that its caller is notified of. Not reported for new refunds, accepted or rejected.
     *
     * @param sinceAccepted how long after its acceptance, by the database's clock
     */
    record StateChanged(RefundState state, Duration sinceAccepted) implements MetricEvent {}

    /** The dispatcher allowed a refund's next provider call a second time, because no worker had claimed the refund in time. */
    record AdmissionExpired() implements MetricEvent {}
}

package dev.refundfence.store.database;

import dev.refundfence.refund.AcceptAnswer;
import dev.refundfence.refund.BeginAnswer;
import dev.refundfence.refund.ClaimAnswer;
import dev.refundfence.refund.NextAction;
import dev.refundfence.refund.ProviderOutcome;
import dev.refundfence.refund.RefundState;
import dev.refundfence.refund.WriteAnswer;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * What is told to whoever counts. An answer is told each time that it is given; what changed a refund is told once, when its COMMIT was
 * confirmed. While COMMITs get lost, some of the latter is missing.
 */
public sealed interface MetricEvent {

    /** A refund was asked for, by whatever door. */
    record RefundRequested(AcceptAnswer answer) implements MetricEvent {}

    /** Somebody wanted to hold a refund. */
    record ClaimRequested(ClaimAnswer answer) implements MetricEvent {}

    /** The holder of a claim wanted to begin its call. */
    record CallRequested(BeginAnswer answer) implements MetricEvent {}

    /** One exchange with that provider took place. */
    record Called(String provider, NextAction kind, ProviderOutcome outcome) implements MetricEvent {}

    /** The holder of a claim wanted to write. */
    record WriteRequested(WriteAnswer answer) implements MetricEvent {}

    /** The reply to a call was stored whose hearer no longer holds the refund. */
    record LateReply() implements MetricEvent {}

    /** A refund whose lease was over has a new holder. */
    record TakenOver() implements MetricEvent {}

    /**
     * Evidence was stored.
     *
     * @param kind by which door it came, as in {@code provider_observations.kind}
     * @param matched whether it is of a refund that is known
     */
    record Observed(String kind, boolean matched) implements MetricEvent {}

    /**
     * A refund moved to a state that others are told of. What acceptance refused never moved.
     *
     * @param reviewReason why it is in review; null unless it is
     * @param sinceAccepted how long after its acceptance, by the database's clock
     */
    record Moved(RefundState state, @Nullable String reviewReason, Duration sinceAccepted) implements MetricEvent {}

    /** A refund was booked whose payment has given back more than was taken. */
    record Exceeded() implements MetricEvent {}

    /** The sweep started a run for a refund that had none. */
    record Swept() implements MetricEvent {}
}

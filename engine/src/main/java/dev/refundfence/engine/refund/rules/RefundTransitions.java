package dev.refundfence.engine.refund.rules;

import static dev.refundfence.refund.RefundState.CANCELLED;
import static dev.refundfence.refund.RefundState.FAILED;
import static dev.refundfence.refund.RefundState.MANUAL_REVIEW;
import static dev.refundfence.refund.RefundState.PAID_ANOTHER_WAY;
import static dev.refundfence.refund.RefundState.READY;
import static dev.refundfence.refund.RefundState.RETURNED;
import static dev.refundfence.refund.RefundState.RUNNING;
import static dev.refundfence.refund.RefundState.SUCCEEDED;

import dev.refundfence.engine.types.TransitionCause;
import dev.refundfence.refund.RefundState;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The state machine: every allowed transition, as an immutable table. {@code docs/reference/state-machine.md} is generated from it. */
public final class RefundTransitions {

    /**
     * An allowed change of state.
     *
     * @param from null for a new refund
     * @param event the type of the event to publish; null if no event is published
     */
    public record Row(
            @Nullable RefundState from,
            TransitionCause cause,
            RefundState to,
            @Nullable String event) {}

    private static final String PAID_ANOTHER_WAY_EVENT = "refund.paid_another_way";

    private static final List<Row> ROWS = List.of(
            new Row(null, TransitionCause.ACCEPTED, READY, "refund.accepted"),
            new Row(null, TransitionCause.REJECTED, FAILED, "refund.failed"),
            new Row(null, TransitionCause.CANCELLED, CANCELLED, "refund.cancelled"),
            new Row(null, TransitionCause.DECLARED, SUCCEEDED, null),
            new Row(READY, TransitionCause.CLAIMED, RUNNING, null),
            new Row(RUNNING, TransitionCause.TAKEN_OVER, RUNNING, null),
            new Row(RUNNING, TransitionCause.COMPLETED, SUCCEEDED, "refund.succeeded"),
            new Row(RUNNING, TransitionCause.RESCHEDULED, READY, null),
            new Row(RUNNING, TransitionCause.FAILED, FAILED, "refund.failed"),
            new Row(RUNNING, TransitionCause.DISPUTE_LOST, PAID_ANOTHER_WAY, PAID_ANOTHER_WAY_EVENT),
            new Row(RUNNING, TransitionCause.REVIEW, MANUAL_REVIEW, "refund.manual_review"),
            new Row(READY, TransitionCause.DATA_LOSS, MANUAL_REVIEW, "refund.manual_review"),
            new Row(READY, TransitionCause.CANCELLED, CANCELLED, "refund.cancelled"),
            new Row(MANUAL_REVIEW, TransitionCause.CANCELLED, CANCELLED, "refund.cancelled"),
            new Row(MANUAL_REVIEW, TransitionCause.REOPENED, READY, null),
            new Row(MANUAL_REVIEW, TransitionCause.LOOK_UP_AGAIN, READY, null),
            new Row(MANUAL_REVIEW, TransitionCause.SEND_AGAIN, READY, null),
            new Row(MANUAL_REVIEW, TransitionCause.BOTH_OWED, READY, null),
            new Row(MANUAL_REVIEW, TransitionCause.CONFIRM_SUCCEEDED, SUCCEEDED, "refund.succeeded"),
            new Row(MANUAL_REVIEW, TransitionCause.CONFIRM_NOTHING_MOVED, FAILED, "refund.failed"),
            new Row(MANUAL_REVIEW, TransitionCause.MANUAL_PAYOUT, PAID_ANOTHER_WAY, PAID_ANOTHER_WAY_EVENT),
            new Row(MANUAL_REVIEW, TransitionCause.ALREADY_PAID, PAID_ANOTHER_WAY, PAID_ANOTHER_WAY_EVENT),
            new Row(SUCCEEDED, TransitionCause.RETURNED, RETURNED, "refund.returned"),
            // Operators can correct a finished refund whose real outcome differs from the one that we reported. A new
            // event tells the caller about the correction.
            new Row(SUCCEEDED, TransitionCause.CONFIRM_SUCCEEDED, SUCCEEDED, "refund.succeeded"),
            new Row(FAILED, TransitionCause.CONFIRM_SUCCEEDED, SUCCEEDED, "refund.succeeded"),
            new Row(RETURNED, TransitionCause.CONFIRM_SUCCEEDED, SUCCEEDED, "refund.succeeded"),
            new Row(PAID_ANOTHER_WAY, TransitionCause.CONFIRM_SUCCEEDED, SUCCEEDED, "refund.succeeded"),
            new Row(CANCELLED, TransitionCause.CONFIRM_SUCCEEDED, SUCCEEDED, "refund.succeeded"),
            new Row(SUCCEEDED, TransitionCause.CONFIRM_NOTHING_MOVED, FAILED, "refund.failed"),
            new Row(PAID_ANOTHER_WAY, TransitionCause.CONFIRM_NOTHING_MOVED, FAILED, "refund.failed"),
            new Row(SUCCEEDED, TransitionCause.MANUAL_PAYOUT, PAID_ANOTHER_WAY, PAID_ANOTHER_WAY_EVENT),
            new Row(FAILED, TransitionCause.MANUAL_PAYOUT, PAID_ANOTHER_WAY, PAID_ANOTHER_WAY_EVENT),
            new Row(RETURNED, TransitionCause.MANUAL_PAYOUT, PAID_ANOTHER_WAY, PAID_ANOTHER_WAY_EVENT),
            new Row(PAID_ANOTHER_WAY, TransitionCause.MANUAL_PAYOUT, PAID_ANOTHER_WAY, PAID_ANOTHER_WAY_EVENT),
            new Row(PAID_ANOTHER_WAY, TransitionCause.ALREADY_PAID, PAID_ANOTHER_WAY, PAID_ANOTHER_WAY_EVENT),
            new Row(FAILED, TransitionCause.ALREADY_PAID, PAID_ANOTHER_WAY, PAID_ANOTHER_WAY_EVENT),
            new Row(RETURNED, TransitionCause.ALREADY_PAID, PAID_ANOTHER_WAY, PAID_ANOTHER_WAY_EVENT),
            // Only an operator's refund that had taken the place of an inbox item.
            new Row(CANCELLED, TransitionCause.MANUAL_PAYOUT, PAID_ANOTHER_WAY, PAID_ANOTHER_WAY_EVENT),
            new Row(CANCELLED, TransitionCause.ALREADY_PAID, PAID_ANOTHER_WAY, PAID_ANOTHER_WAY_EVENT));

    private record StateAndCause(@Nullable RefundState from, TransitionCause cause) {}

    // The collector rejects two rows for the same state and cause.
    private static final Map<StateAndCause, Row> TABLE = ROWS.stream()
            .collect(Collectors.toUnmodifiableMap(row -> new StateAndCause(row.from(), row.cause()), row -> row));

    private RefundTransitions() {}

    public static List<Row> rows() {
        return ROWS;
    }

    /** Returns the row for this state and cause. Throws {@link IllegalStateException} if there is none, which indicates a bug. */
    public static Row require(@Nullable RefundState from, TransitionCause cause) {
        Row row = TABLE.get(new StateAndCause(from, cause));
        if (row == null) {
            throw new IllegalStateException(
                    "no transition from " + (from == null ? "nothing" : from.word()) + " by " + cause.word());
        }
        return row;
    }
}

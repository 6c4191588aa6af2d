package dev.refundfence.rules;

import static dev.refundfence.refund.RefundState.CANCELLED;
import static dev.refundfence.refund.RefundState.FAILED;
import static dev.refundfence.refund.RefundState.MANUAL_REVIEW;
import static dev.refundfence.refund.RefundState.READY;
import static dev.refundfence.refund.RefundState.RETURNED;
import static dev.refundfence.refund.RefundState.RUNNING;
import static dev.refundfence.refund.RefundState.SUCCEEDED;

import dev.refundfence.refund.RefundState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The state machine: every allowed transition, as an immutable table. {@code docs/reference/state-machine.md} is generated from it. */
public final class RefundTransitions {

    /**
     * One allowed change.
     *
     * @param from the state before; null for a refund that was not stored yet
     * @param cause why
     * @param to the state after
     * @param money what it does to the payment's balance
     * @param event the type of the outgoing event; null for none
     */
    public record Row(
            @Nullable RefundState from,
            Cause cause,
            RefundState to,
            Booking money,
            @Nullable String event) {}

    /** What a transition does to its payment's balance. */
    public enum Booking {
        /** Nothing. */
        NONE,
        /** Reserves the amount, if the payment has room. */
        RESERVE,
        /** Turns the reservation into a refunded amount. */
        BOOK,
        /** Frees the reserved amount. */
        RELEASE,
        /** Computes the balance anew from the payment's refunds and outflows. */
        RECOUNT
    }

    private static final String PAID_ANOTHER_WAY = "refund.paid_another_way";

    private static final List<Row> ROWS = List.of(
            new Row(null, Cause.ACCEPTED, READY, Booking.RESERVE, "refund.accepted"),
            new Row(null, Cause.REFUSED, FAILED, Booking.NONE, "refund.failed"),
            new Row(READY, Cause.CLAIMED, RUNNING, Booking.NONE, null),
            new Row(RUNNING, Cause.TAKEN_OVER, RUNNING, Booking.NONE, null),
            new Row(RUNNING, Cause.COMPLETED, SUCCEEDED, Booking.BOOK, "refund.succeeded"),
            new Row(RUNNING, Cause.RESCHEDULED, READY, Booking.NONE, null),
            new Row(RUNNING, Cause.FAILED, FAILED, Booking.RELEASE, "refund.failed"),
            new Row(RUNNING, Cause.REVIEW, MANUAL_REVIEW, Booking.NONE, "refund.manual_review"),
            new Row(READY, Cause.CANCELLED, CANCELLED, Booking.RELEASE, "refund.cancelled"),
            new Row(MANUAL_REVIEW, Cause.CANCELLED, CANCELLED, Booking.RELEASE, "refund.cancelled"),
            new Row(MANUAL_REVIEW, Cause.REOPENED, READY, Booking.NONE, null),
            new Row(MANUAL_REVIEW, Cause.LOOK_UP_AGAIN, READY, Booking.NONE, null),
            new Row(MANUAL_REVIEW, Cause.SEND_AGAIN, READY, Booking.NONE, null),
            new Row(MANUAL_REVIEW, Cause.BOTH_OWED, READY, Booking.NONE, null),
            new Row(MANUAL_REVIEW, Cause.CONFIRM_SUCCEEDED, SUCCEEDED, Booking.RECOUNT, "refund.succeeded"),
            new Row(MANUAL_REVIEW, Cause.CONFIRM_NOTHING_MOVED, FAILED, Booking.RELEASE, "refund.failed"),
            new Row(MANUAL_REVIEW, Cause.PAID_ANOTHER_WAY, FAILED, Booking.RECOUNT, PAID_ANOTHER_WAY),
            new Row(MANUAL_REVIEW, Cause.ALREADY_PAID, FAILED, Booking.RECOUNT, PAID_ANOTHER_WAY),
            new Row(SUCCEEDED, Cause.RETURNED, RETURNED, Booking.RECOUNT, "refund.returned"),
            // Operators tell the caller what the outflows of a closed refund say.
            new Row(SUCCEEDED, Cause.CONFIRM_SUCCEEDED, SUCCEEDED, Booking.RECOUNT, "refund.succeeded"),
            new Row(FAILED, Cause.CONFIRM_SUCCEEDED, SUCCEEDED, Booking.RECOUNT, "refund.succeeded"),
            new Row(RETURNED, Cause.CONFIRM_SUCCEEDED, SUCCEEDED, Booking.RECOUNT, "refund.succeeded"),
            new Row(CANCELLED, Cause.CONFIRM_SUCCEEDED, SUCCEEDED, Booking.RECOUNT, "refund.succeeded"),
            new Row(SUCCEEDED, Cause.CONFIRM_NOTHING_MOVED, FAILED, Booking.RECOUNT, "refund.failed"),
            new Row(FAILED, Cause.CONFIRM_NOTHING_MOVED, FAILED, Booking.RECOUNT, "refund.failed"),
            new Row(RETURNED, Cause.CONFIRM_NOTHING_MOVED, RETURNED, Booking.RECOUNT, "refund.returned"),
            new Row(SUCCEEDED, Cause.PAID_ANOTHER_WAY, RETURNED, Booking.RECOUNT, PAID_ANOTHER_WAY),
            new Row(FAILED, Cause.PAID_ANOTHER_WAY, FAILED, Booking.RECOUNT, PAID_ANOTHER_WAY),
            new Row(RETURNED, Cause.PAID_ANOTHER_WAY, RETURNED, Booking.RECOUNT, PAID_ANOTHER_WAY),
            new Row(FAILED, Cause.ALREADY_PAID, FAILED, Booking.RECOUNT, PAID_ANOTHER_WAY),
            new Row(RETURNED, Cause.ALREADY_PAID, RETURNED, Booking.RECOUNT, PAID_ANOTHER_WAY));

    /** The table's key. */
    record Before(@Nullable RefundState from, Cause cause) {}

    private static final Map<Before, Row> TABLE = tabulate(ROWS);

    private RefundTransitions() {}

    /** All rows, in the order of a refund's life. */
    public static List<Row> rows() {
        return ROWS;
    }

    /** The row for that state and cause. Throws {@link IllegalStateException} if there is none, which is a bug in the calling code. */
    public static Row of(@Nullable RefundState from, Cause cause) {
        Row row = TABLE.get(new Before(from, cause));
        if (row == null) {
            throw new IllegalStateException(
                    "no transition from " + (from == null ? "nothing" : from.word()) + " by " + cause.word());
        }
        return row;
    }

    /** Refuses two rows for the same state and cause. */
    static Map<Before, Row> tabulate(List<Row> rows) {
        Map<Before, Row> table = new HashMap<>();
        for (Row row : rows) {
            if (table.put(new Before(row.from(), row.cause()), row) != null) {
                throw new IllegalStateException("two transitions for " + row);
            }
        }
        return Map.copyOf(table);
    }
}

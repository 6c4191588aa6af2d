package dev.refundfence.engine.batch;

import dev.refundfence.core.LowerCaseEnum;
import dev.refundfence.core.RefundKey;
import dev.refundfence.refund.RefundState;
import org.jspecify.annotations.Nullable;

/**
 * A checked line, and where its customer's money is. Unlike {@link LineResult#outcome}, the status looks beyond the line's own batch. For
 * example, a line of a cancelled batch is not simply unpaid while a corrected file is about to pay it. Immutable.
 *
 * @param refund null unless the status is {@code REQUESTED}
 * @param replacedBy null unless the status is {@code REPLACED}
 * @param hasOwnKey false if the line has no valid key, or if its key also names another line's refund, which a withdrawal would cancel
 */
public record FoundLine(
        Batch batch,
        LineResult line,
        Status status,
        @Nullable Refund refund,
        @Nullable Position replacedBy,
        boolean hasOwnKey) {

    /** Identifies a line. {@code line} is its {@link LineResult#line}. */
    public record Position(long batchId, int line) {}

    /** The latest refund for the line. Another batch, or the caller itself, may have requested it. */
    public record Refund(RefundKey key, RefundState state) {}

    public enum Status implements LowerCaseEnum {
        /** A refund exists for the line. See that refund for the status. */
        REQUESTED,
        /** The line becomes a refund when its turn comes. */
        WAITING,
        /** The line becomes a refund after its batch is resumed. */
        PAUSED,
        /** The batch has not been started. */
        NOT_APPROVED,
        /** Another line takes precedence: one in a newer or corrected file, or an earlier line in this file with the same key. */
        REPLACED,
        /** An operator has marked the unpaid line as handled, or has confirmed that it is not owed. */
        HANDLED,
        /** A corrected file has replaced the line's batch, and does not have the line. */
        DROPPED,
        /** The batch was cancelled before the line's turn. */
        CANCELLED,
        /** The batch was started without confirming a warning of the line. */
        NOT_CONFIRMED,
        /** The line has an error, which {@link LineResult#code} names. */
        REJECTED,
        /** The caller or an operator has cancelled the line's key. No file can pay it. */
        WITHDRAWN,
        /** The whole payment had already gone back to the customer when the line was checked. */
        ALREADY_REFUNDED,
        /** The line was skipped as already refunded, but some of that money has come back since. */
        EARLIER_MONEY_RETURNED,
        /** The line asks for no refund, or repeats an earlier line of a batch that has not been started. */
        LEFT_OUT
    }

    public Position position() {
        return new Position(batch.id(), line.line());
    }

    /**
     * The order number and the customer, as in {@code #1001 · jane@example.com}; null if the line has neither, or is erased. It may be
     * personal data, so keep it out of logs and URLs.
     */
    public @Nullable String name() {
        return nameOf(line.orderNumber(), line.customer());
    }

    static @Nullable String nameOf(@Nullable String orderNumber, @Nullable String customer) {
        if (orderNumber == null) {
            return customer;
        }
        return customer == null ? orderNumber : orderNumber + " · " + customer;
    }

    /** Whether a started batch is still going to request the line's refund. */
    public boolean isWaiting() {
        return status == Status.WAITING || status == Status.PAUSED;
    }
}

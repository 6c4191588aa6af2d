package dev.refundfence.engine.books;

import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;

import dev.refundfence.core.Money;
import dev.refundfence.engine.books.rules.PaymentBooks;
import dev.refundfence.engine.types.Requester;
import dev.refundfence.refund.RefundState;
import dev.refundfence.refund.ValidRefundRequest;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jooq.DataType;
import org.jooq.Field;
import org.jooq.Record;
import org.jooq.impl.DSL;
import org.jooq.impl.SQLDataType;
import org.jspecify.annotations.Nullable;

/** Converts selected columns of {@code refund_jobs} to what the rules about a payment need. */
public final class RefundColumns {

    private static final Field<Boolean> NO_SEND_EXECUTED = aggregateOfSends(
                    "MIN(COALESCE(outcome, '') IN ('not_sent', 'declined'))", SQLDataType.BOOLEAN)
            .as("turned_away");

    private static final Field<Instant> LAST_UNANSWERED_SEND_AT = aggregateOfSends(
                    "MAX(IF(COALESCE(outcome, 'unknown') = 'unknown', called_at, NULL))",
                    REFUND_JOBS.CREATED_AT.getDataType())
            .as("last_unanswered_at");

    /** The columns that {@link #toRefund(Record)} reads. */
    static final List<Field<?>> OF_BOOKS = List.of(
            NO_SEND_EXECUTED,
            LAST_UNANSWERED_SEND_AT,
            REFUND_JOBS.ID,
            REFUND_JOBS.PAYMENT_ID,
            REFUND_JOBS.OPERATION_KEY,
            REFUND_JOBS.AMOUNT_MINOR,
            REFUND_JOBS.CURRENCY,
            REFUND_JOBS.CREATED_AT,
            REFUND_JOBS.CLOSED_AT,
            REFUND_JOBS.BATCH_ID,
            REFUND_JOBS.APPROVED_DIGEST,
            REFUND_JOBS.SEEN_MINOR,
            REFUND_JOBS.REQUESTED_BY,
            REFUND_JOBS.STATE,
            REFUND_JOBS.FIRST_SENT_AT,
            REFUND_JOBS.REJECTED,
            REFUND_JOBS.ENDED_UNPAID,
            REFUND_JOBS.PROVIDER_REFUND_ID,
            REFUND_JOBS.MOVED_MINOR,
            REFUND_JOBS.MOVED_CURRENCY);

    private RefundColumns() {}

    /** A subquery that aggregates over the sends that were started for the selected refund. */
    private static <T> Field<T> aggregateOfSends(String aggregate, DataType<T> type) {
        return DSL.field(
                "(SELECT " + aggregate
                        + " FROM refund_attempts WHERE job_id = {0} AND kind = 'send' AND called_at IS NOT NULL)",
                type,
                REFUND_JOBS.ID);
    }

    static PaymentBooks.Refund toRefund(Record row) {
        return toRefund(row, Boolean.TRUE.equals(row.get(NO_SEND_EXECUTED)), row.get(LAST_UNANSWERED_SEND_AT));
    }

    /** Converts a row of {@code refund_jobs}. {@link PaymentBooks.Refund} explains the other parameters. */
    // Column by column, because Record.into(REFUND_JOBS) searches slowly for every column that was not selected.
    public static PaymentBooks.Refund toRefund(Record row, boolean noSendExecuted, @Nullable Instant lastUnansweredAt) {
        RefundState state = row.get(REFUND_JOBS.STATE);
        long amountMinor = row.get(REFUND_JOBS.AMOUNT_MINOR);

        return new PaymentBooks.Refund(
                row.get(REFUND_JOBS.ID),
                row.get(REFUND_JOBS.OPERATION_KEY),
                amountMinor,
                requester(row),
                row.get(REFUND_JOBS.SEEN_MINOR),
                state,
                row.get(REFUND_JOBS.FIRST_SENT_AT) != null,
                noSendExecuted,
                lastUnansweredAt,
                row.get(REFUND_JOBS.REJECTED),
                row.get(REFUND_JOBS.ENDED_UNPAID),
                state == RefundState.SUCCEEDED
                        ? new PaymentBooks.RecordedPayout(
                                row.get(REFUND_JOBS.PROVIDER_REFUND_ID),
                                Objects.requireNonNullElse(
                                        paidAmountReportedToCaller(row),
                                        new Money(amountMinor, row.get(REFUND_JOBS.CURRENCY))))
                        : null,
                row.get(REFUND_JOBS.CREATED_AT),
                row.get(REFUND_JOBS.CLOSED_AT));
    }

    /**
     * Returns the amount that we last reported to the caller as paid for this refund, even if it was returned later. Null if we never
     * reported it as paid.
     */
    public static @Nullable Money paidAmountReportedToCaller(Record job) {
        Long minor = job.get(REFUND_JOBS.MOVED_MINOR);
        return minor == null
                ? null
                : new Money(
                        minor,
                        Objects.requireNonNullElse(job.get(REFUND_JOBS.MOVED_CURRENCY), job.get(REFUND_JOBS.CURRENCY)));
    }

    public static Requester requester(Record job) {

        String operator = job.get(REFUND_JOBS.REQUESTED_BY);
        Long batchId = job.get(REFUND_JOBS.BATCH_ID);
        if (batchId != null) {
            return new Requester.Batch(batchId, operator, job.get(REFUND_JOBS.APPROVED_DIGEST) != null);
        }
        return operator == null ? Requester.SHOP : new Requester.Operator(operator);
    }

    /** Whether the refund in this row of {@code refund_jobs} was requested for the payment's whole remaining balance. */
    public static boolean asksForAll(Record job) {
        return ValidRefundRequest.hashOfAll(job.get(REFUND_JOBS.PAYMENT_ID), job.get(REFUND_JOBS.CURRENCY))
                .equals(job.get(REFUND_JOBS.REQUEST_HASH));
    }
}

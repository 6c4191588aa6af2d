package dev.refundfence.store.operations;

import static dev.refundfence.schema.Tables.OUTSIDE_MONEY;
import static dev.refundfence.schema.Tables.PAYMENTS;
import static dev.refundfence.schema.Tables.PAYMENT_REFUNDS;
import static dev.refundfence.schema.Tables.REFUND_JOBS;
import static dev.refundfence.schema.Tables.REVIEW_RESOLUTIONS;

import dev.refundfence.refund.RefundState;
import dev.refundfence.store.database.Transactions;
import dev.refundfence.store.payment.Balances;
import dev.refundfence.store.payment.OutsideMoney;
import dev.refundfence.store.review.Resolution;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.Record1;
import org.jooq.Select;
import org.jooq.impl.DSL;

/** Checks that payments, refunds and bookings agree with each other. Changes nothing. Thread-safe. */
public final class BookAudit {

    /** The states in which a refund's amount is reserved. */
    private static final List<String> RESERVING =
            List.of(RefundState.READY.word(), RefundState.RUNNING.word(), RefundState.MANUAL_REVIEW.word());

    /** The states in which a refund has a booking. */
    private static final List<String> BOOKED = List.of(RefundState.SUCCEEDED.word(), RefundState.RETURNED.word());

    private final Transactions transactions;

    public BookAudit(Transactions transactions) {
        this.transactions = transactions;
    }

    /**
     * An inconsistency in the books.
     *
     * @param what a balance column, {@code payment_refunds}, {@code outside_money} or {@code number of payments}
     * @param where the payment or refund, with its scope
     * @param recomputed what the other rows give; minor units
     * @param stored what is stored; minor units
     */
    public record BookDifference(String what, String where, long recomputed, long stored) {}

    /**
     * Compares each payment's balance with its refunds, and each success with its booking; empty if all agree. Each
     * comparison is one statement, so refunds may be written meanwhile.
     */
    public List<BookDifference> differences() {
        return transactions.read(sql -> {
            List<BookDifference> found = new ArrayList<>(balances(sql));
            found.addAll(successesWithoutRow(sql));
            found.addAll(rowsWithoutSuccess(sql));
            found.addAll(refundsWithoutPayment(sql));
            found.addAll(countedTwice(sql));
            found.addAll(transfers(sql));
            return found;
        });
    }

    private static List<BookDifference> balances(DSLContext sql) {
        Field<BigDecimal> reserved = orZero(DSL.select(DSL.sum(REFUND_JOBS.AMOUNT_MINOR))
                .from(REFUND_JOBS)
                .where(REFUND_JOBS.SCOPE.eq(PAYMENTS.SCOPE))
                .and(REFUND_JOBS.PAYMENT_ID.eq(PAYMENTS.PAYMENT_ID))
                .and(REFUND_JOBS.STATE.in(RESERVING)));
        Field<BigDecimal> refunded = orZero(DSL.select(DSL.sum(Balances.COUNTED))
                .from(PAYMENT_REFUNDS)
                .where(PAYMENT_REFUNDS.SCOPE.eq(PAYMENTS.SCOPE))
                .and(PAYMENT_REFUNDS.PAYMENT_ID.eq(PAYMENTS.PAYMENT_ID))
                .and(PAYMENT_REFUNDS.RETURNED_AT.isNull()));
        Field<BigDecimal> outside = orZero(DSL.select(DSL.sum(OUTSIDE_MONEY.COUNTED_MINOR))
                .from(OUTSIDE_MONEY)
                .where(OUTSIDE_MONEY.SCOPE.eq(PAYMENTS.SCOPE))
                .and(OUTSIDE_MONEY.PAYMENT_ID.eq(PAYMENTS.PAYMENT_ID))
                .and(OutsideMoney.COUNTS));
        Field<Long> excess = DSL.greatest(
                DSL.inline(0L),
                PAYMENTS.RESERVED_MINOR
                        .plus(PAYMENTS.REFUNDED_MINOR)
                        .plus(PAYMENTS.OUTSIDE_MINOR)
                        .minus(PAYMENTS.CAPTURED_MINOR));
        List<BookDifference> found =
                new ArrayList<>(differing(sql, PAYMENTS.RESERVED_MINOR, reserved.coerce(Long.class)));
        found.addAll(differing(sql, PAYMENTS.REFUNDED_MINOR, refunded.coerce(Long.class)));
        found.addAll(differing(sql, PAYMENTS.OUTSIDE_MINOR, outside.coerce(Long.class)));
        found.addAll(differing(sql, PAYMENTS.EXCESS_MINOR, excess));
        return found;
    }

    private static List<BookDifference> differing(DSLContext sql, Field<Long> stored, Field<Long> recomputed) {
        return sql.select(PAYMENTS.SCOPE, PAYMENTS.PAYMENT_ID, recomputed, stored)
                .from(PAYMENTS)
                .where(stored.ne(recomputed))
                .fetch(row -> new BookDifference(
                        stored.getName(), "payment " + row.value1() + "/" + row.value2(), row.value3(), row.value4()));
    }

    /** Provider refunds that count both as ours and as outside refunds. */
    private static List<BookDifference> countedTwice(DSLContext sql) {
        return sql.select(OUTSIDE_MONEY.SCOPE, OUTSIDE_MONEY.PAYMENT_ID, OUTSIDE_MONEY.COUNTED_MINOR)
                .from(OUTSIDE_MONEY)
                .join(PAYMENT_REFUNDS)
                .on(PAYMENT_REFUNDS.SCOPE.eq(OUTSIDE_MONEY.SCOPE))
                .and(PAYMENT_REFUNDS.PAYMENT_ID.eq(OUTSIDE_MONEY.PAYMENT_ID))
                .and(PAYMENT_REFUNDS.PROVIDER_REFUND_ID.eq(OUTSIDE_MONEY.REFERENCE))
                .where(OUTSIDE_MONEY.KIND.eq(OutsideMoney.Kind.REFUND.word()))
                .and(OutsideMoney.COUNTS)
                .fetch(row -> new BookDifference(
                        "outside_money", "payment " + row.value1() + "/" + row.value2(), 0, row.value3()));
    }

    /** Refunds that were paid another way without a transfer of their amount, and transfers that no two operators recorded. */
    private static List<BookDifference> transfers(DSLContext sql) {
        Condition isRecorded = REFUND_JOBS.ID.in(DSL.select(REVIEW_RESOLUTIONS.JOB_ID)
                .from(REVIEW_RESOLUTIONS)
                .where(REVIEW_RESOLUTIONS.RESOLUTION.eq(Resolution.PAID_ANOTHER_WAY.word()))
                .and(REVIEW_RESOLUTIONS.APPROVED_BY.isNotNull()));
        Condition isTransfer =
                OUTSIDE_MONEY.KIND.eq(OutsideMoney.Kind.TRANSFER.word()).and(OutsideMoney.COUNTS);
        Condition isItsOwn = OUTSIDE_MONEY
                .SCOPE
                .eq(REFUND_JOBS.SCOPE)
                .and(OUTSIDE_MONEY.PAYMENT_ID.eq(REFUND_JOBS.PAYMENT_ID))
                .and(OUTSIDE_MONEY.REFERENCE.eq(REFUND_JOBS.OPERATION_KEY));
        Field<Long> booked = DSL.coalesce(OUTSIDE_MONEY.COUNTED_MINOR, DSL.inline(0L));
        return sql.select(REFUND_JOBS.SCOPE, REFUND_JOBS.OPERATION_KEY, REFUND_JOBS.AMOUNT_MINOR, booked)
                .from(REFUND_JOBS)
                .leftJoin(OUTSIDE_MONEY)
                .on(isItsOwn, isTransfer)
                .where(isRecorded, booked.ne(REFUND_JOBS.AMOUNT_MINOR))
                .unionAll(DSL.select(OUTSIDE_MONEY.SCOPE, OUTSIDE_MONEY.REFERENCE, DSL.inline(0L), booked)
                        .from(OUTSIDE_MONEY)
                        .where(isTransfer)
                        .andNotExists(DSL.selectOne().from(REFUND_JOBS).where(isItsOwn, isRecorded)))
                .fetch(row -> new BookDifference(
                        "outside_money", "refund " + row.value1() + "/" + row.value2(), row.value3(), row.value4()));
    }

    private static List<BookDifference> refundsWithoutPayment(DSLContext sql) {
        return sql.select(REFUND_JOBS.SCOPE, REFUND_JOBS.OPERATION_KEY)
                .from(REFUND_JOBS)
                .whereNotExists(DSL.selectOne()
                        .from(PAYMENTS)
                        .where(PAYMENTS.SCOPE.eq(REFUND_JOBS.SCOPE))
                        .and(PAYMENTS.PAYMENT_ID.eq(REFUND_JOBS.PAYMENT_ID)))
                .fetch(row ->
                        new BookDifference("number of payments", "refund " + row.value1() + "/" + row.value2(), 1, 0));
    }

    /** Succeeded refunds whose booking is missing or has another amount. */
    private static List<BookDifference> successesWithoutRow(DSLContext sql) {
        Field<Long> booked = DSL.coalesce(PAYMENT_REFUNDS.AMOUNT_MINOR, DSL.inline(0L));
        Field<Long> moved = DSL.coalesce(confirmed(), REFUND_JOBS.AMOUNT_MINOR);
        return sql.select(REFUND_JOBS.SCOPE, REFUND_JOBS.OPERATION_KEY, moved, booked)
                .from(REFUND_JOBS)
                .leftJoin(PAYMENT_REFUNDS)
                .on(PAYMENT_REFUNDS.JOB_ID.eq(REFUND_JOBS.ID))
                .where(REFUND_JOBS.STATE.in(BOOKED))
                .and(booked.ne(moved))
                .fetch(row -> ofRefund(row.value1() + "/" + row.value2(), row.value3(), row.value4()));
    }

    /** The amount that an operator confirmed; null if none was given. */
    private static Field<Long> confirmed() {
        return DSL.field(DSL.select(REVIEW_RESOLUTIONS.MOVED_MINOR)
                .from(REVIEW_RESOLUTIONS)
                .where(REVIEW_RESOLUTIONS.JOB_ID.eq(REFUND_JOBS.ID))
                .and(REVIEW_RESOLUTIONS.RESOLUTION.eq(Resolution.CONFIRM_SUCCEEDED.word()))
                .and(REVIEW_RESOLUTIONS.APPLIED_AT.isNotNull()));
    }

    /** Bookings whose refund is missing or did not succeed. */
    private static List<BookDifference> rowsWithoutSuccess(DSLContext sql) {
        return sql.select(
                        PAYMENT_REFUNDS.JOB_ID,
                        REFUND_JOBS.SCOPE,
                        REFUND_JOBS.OPERATION_KEY,
                        PAYMENT_REFUNDS.AMOUNT_MINOR)
                .from(PAYMENT_REFUNDS)
                .leftJoin(REFUND_JOBS)
                .on(REFUND_JOBS.ID.eq(PAYMENT_REFUNDS.JOB_ID))
                .where(REFUND_JOBS.ID.isNull().or(REFUND_JOBS.STATE.notIn(BOOKED)))
                .fetch(row -> ofRefund(
                        row.value2() == null ? "job " + row.value1() : row.value2() + "/" + row.value3(),
                        0,
                        row.value4()));
    }

    private static BookDifference ofRefund(String name, long recomputed, long stored) {
        return new BookDifference("payment_refunds", "refund " + name, recomputed, stored);
    }

    private static Field<BigDecimal> orZero(Select<Record1<BigDecimal>> sum) {
        return DSL.coalesce(DSL.field(sum), DSL.inline(BigDecimal.ZERO));
    }
}

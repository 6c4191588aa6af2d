package dev.refundfence.store.settlement;

import static dev.refundfence.schema.Tables.PAYMENT_REFUNDS;
import static dev.refundfence.schema.Tables.REFUND_JOBS;
import static dev.refundfence.schema.Tables.SETTLEMENT_FILES;
import static dev.refundfence.schema.Tables.SETTLEMENT_LINES;

import dev.refundfence.refund.Money;
import dev.refundfence.refund.RefundState;
import dev.refundfence.refund.SettlementLine;
import dev.refundfence.store.database.Transactions;
import dev.refundfence.store.settlement.SettlementFile.Content;
import dev.refundfence.store.settlement.Statement.InBooks;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.Table;
import org.jooq.impl.DSL;

/** Finds our booked refunds and returns that no file of the account has. */
record AbsentRefunds(Transactions transactions, Content account) {

    // Bookings that one statement checks, so that it ends long before the socket's time-out.
    private static final int RANGE = 10_000;

    /**
     * @param isReturn whether what is absent is the refund's return
     * @param since when the absent refund or return was booked
     */
    record Absent(String providerRefundId, InBooks books, boolean isReturn, Instant since) {}

    /** Passes on the refunds that were booked in this time, ends included, oldest first. No transaction is open meanwhile. */
    void forEachBatch(Instant since, Instant until, Consumer<List<Absent>> action) {
        Instant next = since;
        while (!next.isAfter(until)) {
            Instant from = next;
            Instant to = transactions.read(sql -> sql.select(PAYMENT_REFUNDS.COMPLETED_AT)
                    .from(PAYMENT_REFUNDS)
                    .where(PAYMENT_REFUNDS.COMPLETED_AT.between(from, until))
                    .orderBy(PAYMENT_REFUNDS.COMPLETED_AT)
                    .offset(RANGE)
                    .limit(1)
                    .fetchOptional(PAYMENT_REFUNDS.COMPLETED_AT)
                    .orElse(until));
            Table<?> bookings = PAYMENT_REFUNDS
                    .forceIndex("ix_payment_refunds_completed")
                    .straightJoin(REFUND_JOBS)
                    .on(REFUND_JOBS.ID.eq(PAYMENT_REFUNDS.JOB_ID));
            action.accept(transactions.read(
                    sql -> select(sql, bookings, PAYMENT_REFUNDS.COMPLETED_AT.between(from, to), false)));
            next = to.plus(1, ChronoUnit.MICROS);
        }
    }

    /** The returns that were booked in this time, however old their refunds are. Returns are rare, so all are checked. */
    List<Absent> returns(Instant since, Instant until) {
        Table<?> returned = REFUND_JOBS
                .forceIndex("ix_refund_jobs_provider_state")
                .straightJoin(PAYMENT_REFUNDS)
                .on(REFUND_JOBS.ID.eq(PAYMENT_REFUNDS.JOB_ID), REFUND_JOBS.STATE.eq(RefundState.RETURNED.word()));
        return transactions.read(sql -> select(sql, returned, PAYMENT_REFUNDS.RETURNED_AT.between(since, until), true));
    }

    /** What is absent of the refund with this id. */
    List<Absent> of(DSLContext sql, String providerRefundId) {
        Table<?> bookings = REFUND_JOBS.join(PAYMENT_REFUNDS).on(REFUND_JOBS.ID.eq(PAYMENT_REFUNDS.JOB_ID));
        Condition which = REFUND_JOBS.PROVIDER_REFUND_ID.eq(providerRefundId);
        return Stream.of(false, true)
                .flatMap(isReturn -> select(sql, bookings, which, isReturn).stream())
                .toList();
    }

    private List<Absent> select(DSLContext sql, Table<?> bookings, Condition which, boolean isReturn) {
        Field<Instant> bookedAt = isReturn ? PAYMENT_REFUNDS.RETURNED_AT : PAYMENT_REFUNDS.COMPLETED_AT;
        return sql.select(
                        PAYMENT_REFUNDS.PROVIDER_REFUND_ID,
                        REFUND_JOBS.SCOPE,
                        REFUND_JOBS.OPERATION_KEY,
                        REFUND_JOBS.PAYMENT_ID,
                        REFUND_JOBS.STATE,
                        PAYMENT_REFUNDS.AMOUNT_MINOR,
                        PAYMENT_REFUNDS.CURRENCY,
                        bookedAt)
                .from(bookings)
                .where(which, bookedAt.isNotNull())
                .and(REFUND_JOBS.PROVIDER.eq(account.provider()))
                .and(REFUND_JOBS.PROVIDER_ACCOUNT.eq(account.account()))
                .andNotExists(DSL.selectOne()
                        .from(SETTLEMENT_LINES.forceIndex("ix_settlement_lines_refund"))
                        .straightJoin(SETTLEMENT_FILES)
                        .on(SETTLEMENT_FILES.ID.eq(SETTLEMENT_LINES.FILE_ID))
                        .where(SETTLEMENT_LINES.PROVIDER_REFUND_ID.eq(PAYMENT_REFUNDS.PROVIDER_REFUND_ID))
                        .and(SettlementFiles.counts(account))
                        .and(
                                isReturn
                                        ? SETTLEMENT_LINES.STATUS.ne(SettlementLine.Status.SUCCEEDED.word())
                                        : DSL.noCondition()))
                .orderBy(bookedAt)
                .fetch(row -> new Absent(
                        row.value1(),
                        new InBooks(
                                row.value2(),
                                row.value3(),
                                row.value4(),
                                row.value5(),
                                new Money(row.value6(), row.value7())),
                        isReturn,
                        row.value8()));
    }
}

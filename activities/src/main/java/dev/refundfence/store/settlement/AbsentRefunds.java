package dev.refundfence.store.settlement;

import static dev.refundfence.schema.Tables.PAYMENT_REFUNDS;
import static dev.refundfence.schema.Tables.REFUND_JOBS;
import static dev.refundfence.schema.Tables.SETTLEMENT_FILES;
import static dev.refundfence.schema.Tables.SETTLEMENT_LINES;

import dev.refundfence.refund.Money;
import dev.refundfence.refund.SettlementLine;
import dev.refundfence.store.database.Transactions;
import dev.refundfence.store.settlement.SettlementFile.Content;
import dev.refundfence.store.settlement.Statement.InBooks;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.function.Consumer;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Table;
import org.jooq.impl.DSL;

/** Finds our booked refunds, and booked returns up to {@code until}, that no file of the account has. */
record AbsentRefunds(Transactions transactions, Content account, Instant until) {

    private static final String BY_TIME = "ix_payment_refunds_completed";

    // Bookings that one statement checks, so that it ends long before the socket's time-out.
    private static final int RANGE = 10_000;

    /**
     * @param onlyItsReturn whether a file has the refund, but none has its return
     * @param since when the absent refund or return was booked
     */
    record Absent(String providerRefundId, InBooks books, boolean onlyItsReturn, Instant since) {}

    /** Passes on those that were booked from {@code since} on, oldest first. No transaction is open meanwhile. */
    void forEachBatch(Instant since, Consumer<List<Absent>> action) {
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
                    .forceIndex(BY_TIME)
                    .straightJoin(REFUND_JOBS)
                    .on(REFUND_JOBS.ID.eq(PAYMENT_REFUNDS.JOB_ID));
            action.accept(
                    transactions.read(sql -> select(sql, bookings, PAYMENT_REFUNDS.COMPLETED_AT.between(from, to))));
            next = to.plus(1, ChronoUnit.MICROS);
        }
    }

    /** The refund with this id, if it is absent. */
    List<Absent> of(DSLContext sql, String providerRefundId) {
        return select(
                sql,
                REFUND_JOBS.join(PAYMENT_REFUNDS).on(REFUND_JOBS.ID.eq(PAYMENT_REFUNDS.JOB_ID)),
                REFUND_JOBS.PROVIDER_REFUND_ID.eq(providerRefundId));
    }

    private List<Absent> select(DSLContext sql, Table<?> bookings, Condition which) {
        Condition hasLine = hasLine(DSL.noCondition());
        Condition hasReturn = hasLine(SETTLEMENT_LINES.STATUS.ne(SettlementLine.Status.SUCCEEDED.word()));
        return sql.select(
                        PAYMENT_REFUNDS.PROVIDER_REFUND_ID,
                        REFUND_JOBS.SCOPE,
                        REFUND_JOBS.OPERATION_KEY,
                        REFUND_JOBS.PAYMENT_ID,
                        REFUND_JOBS.STATE,
                        PAYMENT_REFUNDS.AMOUNT_MINOR,
                        PAYMENT_REFUNDS.CURRENCY,
                        DSL.field(hasLine),
                        PAYMENT_REFUNDS.COMPLETED_AT,
                        PAYMENT_REFUNDS.RETURNED_AT)
                .from(bookings)
                .where(which)
                .and(REFUND_JOBS.PROVIDER.eq(account.provider()))
                .and(REFUND_JOBS.PROVIDER_ACCOUNT.eq(account.account()))
                .and(hasLine.not().or(PAYMENT_REFUNDS.RETURNED_AT.le(until).andNot(hasReturn)))
                .orderBy(PAYMENT_REFUNDS.COMPLETED_AT)
                .fetch(row -> new Absent(
                        row.value1(),
                        new InBooks(
                                row.value2(),
                                row.value3(),
                                row.value4(),
                                row.value5(),
                                new Money(row.value6(), row.value7())),
                        row.value8(),
                        row.value8() ? row.value10() : row.value9()));
    }

    private Condition hasLine(Condition which) {
        return DSL.exists(DSL.selectOne()
                .from(SETTLEMENT_LINES.forceIndex("ix_settlement_lines_refund"))
                .straightJoin(SETTLEMENT_FILES)
                .on(SETTLEMENT_FILES.ID.eq(SETTLEMENT_LINES.FILE_ID))
                .where(SETTLEMENT_LINES.PROVIDER_REFUND_ID.eq(PAYMENT_REFUNDS.PROVIDER_REFUND_ID))
                .and(SettlementFiles.counts(account))
                .and(which));
    }
}

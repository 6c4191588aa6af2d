package dev.refundfence.engine.settlement;

import static dev.refundfence.engine.schema.Tables.OUTFLOWS;
import static dev.refundfence.engine.schema.Tables.PAYMENTS;
import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;
import static dev.refundfence.engine.schema.Tables.SETTLEMENT_FILES;
import static dev.refundfence.engine.schema.Tables.SETTLEMENT_LINES;

import dev.refundfence.engine.books.Outflows;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.settlement.SettlementFile.Content;
import dev.refundfence.engine.settlement.Statement.InBooks;
import dev.refundfence.engine.types.OutflowKind;
import dev.refundfence.engine.types.ReportSource;
import dev.refundfence.provider.ParsedRefund;
import dev.refundfence.provider.SettlementLine.Status;
import dev.refundfence.refund.RefundState;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jooq.Condition;
import org.jooq.Field;
import org.jooq.Table;
import org.jooq.impl.DSL;

/** Finds the paid refunds and returns that are in our records, but in none of the account's settlement files. */
record AbsentRefunds(Transactions transactions, Content account) {

    // How many booked refunds one query checks, so that it ends long before the socket's timeout.
    private static final int PAID_REFUNDS_PER_QUERY = 10_000;

    /**
     * @param isReturn true if the files lack the refund's return; false if they lack the refund itself
     * @param bookedAt when we booked that refund or return
     */
    record Absent(String providerRefundId, InBooks inBooks, boolean isReturn, Instant bookedAt) {}

    /** Passes on the absent refunds that were booked in this period (inclusive), oldest first. {@code action} runs outside transactions. */
    void forEachChunk(Instant since, Instant until, Consumer<List<Absent>> action) {
        Instant next = since;
        while (!next.isAfter(until)) {
            Instant from = next;
            Instant to = transactions.read(tx -> tx.select(OUTFLOWS.BOOKED_AT)
                    .from(OUTFLOWS)
                    .where(OUTFLOWS.BOOKED_AT.between(from, until))
                    .orderBy(OUTFLOWS.BOOKED_AT)
                    .offset(PAID_REFUNDS_PER_QUERY)
                    .limit(1)
                    .fetchOptional(OUTFLOWS.BOOKED_AT)
                    .orElse(until));
            Table<?> bookings = OUTFLOWS.forceIndex("ix_outflows_booked")
                    .straightJoin(REFUND_JOBS)
                    .on(REFUND_JOBS.ID.eq(OUTFLOWS.JOB_ID));
            action.accept(
                    transactions.read(tx -> selectAbsent(tx, bookings, OUTFLOWS.BOOKED_AT.between(from, to), false)));
            next = to.plus(1, ChronoUnit.MICROS);
        }
    }

    /** The absent returns that were booked in this period, however old their refunds are. Returns are rare, so one query suffices. */
    List<Absent> absentReturns(Instant since, Instant until) {
        Table<?> returned = REFUND_JOBS
                .forceIndex("ix_refund_jobs_provider_state")
                .straightJoin(OUTFLOWS)
                .on(
                        Outflows.JOIN_REFUND_TO_ITS_PAYOUT,
                        REFUND_JOBS.STATE.in(RefundState.RETURNED, RefundState.PAID_ANOTHER_WAY));
        return transactions.read(tx -> selectAbsent(tx, returned, OUTFLOWS.REVERSED_AT.between(since, until), true));
    }

    /** What the files lack of this refund: the booked refund itself, its recorded return, both or neither. */
    List<Absent> absencesOf(Tx tx, String providerRefundId) {
        Table<?> bookings = REFUND_JOBS.join(OUTFLOWS).on(Outflows.JOIN_REFUND_TO_ITS_PAYOUT);
        Condition which = REFUND_JOBS.PROVIDER_REFUND_ID.eq(providerRefundId);
        return Stream.of(false, true)
                .flatMap(isReturn -> selectAbsent(tx, bookings, which, isReturn).stream())
                .toList();
    }

    private List<Absent> selectAbsent(Tx tx, Table<?> bookings, Condition which, boolean isReturn) {
        Field<Instant> bookedAt = isReturn ? OUTFLOWS.REVERSED_AT : OUTFLOWS.BOOKED_AT;
        Stream<Status> matchingStatuses = isReturn
                ? Stream.of(Status.FAILED, Status.RETURNED)
                : Stream.of(Status.SUCCEEDED, Status.FAILED, Status.RETURNED);
        return tx.select(
                        OUTFLOWS.REFERENCE,
                        RecordMatcher.refundSummaryField(OUTFLOWS.AMOUNT_MINOR, OUTFLOWS.CURRENCY),
                        bookedAt)
                .from(bookings)
                .where(which, bookedAt.isNotNull(), OUTFLOWS.KIND.eq(OutflowKind.REFUND))
                // No file can name a refund that has no id at its provider.
                .and(OUTFLOWS.REFERENCE.ne(
                        DSL.concat(DSL.inline(ParsedRefund.LOCAL_ID_PREFIX), REFUND_JOBS.PROVIDER_KEY)))
                // Skip refunds that another system made and the caller only told us of: we cannot verify their dates.
                .and(OUTFLOWS.SOURCE.ne(ReportSource.HISTORY))
                // A seller's refunds are in that seller's reports, and not in the platform's.
                .andNotExists(DSL.selectOne()
                        .from(PAYMENTS)
                        .where(PAYMENTS.CALLER.eq(REFUND_JOBS.CALLER), PAYMENTS.PAYMENT_ID.eq(REFUND_JOBS.PAYMENT_ID))
                        .and(PAYMENTS.SELLER.isNotNull()))
                .and(REFUND_JOBS.PROVIDER.eq(account.provider()))
                .and(REFUND_JOBS.PROVIDER_ACCOUNT.eq(account.account()))
                .andNotExists(DSL.selectOne()
                        .from(SETTLEMENT_LINES.forceIndex("ix_settlement_lines_refund"))
                        .straightJoin(SETTLEMENT_FILES)
                        .on(SETTLEMENT_FILES.ID.eq(SETTLEMENT_LINES.FILE_ID))
                        .where(SETTLEMENT_LINES.PROVIDER_REFUND_ID.eq(OUTFLOWS.REFERENCE))
                        .and(SettlementFiles.isStoredFileOf(account))
                        .and(SETTLEMENT_LINES.STATUS.in(matchingStatuses.toList())))
                .orderBy(bookedAt)
                .fetch(row -> new Absent(row.value1(), row.value2(), isReturn, row.value3()));
    }
}

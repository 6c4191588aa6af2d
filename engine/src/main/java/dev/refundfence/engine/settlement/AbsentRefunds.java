package dev.refundfence.engine.settlement;

import static dev.refundfence.engine.schema.Tables.MONEY_MOVEMENTS;
import static dev.refundfence.engine.schema.Tables.OUTFLOWS;
import static dev.refundfence.engine.schema.Tables.PAYMENTS;
import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;
import static dev.refundfence.engine.schema.Tables.SETTLEMENT_FILES;
import static dev.refundfence.engine.schema.Tables.SETTLEMENT_LINES;

import dev.refundfence.engine.books.Outflows;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.settlement.RefundMovements.Moved;
import dev.refundfence.engine.settlement.SettlementFile.Content;
import dev.refundfence.engine.settlement.Statement.InBooks;
import dev.refundfence.engine.types.MovementKind;
import dev.refundfence.engine.types.OutflowKind;
import dev.refundfence.engine.types.OutflowState;
import dev.refundfence.provider.ParsedRefund;
import dev.refundfence.provider.SettlementLine.Status;
import dev.refundfence.refund.RefundState;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import java.util.stream.Gatherers;
import org.jooq.Condition;
import org.jooq.Record;
import org.jooq.Table;
import org.jooq.impl.DSL;

/** Finds the paid refunds and returns that are among our money movements, but in none of the account's settlement files. */
record AbsentRefunds(Transactions transactions, Content account) {

    // How many movements one query checks, so that it ends long before the socket's timeout.
    private static final int MOVEMENTS_PER_QUERY = 10_000;

    /** {@code isReturn} is true if the files lack the refund's return, and false if they lack the refund itself. */
    record Absent(String providerRefundId, InBooks inBooks, boolean isReturn, Instant occurredAt) {}

    /**
     * Passes on what is absent and occurred in this period (inclusive), oldest first. {@code action} runs outside transactions.
     *
     * @param isInFile true for the ids of movements that are already known to be in a file, and so need no check
     */
    void forEachChunk(Instant since, Instant until, LongPredicate isInFile, Consumer<List<Absent>> action) {
        Table<?> byTime = MONEY_MOVEMENTS.forceIndex("ix_money_movements_occurred");
        Table<?> movements = MONEY_MOVEMENTS
                .forceIndex("PRIMARY")
                .straightJoin(OUTFLOWS.forceIndex("PRIMARY"))
                .on(OUTFLOWS.ID.eq(MONEY_MOVEMENTS.OUTFLOW_ID));
        Instant next = since;
        while (!next.isAfter(until)) {
            Instant from = next;
            Instant to = transactions.read(tx -> tx.select(MONEY_MOVEMENTS.OCCURRED_AT)
                    .from(byTime)
                    .where(MONEY_MOVEMENTS.OCCURRED_AT.between(from, until))
                    .orderBy(MONEY_MOVEMENTS.OCCURRED_AT)
                    .offset(MOVEMENTS_PER_QUERY)
                    .limit(1)
                    .fetchOptional(MONEY_MOVEMENTS.OCCURRED_AT)
                    .orElse(until));
            List<Long> ids = transactions.read(tx -> tx.select(MONEY_MOVEMENTS.ID)
                    .from(byTime)
                    .where(MONEY_MOVEMENTS.OCCURRED_AT.between(from, to))
                    .orderBy(MONEY_MOVEMENTS.OCCURRED_AT, MONEY_MOVEMENTS.ID)
                    .fetch(MONEY_MOVEMENTS.ID));
            ids.stream()
                    .filter(id -> !isInFile.test(id))
                    .gather(Gatherers.windowFixed(SettlementFiles.CHUNK_SIZE))
                    .forEach(unknown -> action.accept(
                            transactions.read(tx -> selectAbsent(tx, movements, MONEY_MOVEMENTS.ID.in(unknown)))));
            next = to.plus(1, ChronoUnit.MICROS);
        }
    }

    /** What the files lack of this refund: its payout, its return, both or neither. */
    List<Absent> absencesOf(Tx tx, String providerRefundId) {
        return selectAbsent(tx, RefundMovements.BY_REFERENCE, OUTFLOWS.REFERENCE.eq(providerRefundId));
    }

    private List<Absent> selectAbsent(Tx tx, Table<?> movements, Condition which) {
        return tx.select(
                        OUTFLOWS.REFERENCE,
                        OUTFLOWS.STATE,
                        MONEY_MOVEMENTS.CALLER,
                        MONEY_MOVEMENTS.PAYMENT_ID,
                        MONEY_MOVEMENTS.AMOUNT_MINOR,
                        MONEY_MOVEMENTS.CURRENCY,
                        MONEY_MOVEMENTS.OCCURRED_AT,
                        REFUND_JOBS.OPERATION_KEY,
                        REFUND_JOBS.STATE)
                .from(movements.leftJoin(REFUND_JOBS).on(REFUND_JOBS.ID.eq(MONEY_MOVEMENTS.JOB_ID)))
                .where(which, Outflows.ofAccount(account.provider(), account.account(), OutflowKind.REFUND))
                // No file can name a refund that has no id at its provider.
                .andNot(OUTFLOWS.REFERENCE.startsWith(ParsedRefund.LOCAL_ID_PREFIX))
                // Skip refunds that another system made and the caller only told us of: we cannot verify their dates.
                .and(MONEY_MOVEMENTS.KIND.ne(MovementKind.EARLIER_REFUND))
                .andNotExists(DSL.selectOne()
                        .from(SETTLEMENT_LINES.forceIndex("ix_settlement_lines_refund"))
                        .straightJoin(SETTLEMENT_FILES)
                        .on(SETTLEMENT_FILES.ID.eq(SETTLEMENT_LINES.FILE_ID))
                        .where(SETTLEMENT_LINES.PROVIDER_REFUND_ID.eq(OUTFLOWS.REFERENCE))
                        .and(SettlementFiles.isStoredFileOf(account))
                        .and(SETTLEMENT_LINES
                                .STATUS
                                .in(Status.FAILED, Status.RETURNED)
                                .or(SETTLEMENT_LINES
                                        .STATUS
                                        .eq(Status.SUCCEEDED)
                                        .and(MONEY_MOVEMENTS.AMOUNT_MINOR.gt(0L)))))
                // A seller's refunds are in that seller's reports, and not in the platform's.
                .andNotExists(DSL.selectOne()
                        .from(PAYMENTS)
                        .where(
                                PAYMENTS.CALLER.eq(MONEY_MOVEMENTS.CALLER),
                                PAYMENTS.PAYMENT_ID.eq(MONEY_MOVEMENTS.PAYMENT_ID))
                        .and(PAYMENTS.SELLER.isNotNull()))
                .and(RefundMovements.IS_PAYOUT_OR_RETURN)
                .orderBy(MONEY_MOVEMENTS.OCCURRED_AT, MONEY_MOVEMENTS.ID)
                .fetch(AbsentRefunds::toAbsent);
    }

    private static Absent toAbsent(Record row) {
        Moved moved = Moved.of(row);
        RefundState ofExternal =
                row.get(OUTFLOWS.STATE) == OutflowState.CONFIRMED ? RefundState.SUCCEEDED : RefundState.RETURNED;
        var inBooks = new InBooks(
                row.get(MONEY_MOVEMENTS.CALLER),
                row.get(REFUND_JOBS.OPERATION_KEY),
                row.get(MONEY_MOVEMENTS.PAYMENT_ID),
                Objects.requireNonNullElse(row.get(REFUND_JOBS.STATE), ofExternal)
                        .word(),
                moved.amount());
        return new Absent(row.get(OUTFLOWS.REFERENCE), inBooks, moved.isReturn(), moved.occurredAt());
    }
}

package dev.refundfence.engine.settlement;

import static dev.refundfence.engine.schema.Tables.MONEY_MOVEMENTS;
import static dev.refundfence.engine.schema.Tables.OUTFLOWS;
import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;
import static dev.refundfence.engine.schema.Tables.SETTLEMENT_FILES;
import static dev.refundfence.engine.schema.Tables.SETTLEMENT_LINES;

import dev.refundfence.core.Money;
import dev.refundfence.engine.books.Outflows;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.settlement.RefundMovements.Moved;
import dev.refundfence.engine.settlement.SettlementFile.Content;
import dev.refundfence.engine.types.OutflowKind;
import dev.refundfence.provider.SettlementLine.Status;
import dev.refundfence.refund.RefundState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jooq.Condition;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/**
 * Finds the lines of a settlement file that plainly agree with our records, which nearly all lines do. Such a line says that one of our
 * refunds was paid, our records have that one payout with the same amount, and no other line says anything else about it. One join finds
 * them, so that only the remaining lines need a {@link ComparedRefund}, which alone decides what a difference is.
 */
record AgreeingLines(Transactions transactions, SettlementFile file) {

    // How many line numbers one query covers, so that it ends long before the socket's timeout.
    private static final int LINES_PER_QUERY = 10_000;

    /** {@code inFile} differs from the payout's amount only if the provider has converted it to another currency. */
    record Agreeing(Money inFile, long movementId, Moved payout, boolean isBeforeSince) {}

    /** {@code others} has the provider's ids in the remaining lines, by line number. */
    record Chunk(List<Agreeing> agreeing, SortedMap<Long, String> others) {}

    /** Passes on every line of the file once. {@code action} runs outside transactions. */
    void forEachChunk(@Nullable Instant since, Consumer<Chunk> action) {
        long last = transactions.read(tx -> tx.select(DSL.max(SETTLEMENT_LINES.LINE))
                .from(SETTLEMENT_LINES)
                .where(SETTLEMENT_LINES.FILE_ID.eq(file.id()))
                .fetchOptional(0, Long.class)
                .orElse(0L));
        for (long after = 0; after < last; after += LINES_PER_QUERY) {
            Condition lines = SETTLEMENT_LINES.LINE.between(after + 1, after + LINES_PER_QUERY);
            action.accept(transactions.read(tx -> read(tx, lines, since)));
        }
    }

    private Chunk read(Tx tx, Condition lines, @Nullable Instant since) {
        Content account = file.content();
        // A line has one row for each movement of its refund.
        var rows = tx.select(
                        SETTLEMENT_LINES.LINE,
                        SETTLEMENT_LINES.PROVIDER_REFUND_ID,
                        SETTLEMENT_LINES.AMOUNT_MINOR,
                        SETTLEMENT_LINES.CURRENCY,
                        DSL.when(agrees(), MONEY_MOVEMENTS.ID),
                        DSL.field(since == null ? DSL.falseCondition() : SETTLEMENT_LINES.AT.lt(since)),
                        MONEY_MOVEMENTS.AMOUNT_MINOR,
                        MONEY_MOVEMENTS.CURRENCY,
                        MONEY_MOVEMENTS.OCCURRED_AT)
                .from(SETTLEMENT_LINES.forceIndex("PRIMARY"))
                .leftJoin(OUTFLOWS.forceIndex("uk_outflows_once"))
                .on(
                        OUTFLOWS.REFERENCE.eq(SETTLEMENT_LINES.PROVIDER_REFUND_ID),
                        Outflows.ofAccount(account.provider(), account.account(), OutflowKind.REFUND))
                .leftJoin(MONEY_MOVEMENTS.forceIndex("ix_money_movements_outflow"))
                .on(MONEY_MOVEMENTS.OUTFLOW_ID.eq(OUTFLOWS.ID))
                .leftJoin(REFUND_JOBS.forceIndex("PRIMARY"))
                .on(REFUND_JOBS.ID.eq(MONEY_MOVEMENTS.JOB_ID))
                .where(SETTLEMENT_LINES.FILE_ID.eq(file.id()), lines)
                .orderBy(SETTLEMENT_LINES.LINE)
                .fetchGroups(row -> row.value1());
        var chunk = new Chunk(new ArrayList<>(), new TreeMap<>());
        rows.forEach((line, movements) -> {
            var row = movements.getFirst();
            if (movements.size() > 1 || row.value5() == null) {
                chunk.others().put(line, row.value2());
            } else {
                chunk.agreeing()
                        .add(new Agreeing(
                                new Money(row.value3(), row.value4()),
                                row.value5(),
                                Moved.of(row),
                                Boolean.TRUE.equals(row.value6())));
            }
        });
        return chunk;
    }

    private Condition agrees() {
        return DSL.and(
                SETTLEMENT_LINES.STATUS.eq(Status.SUCCEEDED),
                REFUND_JOBS.STATE.eq(RefundState.SUCCEEDED),
                REFUND_JOBS.PROVIDER_REFUND_ID.eq(SETTLEMENT_LINES.PROVIDER_REFUND_ID),
                REFUND_JOBS.MOVED_MINOR.eq(MONEY_MOVEMENTS.AMOUNT_MINOR),
                DSL.coalesce(REFUND_JOBS.MOVED_CURRENCY, REFUND_JOBS.CURRENCY).eq(MONEY_MOVEMENTS.CURRENCY),
                DSL.or(
                        SETTLEMENT_LINES
                                .CURRENCY
                                .eq(MONEY_MOVEMENTS.CURRENCY)
                                .and(SETTLEMENT_LINES.AMOUNT_MINOR.eq(MONEY_MOVEMENTS.AMOUNT_MINOR)),
                        SETTLEMENT_LINES
                                .CURRENCY
                                .ne(MONEY_MOVEMENTS.CURRENCY)
                                .and(SETTLEMENT_LINES.MAY_BE_CONVERTED.isTrue())),
                hasNoOtherLineExceptCopies());
    }

    /** Overlapping files repeat a line, as a month's file repeats those of its days. */
    private Condition hasNoOtherLineExceptCopies() {
        var other = SETTLEMENT_LINES.as("other");
        var byRefund = other.forceIndex("ix_settlement_lines_refund");
        Condition isSameRefund = other.PROVIDER_REFUND_ID.eq(SETTLEMENT_LINES.PROVIDER_REFUND_ID);
        Condition isCopy = DSL.and(
                other.STATUS.eq(SETTLEMENT_LINES.STATUS),
                other.ENTRY.eq(SETTLEMENT_LINES.ENTRY),
                other.FILE_ID.ne(SETTLEMENT_LINES.FILE_ID).or(other.LINE.eq(SETTLEMENT_LINES.LINE)));
        // The count reads only the index, and settles the usual case.
        return DSL.field(DSL.selectCount().from(byRefund).where(isSameRefund))
                .eq(1)
                .orNotExists(DSL.selectOne()
                        .from(byRefund)
                        .straightJoin(SETTLEMENT_FILES)
                        .on(SETTLEMENT_FILES.ID.eq(other.FILE_ID))
                        .where(isSameRefund, SettlementFiles.isStoredFileOf(file.content()), DSL.not(isCopy)));
    }
}

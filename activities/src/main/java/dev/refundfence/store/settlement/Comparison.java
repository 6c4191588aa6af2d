package dev.refundfence.store.settlement;

import static dev.refundfence.schema.Tables.SETTLEMENT_FILES;
import static dev.refundfence.schema.Tables.SETTLEMENT_LINES;

import dev.refundfence.refund.Money;
import dev.refundfence.refund.SettlementLine;
import dev.refundfence.store.database.Transactions;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ObjLongConsumer;
import org.jooq.DSLContext;
import org.jooq.Record;

/** Puts each refund of a stored file next to its lines in the account's other files, and next to the books. */
record Comparison(Transactions transactions, SettlementFile file) {

    /** Passes on each refund of the file once, with the number of lines read so far. No transaction is open meanwhile. */
    void forEachBatch(ObjLongConsumer<List<ComparedRefund>> action) {
        long after = 0;
        long linesDone = 0;
        while (true) {
            long from = after;
            Map<Long, String> ids =
                    transactions.read(sql -> sql.select(SETTLEMENT_LINES.LINE, SETTLEMENT_LINES.PROVIDER_REFUND_ID)
                            .from(SETTLEMENT_LINES.forceIndex("PRIMARY"))
                            .where(SETTLEMENT_LINES.FILE_ID.eq(file.id()))
                            .and(SETTLEMENT_LINES.LINE.gt(from))
                            .orderBy(SETTLEMENT_LINES.LINE)
                            .limit(SettlementFiles.BATCH)
                            .fetchMap(SETTLEMENT_LINES.LINE, SETTLEMENT_LINES.PROVIDER_REFUND_ID));
            if (ids.isEmpty()) {
                return;
            }
            linesDone += ids.size();
            // A refund with lines in several batches belongs to the batch of its first line.
            action.accept(
                    transactions.read(sql -> of(sql, List.copyOf(ids.values()))).stream()
                            .filter(refund -> refund.here().getFirst().line() > from)
                            .toList(),
                    linesDone);
            after = ids.keySet().stream().mapToLong(Long::longValue).max().orElseThrow();
        }
    }

    /** The refunds with these ids that the file has. */
    List<ComparedRefund> of(DSLContext sql, List<String> providerRefundIds) {
        Map<String, List<SettlementLine>> here = new LinkedHashMap<>();
        Map<String, List<SettlementLine>> everywhere = new LinkedHashMap<>();
        sql.select(SETTLEMENT_LINES.fields())
                .from(SETTLEMENT_LINES.forceIndex("ix_settlement_lines_refund"))
                .straightJoin(SETTLEMENT_FILES)
                .on(SETTLEMENT_FILES.ID.eq(SETTLEMENT_LINES.FILE_ID))
                .where(SETTLEMENT_LINES.PROVIDER_REFUND_ID.in(providerRefundIds))
                .and(SettlementFiles.counts(file.content()))
                .orderBy(SETTLEMENT_LINES.LINE)
                .forEach(row -> {
                    SettlementLine line = line(row);
                    everywhere
                            .computeIfAbsent(line.providerRefundId(), id -> new ArrayList<>())
                            .add(line);
                    if (row.get(SETTLEMENT_LINES.FILE_ID) == file.id()) {
                        here.computeIfAbsent(line.providerRefundId(), id -> new ArrayList<>())
                                .add(line);
                    }
                });
        Map<String, Books.Refund> books = new Books(
                        sql, file.content().provider(), file.content().account())
                .of(everywhere.values().stream().flatMap(List::stream).toList());
        return here.entrySet().stream()
                .map(refund -> new ComparedRefund(
                        refund.getValue(),
                        everywhere.getOrDefault(refund.getKey(), List.of()),
                        books.get(refund.getKey())))
                .toList();
    }

    private static SettlementLine line(Record row) {
        String payments = row.get(SETTLEMENT_LINES.PROVIDER_PAYMENT_IDS);
        return new SettlementLine(
                row.get(SETTLEMENT_LINES.LINE),
                row.get(SETTLEMENT_LINES.PROVIDER_KEY),
                row.get(SETTLEMENT_LINES.PROVIDER_REFUND_ID),
                new Money(row.get(SETTLEMENT_LINES.AMOUNT_MINOR), row.get(SETTLEMENT_LINES.CURRENCY)),
                SettlementLine.Status.of(row.get(SETTLEMENT_LINES.STATUS)),
                payments.isEmpty() ? List.of() : List.of(payments.split(" ", -1)),
                row.get(SETTLEMENT_LINES.ENTRY),
                row.get(SETTLEMENT_LINES.MAY_BE_CONVERTED),
                row.get(SETTLEMENT_LINES.AT));
    }
}

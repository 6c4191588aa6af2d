package dev.refundfence.engine.settlement;

import static dev.refundfence.engine.schema.Tables.SETTLEMENT_FILES;
import static dev.refundfence.engine.schema.Tables.SETTLEMENT_LINES;

import dev.refundfence.core.Money;
import dev.refundfence.engine.books.Outflows;
import dev.refundfence.engine.books.rules.Outflow;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.schema.tables.records.OutflowsRecord;
import dev.refundfence.engine.types.OutflowKind;
import dev.refundfence.provider.SettlementLine;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import org.jooq.Record;
import org.jooq.Result;

/** Pairs each refund and dispute of a stored settlement file with its lines in the account's other files and with our records. */
record FileComparison(Transactions transactions, SettlementFile file) {

    /** The refunds and disputes of some of the file's lines. A refund and a dispute stay separate even if they have the same id. */
    record Chunk(List<ComparedRefund> refunds, List<ComparedDispute> disputes) {

        /** Keeps the refunds and disputes that start at one of these line numbers, so that one spanning chunks is handled once. */
        Chunk withFirstLineIn(Set<Long> lines) {
            Predicate<List<SettlementLine>> within =
                    here -> lines.contains(here.getFirst().line());
            return new Chunk(
                    refunds.stream()
                            .filter(refund -> within.test(refund.linesInFile()))
                            .toList(),
                    disputes.stream()
                            .filter(dispute -> within.test(dispute.linesInFile()))
                            .toList());
        }
    }

    /**
     * Passes on each refund and dispute of the file once, in chunks, with the number of lines done so far. {@code action} runs outside
     * transactions.
     */
    void forEachChunk(ObjLongConsumer<Chunk> action) {
        long linesDone = 0;
        for (SortedMap<Long, String> next = idsAfter(0); !next.isEmpty(); next = idsAfter(next.lastKey())) {
            linesDone += next.size();
            action.accept(compareLines(next), linesDone);
        }
    }

    /** As {@link #forEachChunk}, for the refunds and disputes that start at one of these lines. */
    void forEachChunkOf(SortedMap<Long, String> idsByLine, Consumer<Chunk> action) {
        idsByLine.entrySet().stream()
                .gather(Gatherers.windowFixed(SettlementFiles.CHUNK_SIZE))
                .forEach(lines -> action.accept(compareLines(
                        lines.stream().collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue)))));
    }

    private Chunk compareLines(Map<Long, String> idsByLine) {
        return transactions.read(tx -> compare(tx, idsByLine.values())).withFirstLineIn(idsByLine.keySet());
    }

    /** The provider's refund ids in the next chunk of lines, by line number. */
    private SortedMap<Long, String> idsAfter(long line) {
        Map<Long, String> ids =
                transactions.read(tx -> tx.select(SETTLEMENT_LINES.LINE, SETTLEMENT_LINES.PROVIDER_REFUND_ID)
                        .from(SETTLEMENT_LINES.forceIndex("PRIMARY"))
                        .where(SETTLEMENT_LINES.FILE_ID.eq(file.id()), SETTLEMENT_LINES.LINE.gt(line))
                        .orderBy(SETTLEMENT_LINES.LINE)
                        .limit(SettlementFiles.CHUNK_SIZE)
                        .fetchMap(SETTLEMENT_LINES.LINE, SETTLEMENT_LINES.PROVIDER_REFUND_ID));
        return new TreeMap<>(ids);
    }

    Chunk compare(Tx tx, Collection<String> providerRefundIds) {
        Result<Record> rows = tx.select(SETTLEMENT_LINES.fields())
                .from(SETTLEMENT_LINES.forceIndex("ix_settlement_lines_refund"))
                .straightJoin(SETTLEMENT_FILES)
                .on(SETTLEMENT_FILES.ID.eq(SETTLEMENT_LINES.FILE_ID))
                .where(SETTLEMENT_LINES.PROVIDER_REFUND_ID.in(providerRefundIds))
                .and(SettlementFiles.isStoredFileOf(file.content()))
                .orderBy(SETTLEMENT_LINES.LINE)
                .fetch();
        List<SettlementLine> all = rows.map(FileComparison::toLine);
        List<SettlementLine> here = rows.stream()
                .filter(row -> row.get(SETTLEMENT_LINES.FILE_ID) == file.id())
                .map(FileComparison::toLine)
                .toList();
        RecordMatcher matcher =
                new RecordMatcher(tx, file.content().provider(), file.content().account());
        return new Chunk(
                compareRefunds(matcher, groupByProviderId(here, false), groupByProviderId(all, false)),
                compareDisputes(matcher, groupByProviderId(here, true), groupByProviderId(all, true)));
    }

    private static Map<String, List<SettlementLine>> groupByProviderId(List<SettlementLine> lines, boolean ofDisputes) {
        return lines.stream()
                .filter(line -> line.status().isDispute() == ofDisputes)
                .collect(Collectors.groupingBy(
                        SettlementLine::providerRefundId, LinkedHashMap::new, Collectors.toList()));
    }

    private static List<ComparedRefund> compareRefunds(
            RecordMatcher matcher,
            Map<String, List<SettlementLine>> inFile,
            Map<String, List<SettlementLine>> everywhere) {
        Map<String, RecordMatcher.Refund> found = matcher.findRefunds(
                everywhere.values().stream().flatMap(List::stream).toList());
        Map<String, OutflowsRecord> outflows = matcher.findOutflows(OutflowKind.REFUND, inFile.keySet());
        List<ComparedRefund> compared = new ArrayList<>();
        inFile.forEach((id, here) -> {
            OutflowsRecord row = outflows.get(id);
            Outflow unreversed = row != null
                            && row.getCaller() != null
                            && Outflows.toOutflow(row).lowersBalance()
                    ? Outflows.toOutflow(row)
                    : null;
            compared.add(new ComparedRefund(here, everywhere.getOrDefault(id, here), found.get(id), unreversed));
        });
        return compared;
    }

    private static List<ComparedDispute> compareDisputes(
            RecordMatcher matcher,
            Map<String, List<SettlementLine>> inFile,
            Map<String, List<SettlementLine>> everywhere) {
        Map<String, OutflowsRecord> outflows = matcher.findOutflows(OutflowKind.DISPUTE, inFile.keySet());
        List<ComparedDispute> compared = new ArrayList<>();
        inFile.forEach((id, here) -> {
            OutflowsRecord row = outflows.get(id);
            compared.add(new ComparedDispute(
                    here,
                    everywhere.getOrDefault(id, here),
                    row == null ? null : Outflows.toOutflow(row),
                    row == null ? List.of() : Outflows.paymentIds(row),
                    row == null || row.getCaller() == null
                            ? null
                            : RecordMatcher.toExternalRefund(
                                            row, here.getFirst().amount())
                                    .inBooks()));
        });
        return compared;
    }

    private static SettlementLine toLine(Record row) {
        String payments = row.get(SETTLEMENT_LINES.PROVIDER_PAYMENT_IDS);
        return new SettlementLine(
                row.get(SETTLEMENT_LINES.LINE),
                row.get(SETTLEMENT_LINES.PROVIDER_KEY),
                row.get(SETTLEMENT_LINES.PROVIDER_REFUND_ID),
                new Money(row.get(SETTLEMENT_LINES.AMOUNT_MINOR), row.get(SETTLEMENT_LINES.CURRENCY)),
                row.get(SETTLEMENT_LINES.STATUS),
                payments.isEmpty() ? List.of() : List.of(payments.split(" ", -1)),
                row.get(SETTLEMENT_LINES.ENTRY),
                row.get(SETTLEMENT_LINES.MAY_BE_CONVERTED),
                row.get(SETTLEMENT_LINES.AT));
    }
}

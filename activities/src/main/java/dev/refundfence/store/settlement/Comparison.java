package dev.refundfence.store.settlement;

import static dev.refundfence.schema.Tables.SETTLEMENT_FILES;
import static dev.refundfence.schema.Tables.SETTLEMENT_LINES;

import dev.refundfence.core.Money;
import dev.refundfence.provider.SettlementLine;
import dev.refundfence.rules.Outflow;
import dev.refundfence.schema.tables.records.OutflowsRecord;
import dev.refundfence.store.database.PlainSql;
import dev.refundfence.store.database.Transactions;
import dev.refundfence.store.payment.Outflows;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jooq.DSLContext;
import org.jooq.Record;
import org.jspecify.annotations.Nullable;

/** Puts each refund and dispute of a stored file next to its lines in the account's other files, and next to our records. */
record Comparison(Transactions transactions, SettlementFile file) {

    // Nearly every line is the only payout of a refund that is booked with its amount. The server adds those up as
    // line 0, and returns each other line. This is only a short cut: ComparedRefund would find no difference either.
    private static final String SORT_OUT = """
            SELECT IF(j.state = 'succeeded' AND l.status = 'succeeded'
                    AND j.moved_minor = l.amount_minor AND COALESCE(j.moved_currency, j.currency) = l.currency
                    AND (l.at IS NULL OR l.at >= ?)
                    AND NOT EXISTS (SELECT 1 FROM outflows u FORCE INDEX (uk_outflows_once)
                        WHERE u.provider = j.provider AND u.provider_account = j.provider_account AND u.kind = 'refund'
                        AND u.reference = l.provider_refund_id AND u.proven IS NULL)
                    AND NOT EXISTS (SELECT 1 FROM settlement_lines o FORCE INDEX (ix_settlement_lines_refund)
                        WHERE o.provider_refund_id = l.provider_refund_id AND (o.file_id <> l.file_id OR o.line <> l.line)
                        AND (o.file_id = l.file_id OR o.status <> l.status OR o.entry <> l.entry)),
                0, l.line) AS to_compare,
                l.currency, COUNT(*), SUM(l.amount_minor), MIN(j.closed_at), MIN(l.provider_refund_id), MAX(l.line)
            FROM (SELECT * FROM settlement_lines FORCE INDEX (PRIMARY) WHERE file_id = ? AND line > ? ORDER BY line LIMIT ?) l
            LEFT JOIN refund_jobs j FORCE INDEX (uk_refund_jobs_provider_refund_id)
                ON j.provider = ? AND j.provider_account = ? AND j.provider_refund_id = l.provider_refund_id
            GROUP BY to_compare, l.currency""";

    /** Refunds of one currency about which file and books agree. */
    record Agreeing(String currency, Statement.Sum sum, Instant firstBooking) {}

    /** Consecutive lines of the file. {@code linesDone} counts them and all before. */
    record Batch(List<Agreeing> agreeing, Compared others, long lastLine, long linesDone) {}

    /** Lines of a refund and of a dispute are kept apart, even if they have the same id. */
    record Compared(List<ComparedRefund> refunds, List<ComparedDispute> disputes) {

        static final Compared NONE = new Compared(List.of(), List.of());

        /** Those whose first line is in this range. What has lines in several batches belongs to the first. */
        Compared beginning(long after, long upTo) {
            Predicate<List<SettlementLine>> within =
                    here -> here.getFirst().line() > after && here.getFirst().line() <= upTo;
            return new Compared(
                    refunds.stream()
                            .filter(refund -> within.test(refund.here()))
                            .toList(),
                    disputes.stream()
                            .filter(dispute -> within.test(dispute.here()))
                            .toList());
        }
    }

    /** The lines of refunds, or of disputes, by their id. */
    private record Lines(Map<String, List<SettlementLine>> here, Map<String, List<SettlementLine>> everywhere) {

        Lines() {
            this(new LinkedHashMap<>(), new LinkedHashMap<>());
        }

        void add(SettlementLine line, boolean isHere) {
            everywhere
                    .computeIfAbsent(line.providerRefundId(), id -> new ArrayList<>())
                    .add(line);
            if (isHere) {
                here.computeIfAbsent(line.providerRefundId(), id -> new ArrayList<>())
                        .add(line);
            }
        }

        List<SettlementLine> of(String id) {
            return everywhere.getOrDefault(id, List.of());
        }
    }

    /**
     * Passes on each refund of the file once. No transaction is open meanwhile. Lines from before {@code since}, which may
     * be null, are never among the agreeing ones.
     */
    void forEachBatch(@Nullable Instant since, Consumer<Batch> action) {
        Batch batch = new Batch(List.of(), Compared.NONE, 0, 0);
        while (true) {
            Batch before = batch;
            batch = transactions.read(sql -> next(sql, before, Objects.requireNonNullElse(since, Instant.EPOCH)));
            if (batch.linesDone() == before.linesDone()) {
                return;
            }
            action.accept(batch);
        }
    }

    private Batch next(DSLContext sql, Batch before, Instant since) {
        PlainSql.Rows<Batch> reader = rows -> {
            List<Agreeing> agreeing = new ArrayList<>();
            List<String> ids = new ArrayList<>();
            long lastLine = 0;
            long linesDone = before.linesDone();
            do {
                if (rows.getLong(1) == 0) {
                    agreeing.add(new Agreeing(
                            rows.getString(2),
                            new Statement.Sum(rows.getLong(3), rows.getLong(4)),
                            rows.getObject(5, LocalDateTime.class).toInstant(ZoneOffset.UTC)));
                } else {
                    ids.add(rows.getString(6));
                }
                linesDone += rows.getLong(3);
                lastLine = Math.max(lastLine, rows.getLong(7));
            } while (rows.next());
            Compared others = ids.isEmpty() ? Compared.NONE : of(sql, ids).beginning(before.lastLine(), lastLine);
            return new Batch(agreeing, others, lastLine, linesDone);
        };
        return Objects.requireNonNullElse(
                PlainSql.query(
                        sql,
                        SORT_OUT,
                        reader,
                        since,
                        file.id(),
                        before.lastLine(),
                        SettlementFiles.BATCH,
                        file.content().provider(),
                        file.content().account()),
                before);
    }

    /** The refunds and disputes with these ids that the file has. */
    Compared of(DSLContext sql, List<String> providerRefundIds) {
        Lines refunds = new Lines();
        Lines disputes = new Lines();
        sql.select(SETTLEMENT_LINES.fields())
                .from(SETTLEMENT_LINES.forceIndex("ix_settlement_lines_refund"))
                .straightJoin(SETTLEMENT_FILES)
                .on(SETTLEMENT_FILES.ID.eq(SETTLEMENT_LINES.FILE_ID))
                .where(SETTLEMENT_LINES.PROVIDER_REFUND_ID.in(providerRefundIds))
                .and(SettlementFiles.counts(file.content()))
                .orderBy(SETTLEMENT_LINES.LINE)
                .forEach(row -> {
                    SettlementLine line = line(row);
                    (line.status().isOfDispute() ? disputes : refunds)
                            .add(line, row.get(SETTLEMENT_LINES.FILE_ID) == file.id());
                });
        Books books = new Books(sql, file.content().provider(), file.content().account());
        return new Compared(refunds(books, refunds), disputes(books, disputes));
    }

    private static List<ComparedRefund> refunds(Books books, Lines lines) {
        Map<String, Books.Refund> found = books.of(
                lines.everywhere().values().stream().flatMap(List::stream).toList());
        Map<String, OutflowsRecord> outflows =
                books.outflows(Outflow.Kind.REFUND, lines.here().keySet());
        List<ComparedRefund> compared = new ArrayList<>();
        lines.here().forEach((id, here) -> {
            OutflowsRecord row = outflows.get(id);
            Outflow counting =
                    row != null && row.getScope() != null && Outflows.of(row).counts() ? Outflows.of(row) : null;
            compared.add(new ComparedRefund(here, lines.of(id), found.get(id), counting));
        });
        return compared;
    }

    private static List<ComparedDispute> disputes(Books books, Lines lines) {
        Map<String, OutflowsRecord> outflows =
                books.outflows(Outflow.Kind.DISPUTE, lines.here().keySet());
        List<ComparedDispute> compared = new ArrayList<>();
        lines.here().forEach((id, here) -> {
            OutflowsRecord row = outflows.get(id);
            compared.add(new ComparedDispute(
                    here,
                    lines.of(id),
                    row == null ? null : Outflows.of(row),
                    row == null ? List.of() : Outflows.paymentIds(row),
                    row == null || row.getScope() == null
                            ? null
                            : Books.refund(row, here.getFirst().amount()).shown()));
        });
        return compared;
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

package dev.refundfence.engine.report;

import static dev.refundfence.engine.db.Filters.equalIfGiven;
import static dev.refundfence.engine.db.Filters.within;
import static dev.refundfence.engine.schema.Tables.BATCH_LINES;
import static dev.refundfence.engine.schema.Tables.BATCH_VERDICTS;
import static dev.refundfence.engine.schema.Tables.MONEY_MOVEMENTS;
import static dev.refundfence.engine.schema.Tables.OUTFLOWS;
import static dev.refundfence.engine.schema.Tables.PAYMENTS;
import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;

import dev.refundfence.core.Caller;
import dev.refundfence.engine.books.Payment;
import dev.refundfence.engine.db.PageCursor;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.types.LineVerdict;
import dev.refundfence.engine.types.MovementKind;
import dev.refundfence.engine.types.OutflowKind;
import dev.refundfence.engine.types.ReportSource;
import dev.refundfence.provider.ParsedRefund;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jooq.Condition;
import org.jooq.Field;
import org.jooq.Record1;
import org.jooq.Records;
import org.jooq.Select;
import org.jooq.SortField;
import org.jooq.Table;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/**
 * Lists and adds up money movements (docs/how-to/export-movements.md). A filter's period is about {@link MovementEntry#recordedAt}. Each
 * statement examines one window of a bounded size, however few of its rows match. Thread-safe.
 *
 * @param metadataFields as in {@link RefundSearch}
 */
public record Movements(Transactions transactions, List<String> metadataFields) {

    private static final int WINDOW_SIZE = 10_000;
    private static final int EXPORT_PAGE_SIZE = 2_000;
    static final Table<?> BY_TIME = MONEY_MOVEMENTS.forceIndex("ix_money_movements_recorded");
    static final Table<?> BY_PAYMENT = MONEY_MOVEMENTS.forceIndex("ix_money_movements_payment");

    static final Condition PAYS_REFUND = DSL.and(
            MONEY_MOVEMENTS.CALLER.eq(REFUND_JOBS.CALLER),
            MONEY_MOVEMENTS.PAYMENT_ID.eq(REFUND_JOBS.PAYMENT_ID),
            MONEY_MOVEMENTS.JOB_ID.eq(REFUND_JOBS.ID));

    /** For a row of {@code refund_jobs}. An open refund can have been paid, as while it is in review for a different amount. */
    static final Condition HAS_PAID_REFUND = DSL.field(DSL.select(DSL.sum(MONEY_MOVEMENTS.AMOUNT_MINOR))
                    .from(BY_PAYMENT)
                    .where(PAYS_REFUND))
            .gt(BigDecimal.ZERO);

    public enum Order {
        /** For pages that people read. */
        NEWEST_FIRST,
        /**
         * Waits for movements that are inserted and not yet committed, as while a commit waits for a replica. So a period that ended a
         * minute ago is complete.
         */
        OLDEST_FIRST;

        private List<SortField<?>> fields() {
            return this == OLDEST_FIRST
                    ? List.of(MONEY_MOVEMENTS.RECORDED_AT.asc(), MONEY_MOVEMENTS.ID.asc())
                    : List.of(MONEY_MOVEMENTS.RECORDED_AT.desc(), MONEY_MOVEMENTS.ID.desc());
        }

        private Condition after(@Nullable PageCursor last) {
            return this == OLDEST_FIRST
                    ? PageCursor.newerThan(last, MONEY_MOVEMENTS.RECORDED_AT, MONEY_MOVEMENTS.ID)
                    : PageCursor.olderThan(last, MONEY_MOVEMENTS.RECORDED_AT, MONEY_MOVEMENTS.ID);
        }

        private Condition upTo(@Nullable PageCursor last) {
            if (last == null) {
                return DSL.noCondition();
            }
            return this == OLDEST_FIRST
                    ? NEWEST_FIRST.after(new PageCursor(last.sortTime(), last.id() + 1))
                    : OLDEST_FIRST.after(new PageCursor(last.sortTime(), last.id() - 1));
        }
    }

    /**
     * A page of matches.
     *
     * @param next the cursor of the next page; null if this is the last. A short or empty page can have one
     */
    public record Page(List<MovementEntry> items, @Nullable PageCursor next) {}

    /** At most {@code limit} matches. {@code after} is null for the first page. */
    public Page page(Scope scope, RefundFilter filter, Order order, @Nullable PageCursor after, int limit) {
        return transactions.read(
                tx -> Plan.of(tx, scope, filter, metadataFields, order).page(tx, after, limit));
    }

    /** Passes all matches to {@code reader}, a page at a time. No connection is held while it runs. */
    public void forEachPage(Scope scope, RefundFilter filter, Order order, Consumer<List<MovementEntry>> reader) {
        Plan plan = transactions.read(tx -> Plan.of(tx, scope, filter, metadataFields, order));
        PageCursor next = null;
        do {
            PageCursor after = next;
            Page page = transactions.read(tx -> plan.page(tx, after, EXPORT_PAGE_SIZE));
            reader.accept(page.items());
            next = page.next();
        } while (next != null);
    }

    /**
     * The totals of all matches. Takes seconds for a million movements.
     *
     * @param onlyIfQuick whether to return null if the period has more movements than one statement examines
     */
    public @Nullable List<MovementTotal> totals(Scope scope, RefundFilter filter, boolean onlyIfQuick) {
        Plan plan = transactions.read(tx -> Plan.of(tx, scope, filter, metadataFields, Order.NEWEST_FIRST));
        List<MovementTotal> parts = new ArrayList<>();
        PageCursor next = null;
        do {
            PageCursor after = next;
            PageCursor last =
                    transactions.read(tx -> plan.endOfWindow(tx, after)).orElse(null);
            if (onlyIfQuick && last != null) {
                return null;
            }
            parts.addAll(transactions.read(tx -> tx.select(MovementTotal.COLUMNS)
                    .from(plan.tables())
                    .where(plan.matchesBetween(after, last))
                    .groupBy(MovementTotal.GROUPS)
                    .fetch(MovementTotal::of)));
            next = last;
        } while (next != null);
        return MovementTotal.byCurrency(parts);
    }

    /** All movements of one payment, oldest first. {@code paymentId} is the ID under which the payment was first stored. */
    public List<MovementEntry> ofPayment(Caller caller, String paymentId) {
        return transactions.read(tx -> entries(
                tx,
                DSL.select(MONEY_MOVEMENTS.ID).from(BY_PAYMENT).where(isOfPayment(caller.value(), paymentId)),
                Order.OLDEST_FIRST));
    }

    /** What the payment's movements in its own currency add up to, in minor units. A kind that has none is left out. */
    public Map<MovementKind, Long> netByKind(Scope scope, Payment payment) {
        return transactions.read(tx -> tx.select(MONEY_MOVEMENTS.KIND, DSL.sum(MONEY_MOVEMENTS.AMOUNT_MINOR))
                .from(BY_PAYMENT)
                .where(
                        isOfPayment(payment.caller().value(), payment.paymentId()),
                        scope.includes(MONEY_MOVEMENTS.CALLER),
                        MONEY_MOVEMENTS.CURRENCY.eq(payment.captured().currency()))
                .groupBy(MONEY_MOVEMENTS.KIND)
                .fetchMap(row -> row.value1(), row -> row.value2().longValueExact()));
    }

    /**
     * The newest {@code limit} movements whose amount is {@link RefundFilter#text}, and that pay none of our refunds, such as dashboard
     * refunds. A search for refunds cannot find that money.
     */
    public List<MovementEntry> externalOfAmount(Scope scope, RefundFilter filter, int limit) {
        List<SearchedAmount> amounts = filter.text() == null ? List.of() : SearchedAmount.readingsOf(filter.text());
        if (amounts.isEmpty() || !filter.states().isEmpty() || !filter.ids().equals(RefundFilter.Ids.ANY)) {
            return List.of();
        }
        return transactions.read(tx -> entries(
                tx,
                DSL.select(MONEY_MOVEMENTS.ID)
                        .from(withOutflow(MONEY_MOVEMENTS.forceIndex("PRIMARY")))
                        .where(MONEY_MOVEMENTS.ID.in(
                                SearchText.newestUnrequested(tx, amounts).getValues(MONEY_MOVEMENTS.ID)))
                        .and(MONEY_MOVEMENTS.JOB_ID.isNull())
                        .and(matchesOwnColumns(scope, filter))
                        .and(within(MONEY_MOVEMENTS.RECORDED_AT, filter.from(), filter.until()))
                        .orderBy(MONEY_MOVEMENTS.ID.desc())
                        .limit(limit),
                Order.NEWEST_FIRST));
    }

    static Condition isOfPayment(String caller, String paymentId) {
        return MONEY_MOVEMENTS.CALLER.eq(caller).and(MONEY_MOVEMENTS.PAYMENT_ID.eq(paymentId));
    }

    private static Condition matchesOwnColumns(Scope scope, RefundFilter filter) {
        return DSL.and(
                scope.includes(MONEY_MOVEMENTS.CALLER),
                equalIfGiven(MONEY_MOVEMENTS.CALLER, filter.caller()),
                equalIfGiven(MONEY_MOVEMENTS.CURRENCY, filter.currency()),
                equalIfGiven(OUTFLOWS.PROVIDER, filter.provider()));
    }

    private static Table<?> withOutflow(Table<?> movements) {
        return movements.straightJoin(OUTFLOWS.forceIndex("PRIMARY")).on(OUTFLOWS.ID.eq(MONEY_MOVEMENTS.OUTFLOW_ID));
    }

    private static Table<?> withRefund(Table<?> movements) {
        return movements.leftJoin(REFUND_JOBS.forceIndex("PRIMARY")).on(REFUND_JOBS.ID.eq(MONEY_MOVEMENTS.JOB_ID));
    }

    /** How one filter is searched. {@code tables} joins only what {@code wanted} needs. */
    private record Plan(Table<?> tables, Condition period, Condition wanted, Order order) {

        static Plan of(Tx tx, Scope scope, RefundFilter filter, List<String> metadataFields, Order order) {
            List<Condition> ofRefund = new ArrayList<>();
            if (filter.text() != null) {
                SearchText text = SearchText.of(tx, filter.text(), metadataFields);
                ofRefund.add(text.matches().or(text.matchesMovement()));
            }
            if (!filter.states().isEmpty()) {
                ofRefund.add(REFUND_JOBS.STATE.in(filter.states()));
            }
            if (filter.ids().batchId() != null) {
                ofRefund.add(REFUND_JOBS.BATCH_ID.eq(filter.ids().batchId()));
            }
            Table<?> tables = filter.provider() == null ? BY_TIME : withOutflow(BY_TIME);
            return new Plan(
                    ofRefund.isEmpty() ? tables : withRefund(tables),
                    within(MONEY_MOVEMENTS.RECORDED_AT, filter.from(), filter.until()),
                    matchesOwnColumns(scope, filter).and(DSL.and(ofRefund)),
                    order);
        }

        /** The last row of the window that follows {@code after}; empty if that window reaches the period's end. */
        Optional<PageCursor> endOfWindow(Tx tx, @Nullable PageCursor after) {
            var last = tx.select(MONEY_MOVEMENTS.RECORDED_AT, MONEY_MOVEMENTS.ID)
                    .from(BY_TIME)
                    .where(period, order.after(after))
                    .orderBy(order.fields())
                    .limit(1)
                    .offset(WINDOW_SIZE);
            // MariaDB does not support jOOQ's FOR SHARE.
            return tx.resultQuery(order == Order.OLDEST_FIRST ? "{0} LOCK IN SHARE MODE" : "{0}", last)
                    .coerce(MONEY_MOVEMENTS.RECORDED_AT, MONEY_MOVEMENTS.ID)
                    .fetchOptional(Records.mapping(PageCursor::new));
        }

        Condition matchesBetween(@Nullable PageCursor after, @Nullable PageCursor last) {
            return DSL.and(period, order.after(after), order.upTo(last), wanted);
        }

        Page page(Tx tx, @Nullable PageCursor after, int limit) {
            PageCursor last = endOfWindow(tx, after).orElse(null);
            // One extra row shows whether another page follows.
            List<MovementEntry> found = entries(
                    tx,
                    DSL.select(MONEY_MOVEMENTS.ID)
                            .from(tables)
                            .where(matchesBetween(after, last))
                            .orderBy(order.fields())
                            .limit(limit + 1),
                    order);
            if (found.size() <= limit) {
                return new Page(found, last);
            }
            MovementEntry end = found.get(limit - 1);
            return new Page(found.subList(0, limit), new PageCursor(end.recordedAt(), end.id()));
        }
    }

    private static List<MovementEntry> entries(Tx tx, Select<Record1<Long>> ids, Order order) {
        Field<String> orderNumberInFile = DSL.field(DSL.select(BATCH_LINES.ORDER_NUMBER)
                .from(BATCH_VERDICTS.forceIndex("ix_batch_verdicts_refund_key"))
                .straightJoin(BATCH_LINES.forceIndex("PRIMARY"))
                .on(BATCH_LINES.BATCH_ID.eq(BATCH_VERDICTS.BATCH_ID), BATCH_LINES.LINE.eq(BATCH_VERDICTS.LINE))
                .where(
                        BATCH_VERDICTS.REFUND_KEY.eq(REFUND_JOBS.OPERATION_KEY),
                        BATCH_VERDICTS.BATCH_ID.eq(REFUND_JOBS.BATCH_ID))
                .and(BATCH_VERDICTS.VERDICT.ne(LineVerdict.DUPLICATE))
                .limit(1));
        Condition isStillOnPayment =
                OUTFLOWS.CALLER.eq(PAYMENTS.CALLER).and(OUTFLOWS.PAYMENT_ID.eq(PAYMENTS.PAYMENT_ID));
        Condition hasProviderId = OUTFLOWS.KIND
                .eq(OutflowKind.REFUND)
                .andNot(OUTFLOWS.REFERENCE.startsWith(ParsedRefund.LOCAL_ID_PREFIX))
                .or(OUTFLOWS.KIND.eq(OutflowKind.DISPUTE).and(OUTFLOWS.SOURCE.ne(ReportSource.CALLER)));
        Table<?> found = ids.asTable("found")
                .straightJoin(MONEY_MOVEMENTS.forceIndex("PRIMARY"))
                .on(MONEY_MOVEMENTS.ID.eq(DSL.field(DSL.name("found", "id"), Long.class)));
        return tx.select(
                        MONEY_MOVEMENTS.ID,
                        MONEY_MOVEMENTS.RECORDED_AT,
                        MONEY_MOVEMENTS.OCCURRED_AT,
                        MONEY_MOVEMENTS.KIND,
                        MONEY_MOVEMENTS.TYPE,
                        MONEY_MOVEMENTS.AMOUNT_MINOR,
                        MONEY_MOVEMENTS.CURRENCY,
                        MONEY_MOVEMENTS.CALLER,
                        MONEY_MOVEMENTS.PAYMENT_ID,
                        REFUND_JOBS.OPERATION_KEY,
                        DSL.coalesce(
                                DSL.when(REFUND_JOBS.BATCH_ID.isNotNull(), orderNumberInFile)
                                        .collate("utf8mb4_bin"),
                                DSL.nullif(PAYMENTS.NEWEST_ID, PAYMENTS.PROVIDER_PAYMENT_ID)),
                        REFUND_JOBS.BATCH_ID,
                        OUTFLOWS.PROVIDER,
                        OUTFLOWS.PROVIDER_ACCOUNT,
                        DSL.coalesce(
                                DSL.when(isStillOnPayment, PAYMENTS.PROVIDER_PAYMENT_ID),
                                OUTFLOWS.PROVIDER_PAYMENT_ID,
                                PAYMENTS.PROVIDER_PAYMENT_ID),
                        DSL.when(hasProviderId, OUTFLOWS.REFERENCE))
                .from(withRefund(withOutflow(found))
                        .leftJoin(PAYMENTS.forceIndex("PRIMARY"))
                        .on(
                                PAYMENTS.CALLER.eq(MONEY_MOVEMENTS.CALLER),
                                PAYMENTS.PAYMENT_ID.eq(MONEY_MOVEMENTS.PAYMENT_ID)))
                .orderBy(order.fields())
                .fetch(Records.mapping(MovementEntry::new));
    }
}

package dev.refundfence.engine.report;

import static dev.refundfence.engine.db.Filters.equalIfGiven;
import static dev.refundfence.engine.db.Filters.within;
import static dev.refundfence.engine.schema.Tables.MONEY_MOVEMENTS;
import static dev.refundfence.engine.schema.Tables.PAYMENTS;
import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;

import dev.refundfence.engine.books.PaymentTables;
import dev.refundfence.engine.books.Payments.StoredPayment;
import dev.refundfence.engine.db.PageCursor;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.report.RefundQueries.RefundWithExtras;
import dev.refundfence.engine.report.SearchCandidates.Window;
import dev.refundfence.engine.schema.tables.records.PaymentsRecord;
import dev.refundfence.refund.RefundState;
import java.math.BigInteger;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jooq.Condition;
import org.jooq.Field;
import org.jooq.Record;
import org.jooq.Result;
import org.jooq.Table;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/**
 * Finds and lists refunds, for operators and for callers. Each statement reads a bounded number of rows. Thread-safe.
 *
 * @param metadataFields the fields of refunds' metadata whose values {@link RefundFilter#text} finds
 */
public record RefundSearch(Transactions transactions, List<String> metadataFields) {
    private static final int EXPORT_PAGE_SIZE = 2_000;

    /**
     * A page of matches, newest first.
     *
     * @param next the cursor of the next page; null if all refunds were searched. A short or empty page can have one,
     *     because each page searches only a bounded number of refunds
     */
    public record Page(
            List<RefundWithExtras> items, @Nullable PageCursor next) {}

    /**
     * The total of the matches in one currency. Amounts are minor units.
     *
     * @param moved the movements that pay these refunds, whenever they were recorded
     * @param open the requested amounts of the open refunds that have not been paid yet
     * @param unpaid the requested amounts of the failed and the cancelled refunds
     */
    public record Sum(long count, MovementTotal moved, BigInteger open, BigInteger unpaid) {

        private Sum plus(Sum other) {
            return new Sum(
                    count + other.count,
                    MovementTotal.byCurrency(List.of(moved, other.moved)).getFirst(),
                    open.add(other.open),
                    unpaid.add(other.unpaid));
        }
    }

    /** At most {@code limit} matches. {@code after} is null for the first page. */
    public Page page(Scope scope, RefundFilter filter, @Nullable PageCursor after, int limit) {
        return transactions.read(
                tx -> SearchPlan.of(scope, tx, filter, metadataFields).page(tx, after, limit));
    }

    /**
     * The sums of all matches, by currency. Takes seconds for a million refunds, which may change meanwhile.
     *
     * @param onlyIfQuick whether to return null if more refunds must be searched than one statement examines
     */
    public @Nullable List<Sum> sums(Scope scope, RefundFilter filter, boolean onlyIfQuick) {
        SearchPlan plan = transactions.read(tx -> SearchPlan.of(scope, tx, filter, metadataFields));
        Map<String, Sum> sums = new TreeMap<>();
        PageCursor next = null;
        do {
            PageCursor after = next;
            Window window = transactions.read(tx -> plan.candidates().window(tx, after));
            next = window.last();
            if (onlyIfQuick && next != null) {
                return null;
            }
            transactions
                    .read(tx -> plan.sums(tx, window))
                    .forEach(sum -> sums.merge(sum.moved().currency(), sum, Sum::plus));
        } while (next != null);
        return List.copyOf(sums.values());
    }

    /** Passes each match to {@code reader}, newest first. No connection is held while it runs, and refunds may change meanwhile. */
    public void forEach(Scope scope, RefundFilter filter, Consumer<RefundWithExtras> reader) {
        SearchPlan plan = transactions.read(tx -> SearchPlan.of(scope, tx, filter, metadataFields));
        PageCursor next = null;
        do {
            PageCursor after = next;
            Page page = transactions.read(tx -> plan.page(tx, after, EXPORT_PAGE_SIZE));
            page.items().forEach(reader);
            next = page.next();
        } while (next != null);
    }

    /** Gives the refund that one of these movements pays, or null if it pays none. Takes one statement. */
    public Function<MovementEntry, @Nullable RefundWithExtras> refundsOf(List<MovementEntry> movements) {
        Field<Long> movementId = MONEY_MOVEMENTS.ID.as("movement_id");
        Map<Long, RefundWithExtras> found = transactions.read(tx -> RefundQueries.selectRefund(tx)
                .select(movementId)
                .from(MONEY_MOVEMENTS
                        .forceIndex("PRIMARY")
                        .straightJoin(REFUND_JOBS.forceIndex("PRIMARY"))
                        .on(REFUND_JOBS.ID.eq(MONEY_MOVEMENTS.JOB_ID)))
                .where(MONEY_MOVEMENTS.ID.in(
                        movements.stream().map(MovementEntry::id).toList()))
                .fetchMap(row -> row.get(movementId), RefundQueries::toRefundWithExtras));
        return movement -> found.get(movement.id());
    }

    /** The payments that {@link RefundFilter#text} finds: by an id in any case, or by the number at its end. */
    public List<StoredPayment> paymentsMatchingText(Scope scope, String text) {
        return transactions.read(
                tx -> visiblePayments(scope, SearchText.paymentsMatching(tx, text, SearchText.possibleIds(tx, text))));
    }

    /** A payment that was found by its amount. */
    public record FoundPayment(StoredPayment stored, Instant registeredAt) {}

    /**
     * At most {@code limit} payments whose captured amount is {@link RefundFilter#text}, the most recently registered first. The filter's
     * caller, provider, currency and period apply. Empty if the text is not an amount, or the filter asks for something that only refunds
     * have, such as a state.
     */
    public List<FoundPayment> paymentsOfAmount(Scope scope, RefundFilter filter, int limit) {
        String text = filter.text();
        if (text == null || !filter.states().isEmpty() || !filter.ids().equals(RefundFilter.Ids.ANY)) {

            return List.of();
        }
        return transactions.read(tx -> SearchedAmount.readingsOf(text).stream()
                .flatMap(amount -> newestPayments(scope, tx, amount, filter, limit))
                .map(row -> new FoundPayment(StoredPayment.of(row), row.getCreatedAt()))
                .filter(found -> !found.stored().payment().isMovedAway())
                .sorted(Comparator.comparing(FoundPayment::registeredAt).reversed())
                .limit(limit)
                .toList());
    }

    // Reads each currency and caller by itself, in the order of the index. A single statement would read all payments
    // of a common price to find the few of a small shop or in a rare currency.
    private static Stream<PaymentsRecord> newestPayments(
            Scope scope, Tx tx, SearchedAmount amount, RefundFilter filter, int limit) {
        Table<PaymentsRecord> byAmount = PAYMENTS.forceIndex("ix_payments_amount");
        Condition ofAmount = PAYMENTS.CAPTURED_MINOR.eq(amount.minor());
        return tx
                .select(PAYMENTS.CURRENCY, PAYMENTS.CALLER)
                .from(byAmount)
                .where(ofAmount)
                .groupBy(PAYMENTS.CAPTURED_MINOR, PAYMENTS.CURRENCY, PAYMENTS.CALLER)
                .fetch()
                .stream()
                .filter(group -> amount.currencies().contains(group.value1()) && scope.includes(group.value2()))
                .flatMap(group -> tx
                        .select(PAYMENTS.fields())
                        .from(byAmount)
                        .where(
                                ofAmount,
                                PAYMENTS.CURRENCY.eq(group.value1()),
                                PAYMENTS.CALLER.eq(group.value2()),
                                equalIfGiven(PAYMENTS.CURRENCY, filter.currency()),
                                equalIfGiven(PAYMENTS.CALLER, filter.caller()),
                                equalIfGiven(PAYMENTS.PROVIDER, filter.provider()),
                                within(PAYMENTS.CREATED_AT, filter.from(), filter.until()))
                        .orderBy(PAYMENTS.CREATED_AT.desc())
                        .limit(limit)
                        .fetchInto(PAYMENTS)
                        .stream());
    }

    /** The ids that a searched text may mean, such as {@code order-1001} for {@code #1001}. No such refund or payment need exist. */
    public Set<String> possibleIds(String text) {
        return transactions.read(tx -> SearchText.possibleIds(tx, text));
    }

    private static List<StoredPayment> visiblePayments(Scope scope, List<PaymentsRecord> found) {
        return found.stream()
                .filter(payment -> scope.includes(payment.getCaller()))
                .map(StoredPayment::of)
                .filter(stored -> !stored.payment().isMovedAway())
                .toList();
    }

    /** The callers that have registered a payment. */
    public List<String> callers(Scope scope) {
        return transactions.read(SearchText::callers).stream()
                .filter(scope::includes)
                .toList();
    }

    /**
     * How one filter is searched. Each candidate is tested against {@code wanted}, the whole filter, so the choice of
     * candidates affects only the speed.
     */
    private record SearchPlan(SearchCandidates candidates, Condition wanted) {
        static SearchPlan of(Scope scope, Tx tx, RefundFilter filter, List<String> metadataFields) {
            SearchText text = filter.text() == null ? null : SearchText.of(tx, filter.text(), metadataFields);
            Set<RefundState> states = filter.states();
            String bankReference = filter.ids().bankReference();
            Condition wanted = DSL.and(
                    text == null ? DSL.noCondition() : text.matches(),
                    states.isEmpty() ? DSL.noCondition() : REFUND_JOBS.STATE.in(states),
                    equalIfGiven(REFUND_JOBS.PROVIDER, filter.provider()),
                    equalIfGiven(REFUND_JOBS.CALLER, filter.caller()),
                    scope.includes(REFUND_JOBS.CALLER),
                    equalIfGiven(REFUND_JOBS.CURRENCY, filter.currency()),
                    equalIfGiven(REFUND_JOBS.PAYMENT_ID, storedPaymentId(tx, filter)),
                    equalIfGiven(REFUND_JOBS.PROVIDER_REFUND_ID, filter.ids().providerRefundId()),
                    bankReference == null
                            ? DSL.noCondition()
                            : REFUND_JOBS.ID.in(
                                    tx.fetchValues(SearchText.selectRefundIdsByBankReference(bankReference))),
                    filter.ids().batchId() == null
                            ? DSL.noCondition()
                            : REFUND_JOBS.BATCH_ID.eq(filter.ids().batchId()),
                    within(REFUND_JOBS.CREATED_AT, filter.from(), filter.until()));
            return new SearchPlan(SearchCandidates.of(filter, text, wanted), wanted);
        }

        private static @Nullable String storedPaymentId(Tx tx, RefundFilter filter) {
            String caller = filter.caller();
            String paymentId = filter.ids().paymentId();
            return caller == null || paymentId == null ? paymentId : PaymentTables.storedId(tx, caller, paymentId);
        }

        Page page(Tx tx, @Nullable PageCursor after, int limit) {
            Window window = candidates.window(tx, after);
            // One extra row shows whether another page follows.
            Table<?> matches = DSL.select(SearchCandidates.AT, SearchCandidates.ID)
                    .from(joinRefunds(window.table()))
                    .where(wanted)
                    .orderBy(SearchCandidates.AT.desc(), SearchCandidates.ID.desc())
                    .limit(limit + 1)
                    .asTable("candidates");
            Result<Record> found = RefundQueries.selectRefund(tx)
                    .select(SearchCandidates.AT)
                    .from(joinRefunds(matches))
                    .orderBy(SearchCandidates.AT.desc(), SearchCandidates.ID.desc())
                    .fetch();
            return new Page(
                    found.stream()
                            .limit(limit)
                            .map(RefundQueries::toRefundWithExtras)
                            .toList(),
                    found.size() > limit
                            ? new PageCursor(
                                    found.getValue(limit - 1, SearchCandidates.AT),
                                    found.getValue(limit - 1, REFUND_JOBS.ID))
                            : window.last());
        }

        List<Sum> sums(Tx tx, Window window) {
            Field<Long> requested = REFUND_JOBS.AMOUNT_MINOR;
            Condition isUnpaid = REFUND_JOBS.STATE.in(RefundState.FAILED, RefundState.CANCELLED);
            List<Sum> sums = new ArrayList<>(tx.select(
                            REFUND_JOBS.CURRENCY,
                            DSL.count(),
                            DSL.sum(DSL.when(REFUND_JOBS.CLOSED_AT.isNotNull(), 0L)
                                    .when(Movements.HAS_PAID_REFUND, 0L)
                                    .otherwise(requested)),
                            DSL.sum(DSL.when(isUnpaid, requested).otherwise(0L)))
                    .from(joinRefunds(window.table()))
                    .where(wanted)
                    .groupBy(REFUND_JOBS.CURRENCY)
                    .fetch(row -> new Sum(
                            row.value2(),
                            MovementTotal.none(row.value1()),
                            row.value3().toBigIntegerExact(),
                            row.value4().toBigIntegerExact())));
            tx.select(MovementTotal.COLUMNS)
                    .from(joinRefunds(window.table())
                            .straightJoin(Movements.BY_PAYMENT)
                            .on(Movements.PAYS_REFUND))
                    .where(wanted)
                    .groupBy(MovementTotal.GROUPS)
                    .forEach(group -> sums.add(new Sum(0, MovementTotal.of(group), BigInteger.ZERO, BigInteger.ZERO)));
            return sums;
        }

        private static Table<?> joinRefunds(Table<?> candidates) {
            return candidates
                    .straightJoin(REFUND_JOBS.forceIndex("PRIMARY"))
                    .on(REFUND_JOBS.ID.eq(SearchCandidates.ID));
        }
    }
}

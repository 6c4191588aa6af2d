package dev.refundfence.engine.report;

import static dev.refundfence.engine.schema.Tables.CASES;
import static dev.refundfence.engine.schema.Tables.OUTFLOWS;
import static dev.refundfence.engine.schema.Tables.PAYMENTS;
import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;

import dev.refundfence.engine.books.BooksReader;
import dev.refundfence.engine.books.Cases;
import dev.refundfence.engine.books.MovementRecorder;
import dev.refundfence.engine.books.PaymentTables;
import dev.refundfence.engine.books.rules.CompleteBooks;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.schema.tables.records.CasesRecord;
import dev.refundfence.engine.schema.tables.records.PaymentsRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jooq.Field;
import org.jooq.Result;
import org.jooq.impl.DSL;

/**
 * The check behind {@code ./refunds verify}. It recomputes each payment's balance and its cases (questions for operators about its money)
 * from its refunds and its outflows (money that has left the payment), and compares them with the stored ones. It asks no provider, and
 * changes nothing. Thread-safe.
 */
public record ConsistencyCheck(Transactions transactions) {
    private static final int PAYMENTS_PER_PAGE = 500;

    private static final List<Field<? extends Number>> BALANCE_COLUMNS = List.of(
            PAYMENTS.RESERVED_MINOR,
            PAYMENTS.REFUNDED_MINOR,
            PAYMENTS.EXTERNAL_MINOR,
            PAYMENTS.EXCESS_MINOR,
            PAYMENTS.UNREFUNDABLE_MINOR);

    /**
     * An inconsistency in our records.
     *
     * @param what a balance column, {@code only_ordinary_refunds}, {@code can_sum_refunds}, {@code outflows}, {@code money_movements}, {@code number of missing or outdated cases} or
     *     {@code number of payments}
     * @param where the payment or refund, with its caller
     * @param recomputed the value that follows from the other rows: an amount in minor units, or a count
     */
    public record Inconsistency(String what, String where, long recomputed, long stored) {}

    /** Refunds may be written meanwhile: each page of payments is read in one snapshot, without locks. */
    public List<Inconsistency> findInconsistencies() {
        List<Inconsistency> found = new ArrayList<>();
        List<PaymentsRecord> page = comparePage("", "", found);
        while (!page.isEmpty()) {
            page = comparePage(page.getLast().getCaller(), page.getLast().getPaymentId(), found);
        }
        found.addAll(transactions.read(ConsistencyCheck::inconsistentOutflows));
        found.addAll(transactions.read(ConsistencyCheck::refundsWithMissingPaymentRow));
        MovementRecorder.findMismatches(transactions)
                .forEach(outflow -> found.add(new Inconsistency(
                        "money_movements",
                        "outflow " + outflow.reference(),
                        outflow.countedMinor(),
                        outflow.listedMinor())));
        return found;
    }

    /** How many questions about a payment's money wait for an operator. An open question is not an inconsistency. */
    public int countOpenCases() {
        return transactions.read(tx -> tx.fetchCount(CASES, CASES.ACCEPTED.isFalse()));
    }

    /** Checks the page of payments after the given one, adds its inconsistencies to {@code found}, and returns that page. */
    private List<PaymentsRecord> comparePage(String afterCaller, String afterPaymentId, List<Inconsistency> found) {
        return transactions.read(tx -> {
            // One snapshot for the page. This applies to this transaction only, and must precede its first read.
            tx.execute("SET TRANSACTION ISOLATION LEVEL REPEATABLE READ");
            Result<PaymentsRecord> page = tx.selectFrom(PAYMENTS)
                    .orderBy(PAYMENTS.CALLER, PAYMENTS.PAYMENT_ID)
                    .seek(afterCaller, afterPaymentId)
                    .limit(PAYMENTS_PER_PAGE)
                    .fetch();
            page.intoGroups(PAYMENTS.CALLER).forEach((caller, payments) -> {
                Map<String, CompleteBooks> books = BooksReader.readBooks(tx, caller, payments);
                Map<String, List<CasesRecord>> cases = tx.fetch(
                                CASES, CASES.CALLER.eq(caller), CASES.PAYMENT_ID.in(books.keySet()))
                        .intoGroups(CASES.PAYMENT_ID, row -> row);
                for (PaymentsRecord payment : payments) {
                    String id = payment.getPaymentId();
                    found.addAll(
                            compare(payment, Objects.requireNonNull(books.get(id)), cases.getOrDefault(id, List.of())));
                }
            });
            return page;
        });
    }

    private static List<Inconsistency> compare(PaymentsRecord stored, CompleteBooks books, List<CasesRecord> cases) {
        String where = "payment " + stored.getCaller() + "/" + stored.getPaymentId();
        PaymentsRecord recomputed = stored.original();
        PaymentTables.setBalance(recomputed, books);
        List<Inconsistency> found = new ArrayList<>();
        for (Field<? extends Number> sum : BALANCE_COLUMNS) {
            if (!recomputed.get(sum).equals(stored.get(sum))) {
                found.add(new Inconsistency(
                        sum.getName(),
                        where,
                        recomputed.get(sum).longValue(),
                        stored.get(sum).longValue()));
            }
        }
        // These flags let the rules skip most of the payment's refunds before a send. Wrongly set, they hide
        // refunds from the checks for double payments. Wrongly unset, they only slow a send, and are not reported.
        if (stored.getOnlyOrdinaryRefunds() && !recomputed.getOnlyOrdinaryRefunds()) {
            found.add(new Inconsistency("only_ordinary_refunds", where, 0, 1));
        }
        if (stored.getCanSumRefunds() && !recomputed.getCanSumRefunds()) {
            found.add(new Inconsistency("can_sum_refunds", where, 0, 1));
        }
        Set<String> expectedCases = books.cases().stream().map(Cases::digest).collect(Collectors.toSet());
        Set<String> storedCases = cases.stream().map(CasesRecord::getDigest).collect(Collectors.toSet());
        long wrongCases = Stream.concat(expectedCases.stream(), storedCases.stream())
                .filter(digest -> expectedCases.contains(digest) != storedCases.contains(digest))
                .count();
        if (wrongCases > 0) {
            found.add(new Inconsistency("number of missing or outdated cases", where, 0, wrongCases));
        }
        return found;
    }

    /** Finds outflows whose refund is missing or belongs to another payment, or that are recorded as paid although their refund is not. */
    private static List<Inconsistency> inconsistentOutflows(Tx tx) {
        return tx.select(OUTFLOWS.JOB_ID, DSL.coalesce(OUTFLOWS.AMOUNT_MINOR, DSL.inline(0L)))
                .from(OUTFLOWS)
                .leftJoin(REFUND_JOBS)
                .on(
                        REFUND_JOBS.ID.eq(OUTFLOWS.JOB_ID),
                        REFUND_JOBS.CALLER.eq(OUTFLOWS.CALLER),
                        REFUND_JOBS.PAYMENT_ID.eq(OUTFLOWS.PAYMENT_ID))
                .where(OUTFLOWS.JOB_ID.isNotNull())
                .and(REFUND_JOBS.ID.isNull().or(OUTFLOWS.BOOKED_AT.isNotNull().and(REFUND_JOBS.MOVED_MINOR.isNull())))
                .fetch(row -> new Inconsistency("outflows", "refund row " + row.value1(), 0, row.value2()));
    }

    private static List<Inconsistency> refundsWithMissingPaymentRow(Tx tx) {
        return tx.select(REFUND_JOBS.CALLER, REFUND_JOBS.OPERATION_KEY)
                .from(REFUND_JOBS)
                .whereNotExists(DSL.selectOne()
                        .from(PAYMENTS)
                        .where(PAYMENTS.CALLER.eq(REFUND_JOBS.CALLER))
                        .and(PAYMENTS.PAYMENT_ID.eq(REFUND_JOBS.PAYMENT_ID)))
                .fetch(row ->
                        new Inconsistency("number of payments", "refund " + row.value1() + "/" + row.value2(), 1, 0));
    }
}

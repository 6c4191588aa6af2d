package dev.refundfence.engine.books;

import static dev.refundfence.engine.schema.Tables.OUTFLOWS;
import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;

import dev.refundfence.core.Money;
import dev.refundfence.engine.books.rules.CompleteBooks;
import dev.refundfence.engine.books.rules.Outflow;
import dev.refundfence.engine.books.rules.PaymentBooks;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.schema.tables.records.PaymentsRecord;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jooq.Condition;
import org.jooq.Record;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/** Loads a payment's refunds and outflows. For a locked payment, use {@link LockedPayment#books}. */
public final class BooksReader {

    private BooksReader() {}

    /** Reads all of the payment's books. They are consistent if the payment is locked. */
    public static CompleteBooks readBooks(Tx tx, PaymentsRecord payment) {
        return Objects.requireNonNull(
                readBooks(tx, payment.getCaller(), List.of(payment)).get(payment.getPaymentId()));
    }

    /** Returns the books by payment ID. */
    public static Map<String, CompleteBooks> readBooks(Tx tx, String caller, List<PaymentsRecord> payments) {
        List<String> ids = payments.stream().map(PaymentsRecord::getPaymentId).toList();
        // Outflows are read before refunds, so that even without the lock every outflow finds the refund that it pays.
        Map<String, List<Outflow>> outflows = tx.selectFrom(OUTFLOWS.forceIndex("ix_outflows_payment"))
                .where(OUTFLOWS.CALLER.eq(caller), OUTFLOWS.PAYMENT_ID.in(ids))
                .orderBy(OUTFLOWS.ID)
                .fetchGroups(OUTFLOWS.PAYMENT_ID, Outflows::toOutflow);
        Map<String, List<PaymentBooks.Refund>> refunds = tx.select(RefundColumns.OF_BOOKS)
                .from(REFUND_JOBS.forceIndex("ix_refund_jobs_payment"))
                .where(REFUND_JOBS.CALLER.eq(caller), REFUND_JOBS.PAYMENT_ID.in(ids))
                .orderBy(REFUND_JOBS.ID)
                .fetchGroups(REFUND_JOBS.PAYMENT_ID, RefundColumns::toRefund);

        Map<Payment.ProviderRef, PaymentBooks.ReadState> reads = PaymentReads.readRequestStates(tx, payments);
        return payments.stream()
                .collect(Collectors.toMap(
                        PaymentsRecord::getPaymentId,
                        payment -> toCompleteBooks(
                                tx,
                                payment,
                                refunds.getOrDefault(payment.getPaymentId(), List.of()),
                                outflows.getOrDefault(payment.getPaymentId(), List.of()),
                                reads.getOrDefault(
                                        PaymentTables.providerRef(payment), PaymentBooks.ReadState.NOT_NEEDED))));
    }

    /**
     * Loads the books of a locked payment {@linkplain PaymentBooks#canSumRefunds whose refunds can be summed}. Only the refund
     * with this ID and the refunds whose {@code summed} column is false are loaded. The rest are represented by sums taken from the stored
     * balance.
     */
    static PaymentBooks booksWithMostRefundsAsSum(Tx tx, PaymentsRecord payment, @Nullable Long refundId) {
        var read = tx.select(RefundColumns.OF_BOOKS)
                .from(REFUND_JOBS.forceIndex("ix_refund_jobs_payment"))
                .where(PaymentTables.refundsOf(payment))
                .and(REFUND_JOBS.SUMMED.eq(false))
                .union(DSL.select(RefundColumns.OF_BOOKS).from(REFUND_JOBS).where(REFUND_JOBS.ID.eq(refundId)));
        List<PaymentBooks.Refund> refunds = read.fetch(RefundColumns::toRefund).stream()
                .sorted(Comparator.comparingLong(PaymentBooks.Refund::id))
                .toList();
        return booksOf(tx, payment, refunds, readOutflows(tx, payment, refunds));
    }

    /** Like the method above, for a refund that is already loaded. Before a send, one statement usually shows that no row is needed. */
    static PaymentBooks booksWithMostRefundsAsSum(Tx tx, PaymentsRecord payment, PaymentBooks.Refund loaded) {
        List<PaymentBooks.Refund> refunds = List.of(loaded);
        // Such a refund was sent and is still open, or it was ever rejected or reported as unpaid.
        Condition hasOtherUnsummedRefund = DSL.exists(DSL.selectOne()
                .from(REFUND_JOBS.forceIndex("ix_refund_jobs_payment"))
                .where(PaymentTables.refundsOf(payment), REFUND_JOBS.SUMMED.eq(false), REFUND_JOBS.ID.ne(loaded.id())));
        Condition hasOutflows = DSL.exists(DSL.selectOne()
                .from(OUTFLOWS.forceIndex("ix_outflows_payment"))
                .where(isExternalOrOf(refunds, payment)));
        Record found = tx.select(hasOtherUnsummedRefund.as("others"), hasOutflows.as("outflows"))
                .fetchSingle();
        if (found.get("others", Boolean.class)) {
            return booksWithMostRefundsAsSum(tx, payment, loaded.id());
        }
        return booksOf(
                tx,
                payment,
                refunds,
                found.get("outflows", Boolean.class) ? readOutflows(tx, payment, refunds) : List.of());
    }

    private static Condition isExternalOrOf(List<PaymentBooks.Refund> refunds, PaymentsRecord payment) {
        List<Long> ids = refunds.stream().map(PaymentBooks.Refund::id).toList();
        return Outflows.ofPayment(payment.getCaller(), payment.getPaymentId())
                .and(OUTFLOWS.JOB_ID.isNull().or(OUTFLOWS.JOB_ID.in(ids)));
    }

    private static List<Outflow> readOutflows(Tx tx, PaymentsRecord payment, List<PaymentBooks.Refund> refunds) {
        return tx.selectFrom(OUTFLOWS.forceIndex("ix_outflows_payment"))
                .where(isExternalOrOf(refunds, payment))
                .orderBy(OUTFLOWS.ID)
                .fetch(Outflows::toOutflow);
    }

    private static PaymentBooks booksOf(
            Tx tx, PaymentsRecord payment, List<PaymentBooks.Refund> refunds, List<Outflow> outflows) {
        return new PaymentBooks(
                        captured(payment),
                        providerLimit(payment),
                        tx.policy().duplicateThresholdPercent(),
                        refunds,
                        outflows,
                        PaymentBooks.SummedRefunds.NONE,
                        PaymentBooks.ReadState.NOT_NEEDED)
                .withStoredBalance(payment.getReservedMinor(), payment.getRefundedMinor());
    }

    private static CompleteBooks toCompleteBooks(
            Tx tx,
            PaymentsRecord payment,
            List<PaymentBooks.Refund> refunds,
            List<Outflow> outflows,
            PaymentBooks.ReadState read) {
        return new CompleteBooks(
                captured(payment),
                providerLimit(payment),
                tx.policy().duplicateThresholdPercent(),
                refunds,
                outflows,
                read);
    }

    private static Money captured(PaymentsRecord payment) {
        return new Money(payment.getCapturedMinor(), payment.getCurrency());
    }

    private static PaymentBooks.@Nullable ProviderLimit providerLimit(PaymentsRecord payment) {
        Long limitMinor = payment.getProviderLimitMinor();
        return limitMinor == null ? null : new PaymentBooks.ProviderLimit(payment.getProvider(), limitMinor);
    }
}

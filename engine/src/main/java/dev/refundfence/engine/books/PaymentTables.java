package dev.refundfence.engine.books;

import static dev.refundfence.engine.schema.Tables.OUTFLOWS;
import static dev.refundfence.engine.schema.Tables.PAYMENTS;
import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;
import static dev.refundfence.engine.schema.Tables.REVIEW_RESOLUTIONS;

import dev.refundfence.core.Caller;
import dev.refundfence.core.Money;
import dev.refundfence.engine.books.rules.CompleteBooks;
import dev.refundfence.engine.books.rules.Outflow;
import dev.refundfence.engine.books.rules.PaymentBooks;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.schema.tables.records.PaymentsRecord;
import dev.refundfence.engine.types.Requester;
import dev.refundfence.engine.types.Resolution;
import dev.refundfence.refund.RefundState;
import dev.refundfence.refund.ValidRefundRequest;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jooq.Condition;
import org.jooq.DataType;
import org.jooq.Field;
import org.jooq.Record;
import org.jooq.Table;
import org.jooq.impl.DSL;
import org.jooq.impl.SQLDataType;
import org.jspecify.annotations.Nullable;

/** Loads payments, and their refunds and outflows, from the database. To change a payment, use {@link LockedPayment}. */
public final class PaymentTables {

    public static final Condition IS_APPROVED_SEND =
            REVIEW_RESOLUTIONS.RESOLUTION.eq(Resolution.SEND).and(REVIEW_RESOLUTIONS.APPROVED_BY.isNotNull());

    private static final Field<Boolean> NO_SEND_EXECUTED = aggregateOfSends(
                    "MIN(COALESCE(outcome, '') IN ('not_sent', 'declined'))", SQLDataType.BOOLEAN)
            .as("turned_away");
    private static final Field<Instant> LAST_UNANSWERED_SEND_AT = aggregateOfSends(
                    "MAX(IF(COALESCE(outcome, 'unknown') = 'unknown', called_at, NULL))",
                    REFUND_JOBS.CREATED_AT.getDataType())
            .as("last_unanswered_at");

    private static final List<Field<?>> REFUND_COLUMNS = List.of(
            NO_SEND_EXECUTED,
            LAST_UNANSWERED_SEND_AT,
            REFUND_JOBS.ID,
            REFUND_JOBS.PAYMENT_ID,
            REFUND_JOBS.OPERATION_KEY,
            REFUND_JOBS.AMOUNT_MINOR,
            REFUND_JOBS.CURRENCY,
            REFUND_JOBS.CREATED_AT,
            REFUND_JOBS.CLOSED_AT,
            REFUND_JOBS.BATCH_ID,
            REFUND_JOBS.APPROVED_DIGEST,
            REFUND_JOBS.SEEN_MINOR,
            REFUND_JOBS.REQUESTED_BY,
            REFUND_JOBS.STATE,
            REFUND_JOBS.FIRST_SENT_AT,
            REFUND_JOBS.REJECTED,
            REFUND_JOBS.ENDED_UNPAID,
            REFUND_JOBS.PROVIDER_REFUND_ID,
            REFUND_JOBS.MOVED_MINOR,
            REFUND_JOBS.MOVED_CURRENCY);

    private PaymentTables() {}

    /** A subquery that aggregates over the sends that were started for the selected refund. */
    private static <T> Field<T> aggregateOfSends(String aggregate, DataType<T> type) {
        return DSL.field(
                "(SELECT " + aggregate
                        + " FROM refund_attempts WHERE job_id = {0} AND kind = 'send' AND called_at IS NOT NULL)",
                type,
                REFUND_JOBS.ID);
    }

    public static Payment toPayment(PaymentsRecord row) {
        return new Payment(
                new Caller(row.getCaller()),
                row.getPaymentId(),
                providerRef(row),
                new Money(row.getCapturedMinor(), row.getCurrency()),
                row.getSeller());
    }

    /** The row for a payment that is not stored yet, with a zero balance and without {@code created_at}. */
    public static PaymentsRecord newRow(Payment payment) {
        var row = new PaymentsRecord();
        row.setCaller(payment.caller().value());
        row.setPaymentId(payment.paymentId());
        LockedPayment.copyRegistrationToRow(row, payment);
        row.setReservedMinor(0L);
        row.setRefundedMinor(0L);
        row.setExternalMinor(0L);
        row.setExcessMinor(0L);
        row.setUnrefundableMinor(0L);
        row.setMarkedDisputed(false);
        row.setDisputeOpen(false);
        row.setReadVersion(0L);
        row.setOnlyOrdinaryRefunds(true);
        row.setIdFromFile(false);
        row.setAmountFromFile(false);
        return row;
    }

    /** Reads the caller's registered payments among these IDs, without a lock. */
    public static List<PaymentsRecord> findAll(Tx tx, String caller, Collection<String> paymentIds) {
        return tx.fetch(PAYMENTS, PAYMENTS.CALLER.eq(caller), PAYMENTS.PAYMENT_ID.in(paymentIds));
    }

    public static Payment.ProviderRef providerRef(PaymentsRecord payment) {
        return new Payment.ProviderRef(
                payment.getProvider(), payment.getProviderAccount(), payment.getProviderPaymentId());
    }

    public static Condition refundsOf(PaymentsRecord payment) {
        return REFUND_JOBS.CALLER.eq(payment.getCaller()).and(REFUND_JOBS.PAYMENT_ID.eq(payment.getPaymentId()));
    }

    public static Condition isPayment(String caller, String paymentId) {
        return PAYMENTS.CALLER.eq(caller).and(PAYMENTS.PAYMENT_ID.eq(paymentId));
    }

    /** Selects the payment's rows in a table that has the columns provider, provider_account and provider_payment_id. */
    public static Condition isPayment(Table<?> table, Payment.ProviderRef payment) {
        return DSL.condition(
                "{0}.provider = {1} AND {0}.provider_account = {2} AND {0}.provider_payment_id = {3}",
                table, payment.provider(), payment.account(), payment.providerPaymentId());
    }

    /** Like {@link #isPayment(Table, Payment.ProviderRef)}, for several payments. The list must not be empty. */
    public static Condition isAnyPayment(Table<?> table, List<PaymentsRecord> payments) {
        Map<List<String>, List<String>> idsByAccount = payments.stream()
                .collect(Collectors.groupingBy(
                        payment -> List.of(payment.getProvider(), payment.getProviderAccount()),
                        Collectors.mapping(PaymentsRecord::getProviderPaymentId, Collectors.toList())));
        return DSL.or(idsByAccount.entrySet().stream()
                .map(account -> DSL.condition(
                        "{0}.provider = {1} AND {0}.provider_account = {2} AND {0}.provider_payment_id IN ({3})",
                        table,
                        account.getKey().getFirst(),
                        account.getKey().getLast(),
                        DSL.list(account.getValue().stream().map(DSL::val).toList())))
                .toList());
    }

    /** Reads the payment without a lock, so never base a decision about money on the result. Null if this caller has no such payment. */
    public static @Nullable PaymentsRecord find(Tx tx, String caller, String paymentId) {
        return tx.selectFrom(PAYMENTS).where(isPayment(caller, paymentId)).fetchOne();
    }

    /** Like {@link #find}, but also matches a payment's second ID. An ID never identifies more than one payment of a caller. */
    public static @Nullable PaymentsRecord findByEitherId(Tx tx, String caller, String paymentId) {
        return tx.selectFrom(PAYMENTS)
                .where(isPayment(caller, paymentId))
                .unionAll(DSL.selectFrom(PAYMENTS).where(hasSecondId(caller, List.of(paymentId))))
                .fetchOne();
    }

    /** The ID under which a payment with this second ID is stored. Any other ID is returned unchanged. */
    public static String storedId(Tx tx, String caller, String paymentId) {
        return tx.select(PAYMENTS.PAYMENT_ID)
                .from(PAYMENTS)
                .where(hasSecondId(caller, List.of(paymentId)))
                .fetchOptional(PAYMENTS.PAYMENT_ID)
                .orElse(paymentId);
    }

    /** Selects the caller's payments whose second ID is one of these. */
    public static Condition hasSecondId(String caller, Collection<String> ids) {
        return DSL.and(PAYMENTS.CALLER.eq(caller), PAYMENTS.NEWEST_ID.in(ids), PAYMENTS.SECOND_ID.isNotNull());
    }

    /** Returns the amount reserved by the payment's refunds that are awaiting approval, in minor units. */
    public static long sumAwaitingApprovalMinor(Tx tx, PaymentsRecord payment) {
        return tx.select(DSL.coalesce(DSL.sum(REFUND_JOBS.AMOUNT_MINOR), BigDecimal.ZERO))
                .from(REFUND_JOBS.forceIndex("ix_refund_jobs_payment"))
                .where(refundsOf(payment))
                .and(REFUND_JOBS.APPROVAL_REQUIRED.isTrue())
                .and(REFUND_JOBS.APPROVED_DIGEST.isNull())
                .and(REFUND_JOBS.CLOSED_AT.isNull())
                .andNotExists(DSL.selectOne()
                        .from(REVIEW_RESOLUTIONS)
                        .where(REVIEW_RESOLUTIONS.JOB_ID.eq(REFUND_JOBS.ID), IS_APPROVED_SEND))
                .fetchSingle(sum -> sum.value1().longValueExact());
    }

    /** The sum of the payment's open and succeeded refunds that need no approval, in minor units. */
    public static long sumNeedingNoApprovalMinor(Tx tx, PaymentsRecord payment) {
        return tx.select(DSL.coalesce(DSL.sum(REFUND_JOBS.AMOUNT_MINOR), BigDecimal.ZERO))
                .from(REFUND_JOBS.forceIndex("ix_refund_jobs_payment"))
                .where(refundsOf(payment))
                .and(REFUND_JOBS.APPROVAL_REQUIRED.isFalse())
                .and(REFUND_JOBS.CLOSED_AT.isNull().or(REFUND_JOBS.STATE.eq(RefundState.SUCCEEDED)))
                .fetchSingle(sum -> sum.value1().longValueExact());
    }

    /** Copies the balance from {@code books} into the row object. Does not write to the database. */
    public static void setBalance(PaymentsRecord payment, PaymentBooks books) {
        PaymentBooks.BalanceBreakdown sums = books.balance();
        payment.setReservedMinor(sums.reserved());
        payment.setRefundedMinor(sums.refunded());
        payment.setExternalMinor(sums.external());
        payment.setExcessMinor(sums.excess());
        payment.setUnrefundableMinor(books.unrefundableMinor());
        payment.setOnlyOrdinaryRefunds(books.hasOnlyOrdinaryRefunds());
    }

    /**
     * Loads the books of a locked payment {@linkplain PaymentBooks#hasOnlyOrdinaryRefunds with only ordinary refunds}. Only the refund
     * with this ID and the refunds whose {@code summed} column is false are loaded. The rest are represented by sums taken from the stored
     * balance.
     */
    static PaymentBooks booksWithMostRefundsAsSum(Tx tx, PaymentsRecord payment, @Nullable Long refundId) {
        var read = tx.select(REFUND_COLUMNS)
                .from(REFUND_JOBS.forceIndex("ix_refund_jobs_payment"))
                .where(refundsOf(payment))
                .and(REFUND_JOBS.SUMMED.eq(false))
                .union(DSL.select(REFUND_COLUMNS).from(REFUND_JOBS).where(REFUND_JOBS.ID.eq(refundId)));
        List<PaymentBooks.Refund> refunds = read.fetch(PaymentTables::toRefund).stream()
                .sorted(Comparator.comparingLong(PaymentBooks.Refund::id))
                .toList();
        return booksOf(tx, payment, refunds);
    }

    /** Like the method above, for a refund that is already loaded. Skips loading refunds if no other refund is needed. */
    static PaymentBooks booksWithMostRefundsAsSum(Tx tx, PaymentsRecord payment, PaymentBooks.Refund loaded) {
        return hasOtherUnsummedRefund(tx, payment, loaded.id())
                ? booksWithMostRefundsAsSum(tx, payment, loaded.id())
                : booksOf(tx, payment, List.of(loaded));
    }

    /**
     * Whether another refund of the payment must be loaded individually: it was sent and is still open, or it was ever rejected or reported
     * as unpaid.
     */
    private static boolean hasOtherUnsummedRefund(Tx tx, PaymentsRecord payment, long refundId) {
        return tx.fetchExists(
                REFUND_JOBS.forceIndex("ix_refund_jobs_payment"),
                refundsOf(payment),
                REFUND_JOBS.SUMMED.eq(false),
                REFUND_JOBS.ID.ne(refundId));
    }

    private static PaymentBooks booksOf(Tx tx, PaymentsRecord payment, List<PaymentBooks.Refund> refunds) {
        List<Outflow> outflows = tx.selectFrom(OUTFLOWS.forceIndex("ix_outflows_payment"))
                .where(Outflows.ofPayment(payment.getCaller(), payment.getPaymentId()))
                .and(OUTFLOWS.JOB_ID
                        .isNull()
                        .or(OUTFLOWS.JOB_ID.in(
                                refunds.stream().map(PaymentBooks.Refund::id).toList())))
                .orderBy(OUTFLOWS.ID)
                .fetch(Outflows::toOutflow);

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
        Map<String, List<PaymentBooks.Refund>> refunds = tx.select(REFUND_COLUMNS)
                .from(REFUND_JOBS.forceIndex("ix_refund_jobs_payment"))
                .where(REFUND_JOBS.CALLER.eq(caller), REFUND_JOBS.PAYMENT_ID.in(ids))
                .orderBy(REFUND_JOBS.ID)
                .fetchGroups(REFUND_JOBS.PAYMENT_ID, PaymentTables::toRefund);

        Map<Payment.ProviderRef, PaymentBooks.ReadState> reads = PaymentReads.readRequestStates(tx, payments);
        return payments.stream()
                .collect(Collectors.toMap(
                        PaymentsRecord::getPaymentId,
                        payment -> toCompleteBooks(
                                tx,
                                payment,
                                refunds.getOrDefault(payment.getPaymentId(), List.of()),
                                outflows.getOrDefault(payment.getPaymentId(), List.of()),
                                reads.getOrDefault(providerRef(payment), PaymentBooks.ReadState.NOT_NEEDED))));
    }

    /**
     * Returns the amount that we last reported to the caller as paid for this refund, even if it was returned later. Null if we never
     * reported it as paid.
     */
    public static @Nullable Money paidAmountReportedToCaller(Record job) {
        Long minor = job.get(REFUND_JOBS.MOVED_MINOR);
        return minor == null
                ? null
                : new Money(
                        minor,
                        Objects.requireNonNullElse(job.get(REFUND_JOBS.MOVED_CURRENCY), job.get(REFUND_JOBS.CURRENCY)));
    }

    private static PaymentBooks.Refund toRefund(Record row) {
        return toRefund(row, Boolean.TRUE.equals(row.get(NO_SEND_EXECUTED)), row.get(LAST_UNANSWERED_SEND_AT));
    }

    /** Converts a row of {@code refund_jobs}. {@link PaymentBooks.Refund} explains the other parameters. */
    // Column by column, because Record.into(REFUND_JOBS) searches slowly for every column that was not selected.
    public static PaymentBooks.Refund toRefund(Record row, boolean noSendExecuted, @Nullable Instant lastUnansweredAt) {
        RefundState state = row.get(REFUND_JOBS.STATE);
        long amountMinor = row.get(REFUND_JOBS.AMOUNT_MINOR);

        return new PaymentBooks.Refund(
                row.get(REFUND_JOBS.ID),
                row.get(REFUND_JOBS.OPERATION_KEY),
                amountMinor,
                requester(row),
                row.get(REFUND_JOBS.SEEN_MINOR),
                state,
                row.get(REFUND_JOBS.FIRST_SENT_AT) != null,
                noSendExecuted,
                lastUnansweredAt,
                row.get(REFUND_JOBS.REJECTED),
                row.get(REFUND_JOBS.ENDED_UNPAID),
                state == RefundState.SUCCEEDED
                        ? new PaymentBooks.RecordedPayout(
                                row.get(REFUND_JOBS.PROVIDER_REFUND_ID),
                                Objects.requireNonNullElse(
                                        paidAmountReportedToCaller(row),
                                        new Money(amountMinor, row.get(REFUND_JOBS.CURRENCY))))
                        : null,
                row.get(REFUND_JOBS.CREATED_AT),
                row.get(REFUND_JOBS.CLOSED_AT));
    }

    /** Who requested the refund in this row of {@code refund_jobs}. */
    public static Requester requester(Record job) {

        String operator = job.get(REFUND_JOBS.REQUESTED_BY);
        Long batchId = job.get(REFUND_JOBS.BATCH_ID);
        if (batchId != null) {
            return new Requester.Batch(batchId, operator, job.get(REFUND_JOBS.APPROVED_DIGEST) != null);
        }
        return operator == null ? Requester.SHOP : new Requester.Operator(operator);
    }

    /** Whether the refund in this row of {@code refund_jobs} was requested for the payment's whole remaining balance. */
    public static boolean asksForAll(Record job) {
        return ValidRefundRequest.hashOfAll(job.get(REFUND_JOBS.PAYMENT_ID), job.get(REFUND_JOBS.CURRENCY))
                .equals(job.get(REFUND_JOBS.REQUEST_HASH));
    }
}

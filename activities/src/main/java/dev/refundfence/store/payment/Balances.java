package dev.refundfence.store.payment;

import static dev.refundfence.schema.Tables.DATABASE_IDENTITY;
import static dev.refundfence.schema.Tables.OUTFLOWS;
import static dev.refundfence.schema.Tables.PAYMENTS;
import static dev.refundfence.schema.Tables.REFUND_APPROVALS;
import static dev.refundfence.schema.Tables.REFUND_JOBS;
import static dev.refundfence.schema.Tables.SUSPECT_ANSWERS;

import dev.refundfence.core.Money;
import dev.refundfence.refund.RefundState;
import dev.refundfence.refund.RefusalCode;
import dev.refundfence.rules.Cause;
import dev.refundfence.rules.Outflow;
import dev.refundfence.rules.PaymentBooks;
import dev.refundfence.schema.tables.records.PaymentsRecord;
import dev.refundfence.schema.tables.records.RefundJobsRecord;
import dev.refundfence.store.database.DatabaseClock;
import dev.refundfence.store.database.PlainSql;
import dev.refundfence.store.database.Witnesses;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.Record;
import org.jooq.Record2;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a payment's sums and cases. {@link PaymentBooks} defines them, and {@link #recount} stores them. The usual refund needs no
 * recount: each of its changes to the balance is one conditional UPDATE with the same result.
 *
 * <p>All methods run in the transaction of the change. The lock order is refund, attempt, outflow, payment.
 */
public final class Balances {

    /** For an UPDATE of {@code refund_jobs}: the refund's payment, if it needs no recount when the refund closes. */
    public static final String JOIN_PLAIN_PAYMENT = " LEFT JOIN payments p ON p.scope = refund_jobs.scope"
            + " AND p.payment_id = refund_jobs.payment_id AND p.reserved_minor >= refund_jobs.amount_minor"
            + " AND p.irregular_outflows = 0 AND p.excess_minor = 0";

    /** The assignments for that join. They free the reservation, and book the one parameter. */
    public static final String SETTLE =
            ", p.reserved_minor = p.reserved_minor - refund_jobs.amount_minor, p.refunded_minor = p.refunded_minor + ?";

    private static final Field<Long> NEWEST_SHOWN = DSL.field(DSL.select(DSL.max(REFUND_APPROVALS.NEWEST_SHOWN))
                    .from(REFUND_APPROVALS)
                    .where(REFUND_APPROVALS.JOB_ID.eq(REFUND_JOBS.ID)))
            .as("newest_shown");

    // Null if no send was begun.
    private static final Field<Boolean> TURNED_AWAY = DSL.field(
                    "(SELECT MIN(COALESCE(outcome, '') IN ('not_sent', 'declined')) FROM refund_attempts WHERE job_id = {0} AND kind = 'send' AND called_at IS NOT NULL)",
                    Boolean.class, REFUND_JOBS.ID)
            .as("turned_away");

    private static final List<Field<?>> REFUND_COLUMNS = List.of(
            NEWEST_SHOWN,
            TURNED_AWAY,
            REFUND_JOBS.ID,
            REFUND_JOBS.PAYMENT_ID,
            REFUND_JOBS.OPERATION_KEY,
            REFUND_JOBS.AMOUNT_MINOR,
            REFUND_JOBS.CURRENCY,
            REFUND_JOBS.CREATED_AT,
            REFUND_JOBS.CLOSED_AT,
            REFUND_JOBS.REQUESTED_BY,
            REFUND_JOBS.STATE,
            REFUND_JOBS.FIRST_SENT_AT,
            REFUND_JOBS.REFUSED,
            REFUND_JOBS.ENDED_UNPAID,
            REFUND_JOBS.FAILURE_CODE,
            REFUND_JOBS.PROVIDER_REFUND_ID,
            REFUND_JOBS.MOVED_MINOR,
            REFUND_JOBS.MOVED_CURRENCY);

    private Balances() {}

    public static Condition is(String scope, String paymentId) {
        return PAYMENTS.SCOPE.eq(scope).and(PAYMENTS.PAYMENT_ID.eq(paymentId));
    }

    public static Condition is(Payment.At payment) {
        return PAYMENTS.PROVIDER
                .eq(payment.provider())
                .and(PAYMENTS.PROVIDER_ACCOUNT.eq(payment.account()))
                .and(PAYMENTS.PROVIDER_PAYMENT_ID.eq(payment.providerPaymentId()));
    }

    /**
     * Reads the payment without a lock, so decide only on its immutable columns. Null if this caller has no such
     * payment.
     */
    public static @Nullable PaymentsRecord find(DSLContext sql, String scope, String paymentId) {
        return sql.selectFrom(PAYMENTS).where(is(scope, paymentId)).fetchOne();
    }

    /** The payment is disputed or has too little left. Rolls the transaction back. */
    public static final class NotReservedException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        public final RefusalCode code;

        NotReservedException(RefusalCode code) {
            super(code.word());
            this.code = code;
        }
    }

    /** Reserves the refund's amount, or throws {@link NotReservedException}. */
    public static void reserve(DSLContext sql, RefundJobsRecord job) {
        if (tryToReserve(sql, job)) {
            return;
        }
        // The reason is read under the payment's lock. By then another refund may have freed its amount.
        PaymentsRecord payment = lock(sql, job.getScope(), job.getPaymentId());
        if (mayBeLostRequest(sql, payment, job)) {
            recount(sql, job.getScope(), job.getPaymentId());
            return;
        }
        if (payment.getDisputed()) {
            throw new NotReservedException(RefusalCode.PAYMENT_DISPUTED);
        }
        if (!tryToReserve(sql, job)) {
            long undecided = undecided(sql, job.getScope(), List.of(job.getPaymentId()), REFUND_JOBS.ID.ne(job.getId()))
                    .getOrDefault(job.getPaymentId(), 0L);
            throw new NotReservedException(refusal(payment, undecided, job.getAmountMinor()));
        }
    }

    /**
     * A refund that a failover has lost may have been paid, and have been reported as an outside refund or disputed since. A stored refusal
     * would call it unpaid, so it is accepted as if it had come before those. Begin-call still sends nothing that does not fit.
     */
    private static boolean mayBeLostRequest(DSLContext sql, PaymentsRecord payment, RefundJobsRecord job) {
        return job.getRequestedBy() == null
                && payment.getReservedMinor() + payment.getRefundedMinor() + job.getAmountMinor()
                        <= payment.getCapturedMinor()
                && sql.fetchExists(
                        DATABASE_IDENTITY,
                        DATABASE_IDENTITY
                                .UNADOPTED
                                .isTrue()
                                .or(DATABASE_IDENTITY.DOUBT_UNTIL.gt(job.getCreatedAt()))
                                .or(DATABASE_IDENTITY.SERVER.ne(DSL.field(Witnesses.SERVER, String.class))));
    }

    /** Why an amount that does not fit is refused: for good only if it would not fit even without reported outflows and what is {@link #undecided}. */
    public static RefusalCode refusal(PaymentsRecord payment, long undecidedMinor, long amountMinor) {
        long taken = payment.getReservedMinor()
                + payment.getRefundedMinor()
                + payment.getOutsideMinor()
                - payment.getReportedMinor();
        return taken - undecidedMinor + amountMinor <= payment.getCapturedMinor()
                ? RefusalCode.BALANCE_UNDECIDED
                : RefusalCode.EXCEEDS_REFUNDABLE;
    }

    /** The minor units that refunds among {@code jobs} reserve while they await an approval. By payment id; payments without any are missing. */
    public static Map<String, Long> undecided(
            DSLContext sql, String scope, Collection<String> paymentIds, Condition jobs) {
        return sql
                .select(REFUND_JOBS.PAYMENT_ID, REFUND_JOBS.AMOUNT_MINOR)
                .from(REFUND_JOBS.forceIndex("ix_refund_jobs_payment"))
                .where(REFUND_JOBS.SCOPE.eq(scope), REFUND_JOBS.PAYMENT_ID.in(paymentIds), jobs)
                .and(REFUND_JOBS.APPROVAL_REQUIRED.isTrue())
                .and(REFUND_JOBS.CLOSED_AT.isNull())
                // A rejection closes the refund, so a decision about an open one is an approval.
                .andNotExists(DSL.selectOne().from(REFUND_APPROVALS).where(REFUND_APPROVALS.JOB_ID.eq(REFUND_JOBS.ID)))
                .fetch()
                .stream()
                .collect(Collectors.toMap(Record2::value1, Record2::value2, Long::sum));
    }

    /** The sum of the open and the succeeded refunds of this refund's payment that need no approval. */
    public static Money withoutApproval(DSLContext sql, RefundJobsRecord job) {
        Long minor = PlainSql.query(
                sql,
                "SELECT COALESCE(SUM(amount_minor), 0) FROM refund_jobs FORCE INDEX (ix_refund_jobs_payment) WHERE scope = ?"
                        + " AND payment_id = ? AND NOT approval_required AND (closed_at IS NULL OR state = 'succeeded')",
                row -> row.getLong(1),
                job.getScope(),
                job.getPaymentId());
        return new Money(Objects.requireNonNull(minor), job.getCurrency());
    }

    private static boolean tryToReserve(DSLContext sql, RefundJobsRecord job) {
        long amountMinor = job.getAmountMinor();
        int rows = PlainSql.execute(
                sql,
                "UPDATE payments SET reserved_minor = reserved_minor + ? WHERE scope = ? AND payment_id = ? "
                        + "AND NOT disputed AND reserved_minor + refunded_minor + outside_minor - excess_minor + ? <= captured_minor",
                amountMinor,
                job.getScope(),
                job.getPaymentId(),
                amountMinor);
        return rows == 1;
    }

    /** After an outflow has changed. Each payment is its scope and id, or empty: an outflow without a payment can stop a send too. */
    static void recountEach(DSLContext sql, Stream<List<String>> payments) {
        payments.filter(payment -> !payment.isEmpty())
                .distinct()
                .forEach(payment -> recount(sql, payment.getFirst(), payment.getLast()));
    }

    /** Stores the time of the caller's first refused request, which changes what is a case. Returns whether this is the first. */
    public static boolean noteRefusal(DSLContext sql, String scope, String paymentId) {
        boolean first = sql.update(PAYMENTS)
                        .set(PAYMENTS.FIRST_REFUSED_AT, DatabaseClock.NOW)
                        .where(is(scope, paymentId), PAYMENTS.FIRST_REFUSED_AT.isNull())
                        .execute()
                == 1;
        if (first && lock(sql, scope, paymentId).getIrregularOutflows() > 0) {
            recount(sql, scope, paymentId);
        }
        return first;
    }

    /** Locks a payment that exists. */
    public static PaymentsRecord lock(DSLContext sql, String scope, String paymentId) {
        return sql.selectFrom(PAYMENTS).where(is(scope, paymentId)).forUpdate().fetchSingle();
    }

    /**
     * Stores the payment's sums and cases. A concurrent change that this does not see is followed by its own recount or
     * conditional UPDATE, which waits for the payment's lock.
     */
    public static PaymentBooks recount(DSLContext sql, String scope, String paymentId) {
        PaymentsRecord payment = lock(sql, scope, paymentId);
        PaymentBooks books = books(sql, payment);
        set(payment, books.sums());
        payment.update();
        Cases.store(sql, payment, books.cases());
        return books;
    }

    /** Sets the columns of the balance, without writing them. */
    public static void set(PaymentsRecord payment, PaymentBooks.Sums sums) {
        payment.setReservedMinor(sums.reserved());
        payment.setRefundedMinor(sums.refunded());
        payment.setOutsideMinor(sums.outside());
        payment.setReportedMinor(sums.reported());
        payment.setIrregularOutflows(sums.irregular());
        payment.setExcessMinor(
                Math.max(0, sums.reserved() + sums.refunded() + sums.outside() - payment.getCapturedMinor()));
    }

    /** Reads the payment's books. They are consistent if the payment is locked. */
    public static PaymentBooks books(DSLContext sql, PaymentsRecord payment) {
        return Objects.requireNonNull(
                books(sql, payment.getScope(), List.of(payment)).get(payment.getPaymentId()));
    }

    /** Reads our records of several payments of one caller, by payment id. */
    public static Map<String, PaymentBooks> books(DSLContext sql, String scope, List<PaymentsRecord> payments) {
        List<String> ids = payments.stream().map(PaymentsRecord::getPaymentId).toList();
        // Outflows first: without the lock, each must still find the refund that it pays.
        Map<String, List<Outflow>> outflows = sql.selectFrom(OUTFLOWS.forceIndex("ix_outflows_payment"))
                .where(OUTFLOWS.SCOPE.eq(scope), OUTFLOWS.PAYMENT_ID.in(ids))
                .orderBy(OUTFLOWS.ID)
                .fetchGroups(OUTFLOWS.PAYMENT_ID, Outflows::of);
        Map<String, List<PaymentBooks.Refund>> refunds = sql.select(REFUND_COLUMNS)
                .from(REFUND_JOBS.forceIndex("ix_refund_jobs_payment"))
                .where(REFUND_JOBS.SCOPE.eq(scope), REFUND_JOBS.PAYMENT_ID.in(ids))
                .orderBy(REFUND_JOBS.ID)
                .fetchGroups(REFUND_JOBS.PAYMENT_ID, Balances::refund);
        Map<String, List<PaymentBooks.Answer>> answers = sql.selectFrom(SUSPECT_ANSWERS)
                .where(SUSPECT_ANSWERS.SCOPE.eq(scope), SUSPECT_ANSWERS.PAYMENT_ID.in(ids))
                .fetchGroups(
                        SUSPECT_ANSWERS.PAYMENT_ID,
                        row -> new PaymentBooks.Answer(
                                row.getJobId(), row.getOutflowId(), row.getOtherJobId(), row.getPaid(), row.getAt()));
        return payments.stream()
                .collect(Collectors.toMap(
                        PaymentsRecord::getPaymentId,
                        payment -> new PaymentBooks(
                                new Money(payment.getCapturedMinor(), payment.getCurrency()),
                                payment.getFirstRefusedAt(),
                                refunds.getOrDefault(payment.getPaymentId(), List.of()),
                                outflows.getOrDefault(payment.getPaymentId(), List.of()),
                                answers.getOrDefault(payment.getPaymentId(), List.of()))));
    }

    /** What the refund's caller last heard that the provider has paid, even if it came back; null if nothing. */
    public static @Nullable Money moved(Record job) {
        Long minor = job.get(REFUND_JOBS.MOVED_MINOR);
        return minor == null
                ? null
                : new Money(
                        minor,
                        Objects.requireNonNullElse(job.get(REFUND_JOBS.MOVED_CURRENCY), job.get(REFUND_JOBS.CURRENCY)));
    }

    // Column by column, because Record.into(REFUND_JOBS) searches slowly for every column that was not selected.
    private static PaymentBooks.Refund refund(Record row) {
        RefundState state = RefundState.of(row.get(REFUND_JOBS.STATE));
        long amountMinor = row.get(REFUND_JOBS.AMOUNT_MINOR);
        return new PaymentBooks.Refund(
                row.get(REFUND_JOBS.ID),
                row.get(REFUND_JOBS.OPERATION_KEY),
                amountMinor,
                row.get(REFUND_JOBS.CREATED_AT),
                row.get(NEWEST_SHOWN),
                state,
                row.get(REFUND_JOBS.REQUESTED_BY) != null,
                row.get(REFUND_JOBS.FIRST_SENT_AT) != null,
                Boolean.TRUE.equals(row.get(TURNED_AWAY)),
                row.get(REFUND_JOBS.REFUSED),
                row.get(REFUND_JOBS.ENDED_UNPAID),
                Cause.PAID_ANOTHER_WAY.word().equals(row.get(REFUND_JOBS.FAILURE_CODE)),
                state == RefundState.SUCCEEDED
                        ? new PaymentBooks.Booking(
                                row.get(REFUND_JOBS.PROVIDER_REFUND_ID),
                                Objects.requireNonNullElse(
                                        moved(row), new Money(amountMinor, row.get(REFUND_JOBS.CURRENCY))),
                                row.get(REFUND_JOBS.CLOSED_AT))
                        : null);
    }
}

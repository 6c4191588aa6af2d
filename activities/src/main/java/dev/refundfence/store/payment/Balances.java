package dev.refundfence.store.payment;

import static dev.refundfence.schema.Tables.OUTSIDE_MONEY;
import static dev.refundfence.schema.Tables.PAYMENTS;
import static dev.refundfence.schema.Tables.PAYMENT_REFUNDS;
import static dev.refundfence.schema.Tables.REFUND_APPROVALS;
import static dev.refundfence.schema.Tables.REFUND_JOBS;

import dev.refundfence.refund.Money;
import dev.refundfence.refund.OperationKey;
import dev.refundfence.refund.RefundKey;
import dev.refundfence.refund.RefusalCode;
import dev.refundfence.refund.Scope;
import dev.refundfence.schema.tables.records.PaymentsRecord;
import dev.refundfence.schema.tables.records.RefundJobsRecord;
import dev.refundfence.store.database.DatabaseClock;
import dev.refundfence.store.database.PlainSql;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.Record2;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a payment's reserved, refunded and outside amounts. Accepting a refund reserves its amount. Only two things free it:
 * {@link #book} when the refund succeeds, and {@link #release} when it fails or is cancelled. An unknown outcome or a
 * review keeps it reserved.
 *
 * <p>Each change of the balance is one conditional UPDATE in the transaction of the refund's transition. The lock order
 * is job, attempt, payment.
 */
public final class Balances {

    /** How much a row of {@code payment_refunds} takes from the balance, in the payment's currency. */
    public static final Field<Long> COUNTED = DSL.coalesce(PAYMENT_REFUNDS.COUNTED_MINOR, PAYMENT_REFUNDS.AMOUNT_MINOR);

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
    static @Nullable PaymentsRecord find(DSLContext sql, String scope, String paymentId) {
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
        PaymentsRecord payment = sql.selectFrom(PAYMENTS)
                .where(is(job.getScope(), job.getPaymentId()))
                .forUpdate()
                .fetchSingle();
        if (payment.getDisputed()) {
            throw new NotReservedException(RefusalCode.PAYMENT_DISPUTED);
        }
        if (!tryToReserve(sql, job)) {
            long undecided = undecided(sql, job.getScope(), List.of(job.getPaymentId()), REFUND_JOBS.ID.ne(job.getId()))
                    .getOrDefault(job.getPaymentId(), 0L);
            throw new NotReservedException(refusal(payment, undecided, job.getAmountMinor()));
        }
    }

    /** Why an amount that does not fit is refused: for good only if it would not fit even without what is {@link #undecided}. */
    public static RefusalCode refusal(PaymentsRecord payment, long undecidedMinor, long amountMinor) {
        long taken = payment.getReservedMinor() + payment.getRefundedMinor() + payment.getOutsideMinor();
        return taken - undecidedMinor + amountMinor <= payment.getCapturedMinor()
                ? RefusalCode.BALANCE_UNDECIDED
                : RefusalCode.EXCEEDS_REFUNDABLE;
    }

    /**
     * The minor units that lower these payments' balances on one person's or one message's word alone: refunds among {@code jobs} that
     * await an approval, and outside refunds that no look-up has confirmed. By payment id; payments without any are missing.
     */
    public static Map<String, Long> undecided(
            DSLContext sql, String scope, Collection<String> paymentIds, Condition jobs) {
        var unapproved = DSL.select(REFUND_JOBS.PAYMENT_ID, REFUND_JOBS.AMOUNT_MINOR)
                .from(REFUND_JOBS.forceIndex("ix_refund_jobs_payment"))
                .where(REFUND_JOBS.SCOPE.eq(scope), REFUND_JOBS.PAYMENT_ID.in(paymentIds), jobs)
                .and(REFUND_JOBS.APPROVAL_REQUIRED.isTrue())
                .and(REFUND_JOBS.CLOSED_AT.isNull())
                // A rejection closes the refund, so a decision about an open one is an approval.
                .andNotExists(DSL.selectOne().from(REFUND_APPROVALS).where(REFUND_APPROVALS.JOB_ID.eq(REFUND_JOBS.ID)));
        var unconfirmed = DSL.select(OUTSIDE_MONEY.PAYMENT_ID, OUTSIDE_MONEY.COUNTED_MINOR)
                .from(OUTSIDE_MONEY)
                .where(OUTSIDE_MONEY.SCOPE.eq(scope), OUTSIDE_MONEY.PAYMENT_ID.in(paymentIds))
                .and(OUTSIDE_MONEY.STATE.in(OutsideMoney.State.REPORTED.word(), OutsideMoney.State.UNCONFIRMED.word()));
        return sql.fetch(unapproved.unionAll(unconfirmed)).stream()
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

    /**
     * Books and returns the amount that moved, and frees {@code reserved} minor units. Anything above the captured
     * amount becomes the payment's excess.
     */
    public static Money book(DSLContext sql, RefundJobsRecord job, Money moved, long reserved) {
        // No exchange rate is known, so money of another currency counts as what was ordered.
        boolean foreign = !moved.currency().equals(job.getCurrency());
        long counted = foreign ? job.getAmountMinor() : moved.minor();
        PlainSql.execute(
                sql,
                "INSERT INTO payment_refunds (job_id, scope, payment_id, amount_minor, currency, "
                        + "counted_minor, provider_refund_id, completed_at) VALUES (?, ?, ?, ?, ?, ?, ?, ?)",
                job.getId(),
                job.getScope(),
                job.getPaymentId(),
                moved.minor(),
                moved.currency(),
                foreign ? job.getAmountMinor() : null,
                job.getProviderRefundId(),
                job.getUpdatedAt());
        // One UPDATE is enough for the usual payment, which has no outside money.
        // On any other, this refund may have been counted as an outside refund before its id was known.
        if (!tryToShift(sql, job, reserved, counted, " AND outside_minor = 0")) {
            shift(sql, job, reserved, counted);
            OutsideMoney.adopt(sql, job);
            OutsideMoney.reportIfExceeded(sql, job.getScope(), job.getPaymentId());
        }
        return moved;
    }

    /** The amount booked for that refund, even if it was returned later; null if none. */
    public static Field<Long> booked(Field<Long> jobId) {
        return DSL.field(
                DSL.select(PAYMENT_REFUNDS.AMOUNT_MINOR).from(PAYMENT_REFUNDS).where(PAYMENT_REFUNDS.JOB_ID.eq(jobId)));
    }

    /** The booked currency; null unless it differs from the ordered one. */
    public static Field<String> otherCurrency(Field<Long> jobId) {
        return DSL.field(DSL.select(PAYMENT_REFUNDS.CURRENCY)
                .from(PAYMENT_REFUNDS)
                .where(PAYMENT_REFUNDS.JOB_ID.eq(jobId))
                .and(PAYMENT_REFUNDS.COUNTED_MINOR.isNotNull()));
    }

    /** Frees the reserved amount. Only on proof that no money moved. */
    public static void release(DSLContext sql, RefundJobsRecord job) {
        shift(sql, job, job.getAmountMinor(), 0);
    }

    /** Records that a booked refund was returned, which makes its amount refundable again. Returns that amount. */
    public static Money reopen(DSLContext sql, RefundJobsRecord job) {
        int rows = sql.update(PAYMENT_REFUNDS)
                .set(PAYMENT_REFUNDS.RETURNED_AT, DatabaseClock.NOW)
                .where(PAYMENT_REFUNDS.JOB_ID.eq(job.getId()))
                .and(PAYMENT_REFUNDS.RETURNED_AT.isNull())
                .execute();
        if (rows != 1) {
            throw new IllegalStateException("the booking of refund " + key(job) + " is missing: run ./refunds verify");
        }
        var booked = sql.select(COUNTED, PAYMENT_REFUNDS.AMOUNT_MINOR, PAYMENT_REFUNDS.CURRENCY)
                .from(PAYMENT_REFUNDS)
                .where(PAYMENT_REFUNDS.JOB_ID.eq(job.getId()))
                .fetchSingle();
        shift(sql, job, 0, -booked.value1());
        return new Money(booked.value2(), booked.value3());
    }

    // The excess (reserved, refunded and outside money above captured) is recomputed on every change.
    // If it stayed after a release, the payment would offer room that it does not have.
    // It is assigned first, because MySQL evaluates assignments from left to right and it needs the old sums.
    private static void shift(DSLContext sql, RefundJobsRecord job, long released, long refunded) {
        if (!tryToShift(sql, job, released, refunded, "")) {
            throw new IllegalStateException("the reservation of refund " + key(job) + " is missing on payment "
                    + job.getPaymentId() + ": run ./refunds verify");
        }
    }

    private static boolean tryToShift(DSLContext sql, RefundJobsRecord job, long released, long refunded, String also) {
        int rows = PlainSql.execute(
                sql,
                "UPDATE payments SET excess_minor = GREATEST(0, reserved_minor + refunded_minor + outside_minor + ? - "
                        + "captured_minor), reserved_minor = reserved_minor - ?, refunded_minor = refunded_minor + ? "
                        + "WHERE scope = ? AND payment_id = ? AND reserved_minor >= ? AND refunded_minor >= ?" + also,
                refunded - released,
                released,
                refunded,
                job.getScope(),
                job.getPaymentId(),
                released,
                -refunded);
        return rows == 1;
    }

    /** Adds {@code minor}, which may be negative, to the outside money of a payment that is locked. */
    static void shiftOutside(DSLContext sql, String scope, String paymentId, long minor) {
        PlainSql.execute(
                sql,
                "UPDATE payments SET excess_minor = GREATEST(0, reserved_minor + refunded_minor + outside_minor + ? - "
                        + "captured_minor), outside_minor = outside_minor + ? WHERE scope = ? AND payment_id = ?",
                minor,
                minor,
                scope,
                paymentId);
    }

    private static RefundKey key(RefundJobsRecord job) {
        return new RefundKey(new Scope(job.getScope()), new OperationKey(job.getOperationKey()));
    }
}

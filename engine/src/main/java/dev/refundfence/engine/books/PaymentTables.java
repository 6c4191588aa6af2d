package dev.refundfence.engine.books;

import static dev.refundfence.engine.schema.Tables.PAYMENTS;
import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;
import static dev.refundfence.engine.schema.Tables.REVIEW_RESOLUTIONS;

import dev.refundfence.core.Caller;
import dev.refundfence.core.Money;
import dev.refundfence.engine.books.rules.PaymentBooks;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.schema.tables.records.PaymentsRecord;
import dev.refundfence.engine.types.Resolution;
import dev.refundfence.refund.RefundState;
import java.math.BigDecimal;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jooq.Condition;
import org.jooq.Field;
import org.jooq.Table;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/** Queries payments without a lock. To change a payment, use {@link LockedPayment}. */
public final class PaymentTables {

    public static final Condition IS_APPROVED_SEND =
            REVIEW_RESOLUTIONS.RESOLUTION.eq(Resolution.SEND).and(REVIEW_RESOLUTIONS.APPROVED_BY.isNotNull());

    private PaymentTables() {}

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
        PaymentRegistry.copyRegistrationToRow(row, payment);
        row.setReservedMinor(0L);
        row.setRefundedMinor(0L);
        row.setExternalMinor(0L);
        row.setExcessMinor(0L);
        row.setUnrefundableMinor(0L);
        row.setMarkedDisputed(false);
        row.setDisputeOpen(false);
        row.setReadVersion(0L);
        row.setOnlyOrdinaryRefunds(true);
        row.setCanSumRefunds(true);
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

    public static Condition isPayment(Field<String> caller, Field<String> paymentId) {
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
        payment.setCanSumRefunds(books.canSumRefunds());
    }
}

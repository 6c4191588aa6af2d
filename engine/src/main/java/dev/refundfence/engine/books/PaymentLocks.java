package dev.refundfence.engine.books;

import static dev.refundfence.engine.schema.Tables.PAYMENTS;

import dev.refundfence.engine.db.DatabaseClock;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.schema.tables.records.PaymentsRecord;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jooq.Condition;
import org.jooq.Record;
import org.jooq.SelectWhereStep;
import org.jooq.Table;
import org.jooq.exception.DataAccessException;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/**
 * Locks payments. To avoid deadlocks, a transaction waits for a payment only if that is its first lock. For example, a webhook moves a
 * refund from one payment to another, and the second payment is already locked. Instead of waiting, the transaction restarts and locks
 * both payments in ID order.
 */
public final class PaymentLocks {

    private static final Set<Integer> LOCK_BUSY_ERRORS =
            Set.of(Transactions.LOCK_NOWAIT, Transactions.LOCK_WAIT_TIMEOUT);

    private PaymentLocks() {}

    /** Locks the payment; null if this caller has no such payment. */
    public static @Nullable LockedPayment lock(Tx tx, String caller, String paymentId) {
        for (LockedPayment held : held(tx).toList()) {
            if (held.row.getCaller().equals(caller) && held.row.getPaymentId().equals(paymentId)) {
                return held;
            }
        }
        Supplier<List<Payment.ProviderRef>> lockOnRestart =
                () -> Stream.ofNullable(PaymentTables.find(tx, caller, paymentId))
                        .map(PaymentTables::providerRef)
                        .toList();
        List<LockedPayment> found = lock(tx, PAYMENTS, PaymentTables.isPayment(caller, paymentId), lockOnRestart);
        return found.isEmpty() ? null : found.getFirst();
    }

    public static LockedPayment lockExisting(Tx tx, String caller, String paymentId) {
        return Objects.requireNonNull(lock(tx, caller, paymentId), "payments are never deleted");
    }

    /** Locks the payment with this ID at the provider; null if it is not registered. */
    public static @Nullable LockedPayment lock(Tx tx, Payment.ProviderRef at) {
        List<LockedPayment> found = lock(tx, at.provider(), at.account(), List.of(at.providerPaymentId()));
        return found.isEmpty() ? null : found.getFirst();
    }

    /**
     * Locks the registered payments among these IDs. A registration that is not committed yet behaves like a lock held by another
     * transaction.
     */
    public static List<LockedPayment> lock(
            Tx tx, String provider, String account, Collection<String> providerPaymentIds) {

        List<Payment.ProviderRef> refs = providerPaymentIds.stream()
                .distinct()
                .sorted()
                .map(id -> new Payment.ProviderRef(provider, account, id))
                .toList();
        List<Payment.ProviderRef> missing =
                refs.stream().filter(at -> held(tx, at).isEmpty()).toList();
        if (!missing.isEmpty()) {
            Condition which = DSL.and(
                    PAYMENTS.PROVIDER.eq(provider),
                    PAYMENTS.PROVIDER_ACCOUNT.eq(account),
                    PAYMENTS.PROVIDER_PAYMENT_ID.in(missing.stream()
                            .map(Payment.ProviderRef::providerPaymentId)
                            .toList()));
            lock(tx, PAYMENTS.forceIndex("uk_payments_one_owner"), which, () -> missing);
        }
        return refs.stream().flatMap(at -> held(tx, at).stream()).toList();
    }

    private static List<LockedPayment> lock(
            Tx tx, Table<?> from, Condition which, Supplier<List<Payment.ProviderRef>> lockOnRestart) {
        boolean mayWait = tx.noteLockAndMayWait();
        try {
            var lock = selectWithTime(tx, from).where(which).forUpdate();
            return (mayWait ? lock : lock.noWait()).fetch(row -> hold(tx, row));
        } catch (DataAccessException e) {
            if (mayWait || !LOCK_BUSY_ERRORS.contains(Transactions.errorCode(e))) {
                throw e;
            }
            // All payments of one transaction belong to the same provider account.
            List<Payment.ProviderRef> all = Stream.concat(
                            lockOnRestart.get().stream(), held(tx).map(LockedPayment::providerRef))
                    .toList();
            List<String> ids =
                    all.stream().map(Payment.ProviderRef::providerPaymentId).toList();
            throw new Transactions.RestartTransactionException(
                    again -> lock(
                            again, all.getFirst().provider(), all.getFirst().account(), ids),
                    e);
        }
    }

    private static SelectWhereStep<Record> selectWithTime(Tx tx, Table<?> payments) {
        return tx.select(PAYMENTS.fields()).select(DatabaseClock.NOW).from(payments);
    }

    /** Returns the object for a row that this transaction has locked. There is exactly one object per row and transaction. */
    private static LockedPayment hold(Tx tx, Record selected) {
        PaymentsRecord row = selected.into(PAYMENTS);
        Instant now = selected.get(DatabaseClock.NOW);
        return held(tx, PaymentTables.providerRef(row)).orElseGet(() -> {
            var payment = new LockedPayment(tx, row, now);
            tx.addLockedPayment(payment);
            return payment;
        });
    }

    private static Stream<LockedPayment> held(Tx tx) {
        return tx.lockedPayments().map(LockedPayment.class::cast);
    }

    private static Optional<LockedPayment> held(Tx tx, Payment.ProviderRef at) {
        return held(tx).filter(payment -> payment.providerRef().equals(at)).findAny();
    }
}

package dev.refundfence.store.payment;

import static dev.refundfence.schema.Tables.PAYMENTS;

import dev.refundfence.core.Scope;
import dev.refundfence.refund.PaymentRefusal;
import dev.refundfence.rules.Outflow;
import dev.refundfence.rules.PaymentBooks;
import dev.refundfence.schema.tables.records.PaymentsRecord;
import dev.refundfence.sql.DuplicateKeyException;
import dev.refundfence.store.database.DatabaseClock;
import dev.refundfence.store.database.Transactions;
import dev.refundfence.store.payment.Payments.StoredPayment;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jooq.DSLContext;

/** Registers payments, once each: what was captured never changes afterwards. Thread-safe. */
public final class Payments {

    private final Transactions transactions;

    public Payments(Transactions transactions) {
        this.transactions = transactions;
    }

    /**
     * A registered payment and its balance, in minor units of its currency.
     *
     * @param payment what was captured
     * @param reservedMinor reserved for open refunds
     * @param refundedMinor refunded and not returned
     * @param outsideMinor all other outflows that count; see {@link PaymentBooks#sums}
     * @param excessMinor by how much the sum of these three exceeds the captured amount
     * @param disputed as {@link Disputes#isDisputed}; if true, the payment accepts no refund
     */
    public record StoredPayment(
            Payment payment,
            long reservedMinor,
            long refundedMinor,
            long outsideMinor,
            long excessMinor,
            boolean disputed) {

        /** What may still be refunded; never negative. */
        public long refundableMinor() {
            return payment.captured().minor() + excessMinor - reservedMinor - refundedMinor - outsideMinor;
        }

        /** The payment and its balance as that row has them. */
        public static StoredPayment of(PaymentsRecord row) {
            return new StoredPayment(
                    Balances.payment(row),
                    row.getReservedMinor(),
                    row.getRefundedMinor(),
                    row.getOutsideMinor(),
                    row.getExcessMinor(),
                    Disputes.isDisputed(row));
        }
    }

    /** The result of registering a payment. */
    public sealed interface RegisterAnswer {

        /** Stored now. */
        record Registered(StoredPayment payment) implements RegisterAnswer {}

        /** The same payment was already registered. */
        record Same(StoredPayment payment) implements RegisterAnswer {}

        /** Nothing was stored or changed. {@code message} names the field and the fix, for the caller. */
        record Refused(PaymentRefusal code, String message) implements RegisterAnswer {}
    }

    /** Stores the payment, or returns what is already stored under its id. Idempotent. */
    public RegisterAnswer register(Payment payment) {
        try {
            return transactions.write(sql -> insert(sql, payment));
        } catch (DuplicateKeyException taken) {
            StoredPayment stored = find(payment.scope(), payment.paymentId()).orElse(null);
            if (stored != null && stored.payment().equals(payment)) {
                return new RegisterAnswer.Same(stored);
            }
            return new RegisterAnswer.Refused(
                    PaymentRefusal.PAYMENT_CONFLICT,
                    stored == null ? registeredAlready(payment) : idTaken(stored.payment()));
        }
    }

    private static String idTaken(Payment stored) {
        return "payment_id stands for another payment: " + stored.captured() + ", taken with "
                + stored.at().provider() + " as " + stored.at().providerPaymentId();
    }

    /** Names the payment's other id only if the payment belongs to the same caller. */
    private String registeredAlready(Payment payment) {
        return transactions
                .read(sql -> sql.select(PAYMENTS.PAYMENT_ID)
                        .from(PAYMENTS)
                        .where(PAYMENTS.SCOPE.eq(payment.scope().value()))
                        .and(Balances.is(PAYMENTS, payment.at()))
                        .fetchOptional(PAYMENTS.PAYMENT_ID))
                .map(id -> "provider_payment_id is registered already, as payment_id " + id
                        + "; one payment has one balance: ask for refunds of that one")
                .orElse("provider_payment_id is registered by another caller; only its owner can refund a payment");
    }

    /** The payment with its current balance; empty if this caller has no such payment. */
    public Optional<StoredPayment> find(Scope scope, String paymentId) {
        PaymentsRecord row = transactions.read(sql -> Balances.find(sql, scope.value(), paymentId));
        return Optional.ofNullable(row).map(StoredPayment::of);
    }

    /** The payment's newest outflows that none of its refunds accounts for, at most {@code limit}; empty if this caller has no such payment. */
    public List<PaymentBooks.Entry> outsideMoney(Scope scope, String paymentId, int limit) {
        return transactions.read(sql -> {
            PaymentsRecord payment = Balances.find(sql, scope.value(), paymentId);
            if (payment == null) {
                return List.of();
            }
            PaymentBooks books = Balances.books(sql, payment);
            return books.outflows().reversed().stream()
                    .filter(outflow -> !books.isAccountedFor(outflow))
                    .filter(outflow -> outflow.counts() || outflow.kind() != Outflow.Kind.UNEXPLAINED)
                    .limit(limit)
                    .map(books::entry)
                    .toList();
        });
    }

    private static RegisterAnswer insert(DSLContext sql, Payment payment) {
        LockedPayment.takeFirstLock(sql);
        sql.insertInto(PAYMENTS)
                .set(PAYMENTS.SCOPE, payment.scope().value())
                .set(PAYMENTS.PAYMENT_ID, payment.paymentId())
                .set(PAYMENTS.PROVIDER, payment.at().provider())
                .set(PAYMENTS.PROVIDER_ACCOUNT, payment.at().account())
                .set(PAYMENTS.PROVIDER_PAYMENT_ID, payment.at().providerPaymentId())
                .set(PAYMENTS.CURRENCY, payment.captured().currency())
                .set(PAYMENTS.CAPTURED_MINOR, payment.captured().minor())
                .set(PAYMENTS.CREATED_AT, DatabaseClock.NOW)
                .execute();
        Payment.At at = payment.at();
        boolean changed = Outflows.adopt(sql, at);
        changed |= PaymentReads.adopt(sql, at);
        changed |= Disputes.applyEarlier(sql, at);
        if (!changed) {
            return new RegisterAnswer.Registered(new StoredPayment(payment, 0, 0, 0, 0, false));
        }
        LockedPayment stored = Objects.requireNonNull(LockedPayment.lock(sql, at));
        stored.write();
        return new RegisterAnswer.Registered(StoredPayment.of(stored.row));
    }
}

package dev.refundfence.engine.books;

import static dev.refundfence.engine.schema.Tables.PAYMENTS;

import dev.refundfence.core.Caller;
import dev.refundfence.engine.books.Payments.StoredPayment;
import dev.refundfence.engine.books.rules.CompleteBooks;
import dev.refundfence.engine.books.rules.Outflow;
import dev.refundfence.engine.db.DatabaseClock;
import dev.refundfence.engine.db.OperatorActions;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.schema.tables.records.PaymentsRecord;
import dev.refundfence.sql.DuplicateKeyException;
import java.util.Map;
import java.util.Objects;

/** Stores a payment, corrects it, or moves it to another caller. Its outflows and disputes follow its ID at the provider. */
public final class PaymentRegistry {

    private PaymentRegistry() {}

    /**
     * Stores a new payment, and applies what the provider reported about it before its registration, such as refunds and disputes. Throws
     * {@link DuplicateKeyException} if the caller's ID or the provider's ID of the payment is registered already.
     */
    public static StoredPayment insert(Tx tx, Payment payment, FieldsFromFile fromFile) {
        tx.noteLockAndMayWait();
        PaymentsRecord row = PaymentTables.newRow(payment);
        row.setIdFromFile(fromFile.id());
        row.setAmountFromFile(fromFile.amount());
        tx.insertInto(PAYMENTS)
                .set(row)
                .set(PAYMENTS.CREATED_AT, DatabaseClock.NOW)
                .execute();
        return applyEarlierReports(tx, payment.providerRef())
                ? PaymentLocks.lockExisting(tx, row.getCaller(), row.getPaymentId())
                        .snapshot()
                : StoredPayment.of(row);
    }

    /** Applies the reports that arrived for this provider ID before the payment was registered. Returns whether there were any. */
    private static boolean applyEarlierReports(Tx tx, Payment.ProviderRef at) {
        boolean any = Outflows.attachEarlierOutflows(tx, at);
        any |= PaymentReads.applyRequestFromBeforeRegistration(tx, at);
        any |= Disputes.applyEarlierReports(tx, at);
        return any;
    }

    static void copyRegistrationToRow(PaymentsRecord row, Payment payment) {
        row.setProvider(payment.providerRef().provider());
        row.setProviderAccount(payment.providerRef().account());
        row.setProviderPaymentId(payment.providerRef().providerPaymentId());
        row.setSeller(payment.seller());
        row.setCurrency(payment.captured().currency());
        row.setCapturedMinor(payment.captured().minor());
    }

    /**
     * Replaces the payment's registration. If the provider ID changes, the outflows and disputes of the old ID are detached, and those of
     * the new ID are attached. The failed outflows of our own sends stay attached, so that a late report still finds its refund.
     *
     * @throws DuplicateKeyException if the new provider ID is already registered
     */
    public static void replace(LockedPayment locked, Payment payment) {
        Tx tx = locked.tx;
        PaymentsRecord row = locked.row;
        boolean moves = !payment.providerRef().equals(locked.providerRef());
        if (moves) {
            CompleteBooks books = locked.allBooks();
            for (Outflow reported : books.outflows()) {
                if (books.isOfSentRefund(reported)) {
                    continue;
                }
                LockedOutflow outflow = LockedOutflow.lock(tx, reported.id());
                outflow.detachFromPayment(row.getProviderPaymentId());
                outflow.save();
            }
            row.setDisputeOpen(false);
            row.setProviderLimitMinor(null);
            row.setRegisteredProviderId(null);
        }
        if (moves || !Objects.equals(payment.seller(), row.getSeller())) {
            row.setIdCorrectedAt(DatabaseClock.read(tx));
            // A read of the old payment may be in progress. Its result must not allow a send.
            PaymentReads.invalidateRunningReads(locked);
        }
        copyRegistrationToRow(row, payment);
        locked.note(PaymentChange.REGISTRATION);
        locked.markForRecount();
        locked.recount();
        if (moves) {
            applyEarlierReports(tx, payment.providerRef());
        }
    }

    /**
     * Moves the payment, with its outflows and disputes, to another caller under the same ID. This row remains and is
     * {@linkplain Payment#isMovedAway marked as moved}.
     *
     * <p>The payment must have no open or sent refunds. The other caller must not have a payment with this ID, unless that payment is
     * marked as moved too.
     */
    public static void moveTo(LockedPayment locked, Caller caller, long resolutionId) {
        Tx tx = locked.tx;
        PaymentsRecord row = locked.row;
        Payment was = PaymentTables.toPayment(row);
        Payment moved = new Payment(caller, was.paymentId(), was.providerRef(), was.captured(), was.seller());
        PaymentsRecord before = locked.row();

        row.setReadDueAt(null);
        row.setMarkedDisputed(false);
        replace(locked, was.asMovedAwayBy(resolutionId));

        LockedPayment placeholder = PaymentLocks.lock(tx, caller.value(), was.paymentId());
        if (placeholder == null) {
            insert(tx, moved, new FieldsFromFile(before.getIdFromFile(), before.getAmountFromFile()));
        } else {
            replace(placeholder, moved);
        }
        LockedPayment target = PaymentLocks.lockExisting(tx, caller.value(), was.paymentId());

        target.setMarkedDisputed(before.getMarkedDisputed());
        // A read that started before the move would find the new row by its provider ID. It must not count as current.
        target.row.setReadVersion(Math.max(before.getReadVersion(), target.row.getReadVersion()) + 1);
        if (before.getReadDueAt() != null) {
            PaymentReads.scheduleInBackground(target);
        }
    }

    /**
     * Registers a payment under its canonical ID instead, such as a PayPal capture's instead of its order's. Returns false, and changes
     * nothing, if that ID is registered already or money is recorded under the old one. The caller must then correct the registration.
     */
    public static boolean adoptCanonicalId(Tx tx, Payment.ProviderRef registered, String canonicalId) {
        LockedPayment locked = PaymentLocks.lock(tx, registered);
        if (locked == null) {
            // Another refund of the payment has just done this.
            return true;
        }
        var canonical = new Payment.ProviderRef(registered.provider(), registered.account(), canonicalId);
        CompleteBooks books = locked.allBooks();
        if (!books.outflows().isEmpty()
                || books.hasSendThatMayHavePaid()
                || tx.fetchExists(PAYMENTS, PaymentTables.isPayment(PAYMENTS, canonical))) {
            return false;
        }
        Payment was = PaymentTables.toPayment(locked.row);
        replace(locked, new Payment(was.caller(), was.paymentId(), canonical, was.captured(), was.seller()));
        locked.row.setRegisteredProviderId(registered.providerPaymentId());
        Payments.addAliases(tx, Map.of(registered.providerPaymentId(), canonical));
        OperatorActions.record(
                tx,
                new OperatorActions.Action(
                        "provider " + registered.provider(),
                        OperatorActions.Kind.CORRECT_PAYMENT,
                        new OperatorActions.ActionTarget(was.caller().value(), null, was.paymentId(), was.captured()),
                        "was " + registered.providerPaymentId() + ", which is another ID of " + canonicalId,
                        null));
        return true;
    }
}

package dev.refundfence.engine.intake;

import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;

import dev.refundfence.core.EarlierRefund;
import dev.refundfence.engine.books.FieldsFromFile;
import dev.refundfence.engine.books.KnownPayments;
import dev.refundfence.engine.books.LockedPayment;
import dev.refundfence.engine.books.Payment;
import dev.refundfence.engine.books.PaymentChange;
import dev.refundfence.engine.books.PaymentLocks;
import dev.refundfence.engine.books.PaymentRegistry;
import dev.refundfence.engine.books.PaymentTables;
import dev.refundfence.engine.books.Payments;
import dev.refundfence.engine.books.Payments.StoredPayment;
import dev.refundfence.engine.books.rules.CompleteBooks;
import dev.refundfence.engine.books.rules.Outflow;
import dev.refundfence.engine.books.rules.PaymentBooks;
import dev.refundfence.engine.db.OperatorActions;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.intake.RegistrationResult.RejectedException;
import dev.refundfence.engine.refund.LockedRefund;
import dev.refundfence.refund.RejectionCode;
import dev.refundfence.sql.CommitUnknownException;
import dev.refundfence.sql.DuplicateKeyException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jooq.Condition;
import org.jspecify.annotations.Nullable;

/**
 * Registers and corrects payments, raises their captured amounts and stores earlier refunds made by other systems. Each operation is one
 * transaction and is idempotent, even after a {@link CommitUnknownException}.
 */
public final class PaymentIntake {

    private final Transactions transactions;
    private final Payments payments;

    public PaymentIntake(Transactions transactions, Payments payments) {
        this.transactions = transactions;
        this.payments = payments;
    }

    public RegistrationResult register(Payment payment) {
        return register(payment, null);
    }

    /**
     * Registers the payment of a batch line. A payment that is already registered is left unchanged. It may be stored under a different ID
     * if the line has only the provider's ID or the payment's second ID.
     *
     * @param isAmountFromFile whether the captured amount comes from the file, because the provider cannot be queried for it
     */
    public RegistrationResult registerIfUnknown(Payment payment, boolean isAmountFromFile) {
        var fromFile = new FieldsFromFile(!payment.hasProvidersId(), isAmountFromFile);
        return RegistrationResult.catchingRejection(() -> {
            try {
                return transactions.write(
                        tx -> new RegistrationResult.Registered(PaymentRegistry.insert(tx, payment, fromFile)));
            } catch (DuplicateKeyException duplicate) {
                Optional<StoredPayment> stored = payments.find(payment.providerRef());
                requireNoConflict(
                        payments,
                        stored.filter(owner -> payment.hasProvidersId())
                                .map(owner ->
                                        payment.withPaymentId(owner.payment().paymentId()))
                                .orElse(payment));
                return new RegistrationResult.AlreadyRegistered(stored.orElseThrow(() -> duplicate));
            }
        });
    }

    /**
     * Stores a payment as its provider returned it, or raises the stored amount. Unlike the caller's registration, this never changes an
     * ID.
     */
    RegistrationResult registerFromProvider(Payment payment) {
        return RegistrationResult.catchingRejection(() -> {
            try {
                return transactions.write(tx -> new RegistrationResult.Registered(insert(tx, payment, null)));
            } catch (DuplicateKeyException duplicate) {
                requireNoConflict(payments, payment);
                return transactions.write(
                        tx -> new RegistrationResult.AlreadyRegistered(update(lock(tx, payment), payment, null)));
            }
        });
    }

    /**
     * Handles a registration by the caller: stores a new payment, or updates the stored one. For example, a payment of 40.00 is registered
     * again with 100.00 after a further capture. Its captured amount becomes 100.00, and a late retry of the 40.00 registration changes
     * nothing.
     *
     * <p>If the payment is stored under the provider's ID or an ID from a file, the caller's ID becomes its second ID. Fields that came
     * only from a file are {@linkplain #correct corrected}.
     *
     * @param history null if the payment has no earlier refunds
     */
    public RegistrationResult register(Payment payment, @Nullable DeclaredHistory history) {
        return RegistrationResult.catchingRejection(() -> {
            try {
                return writeRejectingHistoryConflicts(
                        tx -> new RegistrationResult.Registered(insert(tx, payment, history)));
            } catch (DuplicateKeyException duplicate) {
                Payment stored =
                        findUpdatable(payment).orElseThrow(() -> duplicate).payment();
                return registerAgain(stored, payment, history);
            }
        });
    }

    private RegistrationResult registerAgain(Payment stored, Payment payment, @Nullable DeclaredHistory history) {
        try {
            return writeRejectingHistoryConflicts(tx -> {
                LockedPayment locked =
                        PaymentLocks.lockExisting(tx, stored.caller().value(), stored.paymentId());
                addSecondIdIfNew(locked, payment);
                correctFieldsFromFile(locked, payment);
                return new RegistrationResult.AlreadyRegistered(update(locked, payment, history));
            });
        } catch (DuplicateKeyException duplicate) {
            // A concurrent registration has taken one of the two IDs.
            requireNoConflict(payments, payment);
            throw duplicate;
        }
    }

    /**
     * The stored payment that the caller's registration would update; empty if it is new. Throws a {@link RejectedException} for a
     * conflict.
     */
    Optional<StoredPayment> findUpdatable(Payment payment) {
        Optional<StoredPayment> byId = payments.find(payment.caller(), payment.paymentId());
        Optional<StoredPayment> byProviderId = payments.find(payment.providerRef())
                .filter(owner -> owner.payment().caller().equals(payment.caller()));
        byId.filter(stored -> !stored.fieldsFromFile().any())
                .ifPresent(stored -> requireSameExceptAmount(stored.payment(), payment));
        if (byId.isPresent()
                || byProviderId.filter(StoredPayment::mayGetSecondId).isEmpty()) {
            requireProviderIdNotTaken(payments, payment);
        }
        return byId.or(() -> byProviderId);
    }

    private static void addSecondIdIfNew(LockedPayment locked, Payment payment) {
        StoredPayment stored = StoredPayment.of(locked.row());
        if (stored.hasId(payment.paymentId())) {
            return;
        }
        if (!stored.mayGetSecondId() || !stored.payment().providerRef().equals(payment.providerRef())) {
            throw providerIdTaken(stored);
        }
        if (!locked.trySetSecondId(payment.paymentId())) {
            throw conflict(
                    "payment_id is already used by another payment. Register this payment under a different payment_id");
        }
        auditCorrection(locked, "added the payment_id " + payment.paymentId());
    }

    /**
     * Replaces the fields that came from a file with the caller's values. For example, a file said that Adyen had captured 450.00, and the
     * shop registers 45.00. The provider ID is replaced only while no refund is open, because an open refund was approved for the provider
     * ID in the file.
     */
    private static void correctFieldsFromFile(LockedPayment locked, Payment payment) {
        StoredPayment stored = StoredPayment.of(locked.row());
        boolean isCorrectable = stored.payment().providerRef().equals(payment.providerRef())
                ? stored.fieldsFromFile().amount() && hasSameSeller(stored.payment(), payment)
                : stored.fieldsFromFile().id() && stored.reservedMinor() == 0;
        if (isCorrectable) {
            correct(locked, payment);
        }
        locked.clearFieldsFromFile();
    }

    private RegistrationResult writeRejectingHistoryConflicts(Function<Tx, RegistrationResult> work) {
        try {
            return transactions.write(work);
        } catch (DuplicateKeyException duplicate) {
            // A concurrent request has stored one of the earlier refunds, or its key, for another payment.
            if (duplicate.violatesKey("uk_refund_jobs_provider_refund_id")
                    || duplicate.violatesKey("uk_refund_jobs_caller_operation_key")) {
                throw new RejectedException(
                        RejectionCode.HISTORY_INVALID,
                        "earlier_refunds: an operation_key or a provider_refund_id belongs to another refund. Check both fields");
            }
            throw duplicate;
        }
    }

    private static StoredPayment insert(Tx tx, Payment payment, @Nullable DeclaredHistory history) {
        StoredPayment stored = PaymentRegistry.insert(tx, payment, FieldsFromFile.NONE);
        return history == null ? stored : update(lock(tx, payment), payment, history);
    }

    private static StoredPayment update(LockedPayment locked, Payment payment, @Nullable DeclaredHistory history) {
        requireSameExceptAmount(PaymentTables.toPayment(locked.row()), payment);
        boolean changed = payment.captured().minor() > locked.row().getCapturedMinor();
        if (changed) {
            PaymentRegistry.replace(locked, payment);
        }
        changed |= history != null && EarlierRefundImporter.importDeclared(locked, history);
        if (changed) {
            locked.note(PaymentChange.REGISTRATION);
        }
        return locked.snapshot();
    }

    /** Whether all of these refunds are already stored, so that there is no need to verify them with the provider again. */
    public boolean areEarlierRefundsStored(Payment stored, List<EarlierRefund> refunds) {
        return refunds.isEmpty()
                || transactions.read(tx -> EarlierRefundImporter.areImported(lock(tx, stored), refunds));
    }

    /** Throws a {@link RejectedException} if {@code payment_id} or {@code provider_payment_id} is registered for another payment. */
    public static void requireNoConflict(KnownPayments payments, Payment payment) {
        payments.find(payment.caller(), payment.paymentId())
                .ifPresent(stored -> requireSameExceptAmount(stored.payment(), payment));
        requireProviderIdNotTaken(payments, payment);
    }

    private static void requireSameExceptAmount(Payment stored, Payment payment) {
        if (isSameIdAndCurrency(stored, payment) && !hasSameSeller(stored, payment)) {
            throw conflict("seller: the payment is registered "
                    + (stored.seller() == null ? "without a seller" : "with " + stored.seller())
                    + ". Send the same value, or correct the registration");
        }
        if (!isSameExceptAmount(stored, payment)) {
            throw conflict("payment_id is already used by another payment: " + describe(stored)
                    + ". If that registration is wrong, submit a correction");
        }
    }

    private static boolean isSameExceptAmount(Payment one, Payment other) {
        return isSameIdAndCurrency(one, other) && hasSameSeller(one, other);
    }

    private static boolean hasSameSeller(Payment one, Payment other) {
        return Objects.equals(one.seller(), other.seller());
    }

    private static boolean isSameIdAndCurrency(Payment one, Payment other) {
        return one.providerRef().equals(other.providerRef())
                && one.captured().currency().equals(other.captured().currency());
    }

    /** Throws a {@link RejectedException} if another payment has the provider's ID. Its message hides other callers' payment IDs. */
    public static void requireProviderIdNotTaken(KnownPayments payments, Payment payment) {
        payments.find(payment.providerRef()).ifPresent(owner -> {
            if (!owner.payment().caller().equals(payment.caller())) {
                throw conflict(
                        "provider_payment_id is registered by another caller. Only that caller can refund the payment");
            }
            if (!owner.hasId(payment.paymentId())) {
                throw providerIdTaken(owner);
            }
        });
    }

    private static RejectedException providerIdTaken(StoredPayment owner) {
        return conflict("provider_payment_id is already registered as payment_id "
                + Objects.requireNonNullElse(owner.secondId(), owner.payment().paymentId())
                + ". Use that payment_id to register further captures and to request refunds");
    }

    /**
     * Replaces an incorrect registration and writes an audit entry. Once a send may have been paid, only the captured amount can change.
     */
    public RegistrationResult correct(Payment corrected) {
        return RegistrationResult.catchingRejection(() -> {
            try {
                return transactions.write(
                        tx -> new RegistrationResult.AlreadyRegistered(correct(lock(tx, corrected), corrected)));
            } catch (DuplicateKeyException duplicate) {
                requireProviderIdNotTaken(payments, corrected);
                throw duplicate;
            }
        });
    }

    private static StoredPayment correct(LockedPayment locked, Payment corrected) {
        Payment previous = PaymentTables.toPayment(locked.row());
        locked.clearFieldsFromFile();
        if (previous.equals(corrected.withPaymentId(previous.paymentId()))) {
            return locked.snapshot();
        }
        // Otherwise the payment's first ID, such as pi_1, would refer to another customer's payment.
        if (locked.secondId() != null && !previous.providerRef().equals(corrected.providerRef())) {
            throw conflict(
                    "the payment is also known as " + previous.paymentId()
                            + ", so its provider_payment_id cannot change. Register the correct payment under a different payment_id");
        }
        boolean onlyAmountChanges = isSameExceptAmount(previous, corrected);
        // An idempotency key is valid only within one seller's account.
        if (!hasSameSeller(previous, corrected)
                && locked.allBooks().refunds().stream().anyMatch(PaymentBooks.Refund::sent)) {
            throw conflict(
                    "seller: a refund of this payment was sent, so its seller cannot change. Register the correct payment under a different payment_id");
        }
        if (!isSameIdAndCurrency(previous, corrected)) {
            requireNothingPaid(locked.allBooks());
            requireCorrectionLosesNoRecord(locked.allBooks(), previous, corrected);
            requireNoOpenRefundByProviderId(locked);
        }
        PaymentRegistry.replace(locked, corrected);
        long missing = locked.row().getExcessMinor() - locked.allBooks().reservedUnsentMinor();
        if (onlyAmountChanges
                && missing > 0
                && corrected.captured().minor() < previous.captured().minor()) {
            throw new RejectedException(
                    RejectionCode.AMOUNT_INVALID,
                    "captured_minor is " + missing
                            + " too low. It must cover all refunds and chargebacks, including refunds that are being sent");
        }

        auditCorrection(locked, "was " + describe(previous));
        return locked.snapshot();
    }

    private static void auditCorrection(LockedPayment locked, String detail) {
        Payment payment = PaymentTables.toPayment(locked.row());
        OperatorActions.record(
                locked.tx,
                new OperatorActions.Action(
                        "caller " + payment.caller(),
                        OperatorActions.Kind.CORRECT_PAYMENT,
                        new OperatorActions.ActionTarget(
                                payment.caller().value(), null, payment.paymentId(), payment.captured()),
                        detail,
                        null));
    }

    /**
     * Rejects a correction while the payment has an open refund whose request identified the payment by the provider's payment ID. For
     * example, order-7 is wrongly registered as pi_1, and somebody requests a refund of pi_1. After the correction, that refund would go to
     * order-7's customer.
     */
    private static void requireNoOpenRefundByProviderId(LockedPayment locked) {
        LockedRefund other = lockRefunds(
                        locked, REFUND_JOBS.CLOSED_AT.isNull().and(REFUND_JOBS.NAMED_BY_PROVIDER_PAYMENT_ID.isTrue()))
                .findAny()
                .orElse(null);
        if (other != null) {
            throw conflict("refund " + other.row().operationKey()
                    + " was requested with the old provider_payment_id and is still open. Cancel it,"
                    + " or have an operator resolve its review, then retry this correction");
        }
    }

    private static void requireNothingPaid(CompleteBooks books) {
        if (books.hasSendThatMayHavePaid()) {
            throw conflict("a refund of this payment was sent, so only captured_minor can be corrected. If the provider"
                    + " declined the refund, retry this correction once the refund has failed. Otherwise, register the"
                    + " correct payment under a different payment_id");
        }
    }

    /**
     * Rejects a correction that would lose money known only from our records: a manual payout, a declared earlier refund, or a lost dispute
     * that the caller reported. The old provider ID could then be registered again without that money, and be refunded twice. An unsent
     * refund that is recorded as paid by another system would also lose that record, and be sent.
     *
     * <p>Also rejects a change of provider, account or currency while a refund is open, because the refund's row stores those values. The
     * same applies once the provider has accepted a send, because a late report about that send must still match the payment.
     */
    private static void requireCorrectionLosesNoRecord(CompleteBooks books, Payment previous, Payment corrected) {
        if (!previous.providerRef().equals(corrected.providerRef())
                && books.outflows().stream()
                        .filter(Outflow::lowersBalance)
                        .anyMatch(outflow ->
                                outflow.assigned() || outflow.source().isOnlyInOurRecords())) {
            throw conflict(
                    "provider_payment_id cannot change, because earlier refunds, a lost dispute or a manual payout are recorded for it."
                            + " Register the correct payment under a different payment_id");
        }
        boolean onlyIdChanges = previous.providerRef()
                        .provider()
                        .equals(corrected.providerRef().provider())
                && previous.providerRef()
                        .account()
                        .equals(corrected.providerRef().account())
                && previous.captured().currency().equals(corrected.captured().currency());
        if (!onlyIdChanges && books.mayProviderHaveAcceptedAnySend()) {
            throw conflict(
                    "the provider, account and currency cannot change, because the provider may have accepted a refund of this payment."
                            + " Register the correct payment under a different payment_id");
        }
        if (!onlyIdChanges && books.balance().reserved() > 0) {
            throw conflict(
                    "the provider, account and currency cannot change while the payment has an open refund. Cancel the refund, or have"
                            + " an operator resolve its review, then retry this correction");
        }
    }

    private static Stream<LockedRefund> lockRefunds(LockedPayment locked, Condition which) {
        return locked
                .tx
                .select(REFUND_JOBS.ID)
                .from(REFUND_JOBS.forceIndex("ix_refund_jobs_payment"))
                .where(PaymentTables.refundsOf(locked.row()), which)
                .fetch(REFUND_JOBS.ID)
                .stream()
                .map(id -> LockedRefund.lock(locked.tx, id));
    }

    private static LockedPayment lock(Tx tx, Payment payment) {
        String caller = payment.caller().value();
        LockedPayment locked = PaymentLocks.lock(tx, caller, PaymentTables.storedId(tx, caller, payment.paymentId()));
        if (locked == null) {
            throw new RejectedException(
                    RejectionCode.PAYMENT_UNKNOWN,
                    "payment_id: caller " + payment.caller() + " has no payment " + payment.paymentId()
                            + "; register it first");
        }
        return locked;
    }

    private static String describe(Payment payment) {
        return payment.captured() + ", paid at " + payment.providerRef().provider() + " as "
                + payment.providerRef().providerPaymentId()
                + (payment.seller() == null ? "" : " for seller " + payment.seller());
    }

    private static RejectedException conflict(String message) {
        return new RejectedException(RejectionCode.PAYMENT_CONFLICT, message);
    }
}

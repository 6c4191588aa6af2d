package dev.refundfence.engine.intake;

import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;

import dev.refundfence.core.EarlierRefund;
import dev.refundfence.engine.books.FileClaims;
import dev.refundfence.engine.books.KnownPayments;
import dev.refundfence.engine.books.LockedPayment;
import dev.refundfence.engine.books.Payment;
import dev.refundfence.engine.books.PaymentChange;
import dev.refundfence.engine.books.PaymentTables;
import dev.refundfence.engine.books.Payments;
import dev.refundfence.engine.books.Payments.StoredPayment;
import dev.refundfence.engine.books.rules.Outflow;
import dev.refundfence.engine.books.rules.PaymentBooks;
import dev.refundfence.engine.db.OperatorActions;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.fence.LockedRefund;
import dev.refundfence.engine.intake.RegistrationResult.RejectedException;
import dev.refundfence.refund.RejectionCode;
import dev.refundfence.sql.CommitUnknownException;
import dev.refundfence.sql.DuplicateKeyException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jspecify.annotations.Nullable;

/**
 * Registers and corrects callers' payments, raises their captured amounts and stores the refunds that other systems made earlier. Each of
 * these is one transaction, and is idempotent, also after a {@link CommitUnknownException}. Thread-safe.
 */
public final class PaymentIntake {

    private final Transactions transactions;
    private final Payments payments;

    public PaymentIntake(Transactions transactions) {
        this.transactions = transactions;
        this.payments = new Payments(transactions);
    }

    public RegistrationResult register(Payment payment) {
        return register(payment, null);
    }

    /**
     * Registers the payment of a batch's line, and leaves a registered one as it is. That one may be stored under another id, if the line
     * has only the provider's id or the payment's second id.
     *
     * @param isAmountFromFile whether the provider could not be asked for the captured amount
     */
    public RegistrationResult registerIfUnknown(Payment payment, boolean isAmountFromFile) {
        var claims = new FileClaims(!payment.hasProvidersId(), isAmountFromFile);
        return RegistrationResult.catchingRejection(() -> {
            try {
                return transactions.write(
                        sql -> new RegistrationResult.Registered(LockedPayment.insert(sql, payment, claims)));
            } catch (DuplicateKeyException taken) {
                Optional<StoredPayment> stored = payments.find(payment.providerRef());
                requireNoConflict(
                        payments,
                        stored.filter(owner -> payment.hasProvidersId())
                                .map(owner ->
                                        payment.withPaymentId(owner.payment().paymentId()))
                                .orElse(payment));
                return new RegistrationResult.AlreadyRegistered(stored.orElseThrow(() -> taken));
            }
        });
    }

    /** Stores a payment as its provider shows it, or raises the stored one's amount. Unlike the caller's registration, it changes no id. */
    RegistrationResult registerAsShown(Payment payment) {
        return RegistrationResult.catchingRejection(() -> {
            try {
                return transactions.write(sql -> new RegistrationResult.Registered(insert(sql, payment, null)));
            } catch (DuplicateKeyException taken) {
                requireNoConflict(payments, payment);
                return transactions.write(
                        sql -> new RegistrationResult.AlreadyRegistered(update(lock(sql, payment), payment, null)));
            }
        });
    }

    /**
     * The caller's registration. Stores the payment, or brings the stored one up to date. For example, a payment of 40.00 is registered
     * again with 100.00 after a further capture. Its captured amount becomes 100.00, and a late repeat of the 40.00 then changes nothing.
     *
     * <p>A payment that is stored under the provider's id, or under an id from a file, gets the caller's id as its second id. What only a
     * file has claimed is {@linkplain #correct corrected}.
     *
     * @param history null if the payment has no earlier refunds
     */
    public RegistrationResult register(Payment payment, @Nullable DeclaredHistory history) {
        return RegistrationResult.catchingRejection(() -> {
            try {
                return writeRejectingHistoryConflicts(
                        sql -> new RegistrationResult.Registered(insert(sql, payment, history)));
            } catch (DuplicateKeyException taken) {
                Payment stored = findUpdatable(payment).orElseThrow(() -> taken).payment();
                return registerAgain(stored, payment, history);
            }
        });
    }

    private RegistrationResult registerAgain(Payment stored, Payment payment, @Nullable DeclaredHistory history) {
        try {
            return writeRejectingHistoryConflicts(sql -> {
                LockedPayment locked =
                        LockedPayment.lockExisting(sql, stored.caller().value(), stored.paymentId());
                addSecondIdIfNew(locked, payment);
                correctFileClaims(locked, payment);
                return new RegistrationResult.AlreadyRegistered(update(locked, payment, history));
            });
        } catch (DuplicateKeyException taken) {
            // A concurrent registration has taken one of the two ids.
            requireNoConflict(payments, payment);
            throw taken;
        }
    }

    /** The stored payment that the caller's registration would update; empty if it is new. Throws a {@link RejectedException} for a conflict. */
    Optional<StoredPayment> findUpdatable(Payment payment) {
        Optional<StoredPayment> byId = payments.find(payment.caller(), payment.paymentId());
        Optional<StoredPayment> byProviderId = payments.find(payment.providerRef())
                .filter(owner -> owner.payment().caller().equals(payment.caller()));
        byId.filter(stored -> !stored.fileClaims().any())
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
            throw conflict("payment_id stands for another payment; register this one under another payment_id");
        }
        auditCorrection(locked, "added the payment_id " + payment.paymentId());
    }

    /**
     * For example, a file said that Adyen had captured 450.00, and the shop registers 45.00. A file's provider id is replaced only while no
     * refund is open, because that refund was approved for the provider id in the file.
     */
    private static void correctFileClaims(LockedPayment locked, Payment payment) {
        StoredPayment stored = StoredPayment.of(locked.row());
        boolean isCorrectable = stored.payment().providerRef().equals(payment.providerRef())
                ? stored.fileClaims().amount() && hasSameSeller(stored.payment(), payment)
                : stored.fileClaims().id() && stored.reservedMinor() == 0;
        if (isCorrectable) {
            correct(locked, payment);
        }
        locked.clearFileClaims();
    }

    private RegistrationResult writeRejectingHistoryConflicts(Function<DSLContext, RegistrationResult> work) {
        try {
            return transactions.write(work);
        } catch (DuplicateKeyException taken) {
            // A concurrent request has stored one of the earlier refunds, or its key, for another payment.
            if (taken.violatesKey("uk_refund_jobs_provider_refund_id")
                    || taken.violatesKey("uk_refund_jobs_caller_operation_key")) {
                throw new RejectedException(
                        RejectionCode.HISTORY_INVALID,
                        "earlier_refunds: an operation_key or a provider_refund_id belongs to another refund; check both");
            }
            throw taken;
        }
    }

    private static StoredPayment insert(DSLContext sql, Payment payment, @Nullable DeclaredHistory history) {
        StoredPayment stored = LockedPayment.insert(sql, payment, FileClaims.NONE);
        return history == null ? stored : update(lock(sql, payment), payment, history);
    }

    private static StoredPayment update(LockedPayment locked, Payment payment, @Nullable DeclaredHistory history) {
        requireSameExceptAmount(PaymentTables.toPayment(locked.row()), payment);
        boolean changed = payment.captured().minor() > locked.row().getCapturedMinor();
        if (changed) {
            locked.replaceRegistration(payment);
        }
        changed |= history != null && EarlierRefundImporter.importDeclared(locked, history);
        if (changed) {
            locked.note(PaymentChange.REGISTRATION);
        }
        return locked.snapshot();
    }

    /** Whether the stored payment has all of these refunds already, so that its provider need not be asked about them again. */
    public boolean areEarlierRefundsStored(Payment stored, List<EarlierRefund> refunds) {
        return refunds.isEmpty()
                || transactions.read(sql -> EarlierRefundImporter.areImported(lock(sql, stored), refunds));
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
                    + (stored.seller() == null ? "without one" : "with " + stored.seller())
                    + "; give it as it is registered, or send a correction");
        }
        if (!isSameExceptAmount(stored, payment)) {
            throw conflict("payment_id stands for another payment: " + describe(stored)
                    + "; if that was a mistake, send a correction");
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

    /** Throws a {@link RejectedException} if another payment has the provider's id. Its message hides other callers' payment ids. */
    public static void requireProviderIdNotTaken(KnownPayments payments, Payment payment) {
        payments.find(payment.providerRef()).ifPresent(owner -> {
            if (!owner.payment().caller().equals(payment.caller())) {
                throw conflict(
                        "provider_payment_id is registered by another caller; only its owner can refund a payment");
            }
            if (!owner.hasId(payment.paymentId())) {
                throw providerIdTaken(owner);
            }
        });
    }

    private static RejectedException providerIdTaken(StoredPayment owner) {
        return conflict("provider_payment_id is registered already, as payment_id "
                + Objects.requireNonNullElse(owner.secondId(), owner.payment().paymentId())
                + "; one payment has one balance: register further captures and ask for refunds under that id");
    }

    /** Replaces a wrong registration, with an audit entry. Once a send may have paid, only the captured amount can change. */
    public RegistrationResult correct(Payment right) {
        return RegistrationResult.catchingRejection(() -> {
            try {
                return transactions.write(
                        sql -> new RegistrationResult.AlreadyRegistered(correct(lock(sql, right), right)));
            } catch (DuplicateKeyException taken) {
                requireProviderIdNotTaken(payments, right);
                throw taken;
            }
        });
    }

    private static StoredPayment correct(LockedPayment locked, Payment right) {
        Payment wrong = PaymentTables.toPayment(locked.row());
        locked.clearFileClaims();
        if (wrong.equals(right.withPaymentId(wrong.paymentId()))) {
            return locked.snapshot();
        }
        // The first id, such as pi_1, would otherwise lead to another customer's payment.
        if (locked.secondId() != null && !wrong.providerRef().equals(right.providerRef())) {
            throw conflict("the payment is also known as " + wrong.paymentId()
                    + ", so its provider_payment_id stays; register the right payment under another payment_id");
        }
        boolean onlyAmountChanges = isSameExceptAmount(wrong, right);
        // An idempotency key holds only within one seller's account.
        if (!hasSameSeller(wrong, right) && locked.allBooks().refunds().stream().anyMatch(PaymentBooks.Refund::sent)) {
            throw conflict(
                    "seller: a refund of this payment was sent, so its seller stays; register the right payment under another payment_id");
        }
        if (!isSameIdAndCurrency(wrong, right)) {
            requireNothingPaid(locked.allBooks());
            requireCorrectionLosesNoRecord(locked.allBooks(), wrong, right);
            requireNoOpenRefundByProviderId(locked);
        }
        locked.replaceRegistration(right);
        long missing = locked.row().getExcessMinor() - locked.allBooks().reservedUnsentMinor();
        if (onlyAmountChanges
                && missing > 0
                && right.captured().minor() < wrong.captured().minor()) {
            throw new RejectedException(
                    RejectionCode.AMOUNT_INVALID,
                    "captured_minor must cover what has left the payment or is being sent; it is " + missing
                            + " too low");
        }

        auditCorrection(locked, "was " + describe(wrong));
        return locked.snapshot();
    }

    private static void auditCorrection(LockedPayment locked, String detail) {
        Payment payment = PaymentTables.toPayment(locked.row());
        OperatorActions.record(
                locked.sql,
                new OperatorActions.Action(
                        "caller " + payment.caller(),
                        OperatorActions.Kind.CORRECT_PAYMENT,
                        new OperatorActions.ActionTarget(
                                payment.caller().value(), null, payment.paymentId(), payment.captured()),
                        detail,
                        null));
    }

    /**
     * Rejects a correction while the payment has an open refund whose request named it by the provider's payment id. For example, order-7
     * is wrongly registered as pi_1, and somebody requests a refund of pi_1. After the correction, that refund would go to order-7's
     * customer.
     */
    private static void requireNoOpenRefundByProviderId(LockedPayment locked) {
        LockedRefund other = lockRefunds(
                        locked, REFUND_JOBS.CLOSED_AT.isNull().and(REFUND_JOBS.NAMED_BY_PROVIDER_PAYMENT_ID.isTrue()))
                .findAny()
                .orElse(null);
        if (other != null) {
            throw conflict("refund " + other.row().getOperationKey()
                    + " was asked for by the old provider_payment_id; cancel it,"
                    + " or have operators end its review, and repeat this correction");
        }
    }

    private static void requireNothingPaid(PaymentBooks books) {
        if (books.hasSendThatMayHavePaid()) {
            throw conflict("a refund of this payment was sent, so only captured_minor can be corrected; if the provider"
                    + " has rejected it, repeat this correction when it has ended as failed; otherwise register the"
                    + " right payment under another payment_id");
        }
    }

    /**
     * Rejects a correction that would lose money which only our records know: a bank transfer, a declared refund, or a loss that the caller
     * reported. The old provider id could be registered again without it, and be refunded twice. And an unsent refund of ours that is
     * recorded as paid by another system would lose that record, and be sent.
     *
     * <p>It also rejects another provider, account or currency while a refund is open, because the refund's row stores those. The same
     * holds once the provider has taken a send, because a late report about that send must still fit the payment.
     */
    private static void requireCorrectionLosesNoRecord(PaymentBooks books, Payment wrong, Payment right) {
        if (!wrong.providerRef().equals(right.providerRef())
                && books.outflows().stream()
                        .filter(Outflow::lowersBalance)
                        .anyMatch(outflow ->
                                outflow.assigned() || outflow.source().isOnlyInOurRecords())) {
            throw conflict(
                    "earlier refunds, a lost dispute or a transfer are recorded for this provider_payment_id; register the"
                            + " right payment under another payment_id");
        }
        boolean onlyIdChanges = wrong.providerRef()
                        .provider()
                        .equals(right.providerRef().provider())
                && wrong.providerRef().account().equals(right.providerRef().account())
                && wrong.captured().currency().equals(right.captured().currency());
        if (!onlyIdChanges && books.mayProviderHaveTakenAnySend()) {
            throw conflict("the old provider has taken a refund in the old currency, so both stay; register the right"
                    + " payment under another payment_id");
        }
        if (!onlyIdChanges && books.balance().reserved() > 0) {
            throw conflict(
                    "the payment has an open refund at the old provider or in the old currency; cancel it, or have"
                            + " operators end its review, and repeat this correction");
        }
    }

    private static Stream<LockedRefund> lockRefunds(LockedPayment locked, Condition which) {
        return locked
                .sql
                .select(REFUND_JOBS.ID)
                .from(REFUND_JOBS.forceIndex("ix_refund_jobs_payment"))
                .where(PaymentTables.refundsOf(locked.row()), which)
                .fetch(REFUND_JOBS.ID)
                .stream()
                .map(id -> LockedRefund.lock(locked.sql, id));
    }

    private static LockedPayment lock(DSLContext sql, Payment payment) {
        String caller = payment.caller().value();
        LockedPayment locked =
                LockedPayment.lock(sql, caller, PaymentTables.storedId(sql, caller, payment.paymentId()));
        if (locked == null) {
            throw new RejectedException(
                    RejectionCode.PAYMENT_UNKNOWN,
                    "payment_id: caller " + payment.caller() + " has no payment " + payment.paymentId()
                            + "; register it first");
        }
        return locked;
    }

    private static String describe(Payment payment) {
        return payment.captured() + ", taken with " + payment.providerRef().provider() + " as "
                + payment.providerRef().providerPaymentId()
                + (payment.seller() == null ? "" : " of seller " + payment.seller());
    }

    private static RejectedException conflict(String message) {
        return new RejectedException(RejectionCode.PAYMENT_CONFLICT, message);
    }
}

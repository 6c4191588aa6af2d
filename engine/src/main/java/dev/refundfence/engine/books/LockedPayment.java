package dev.refundfence.engine.books;

import static dev.refundfence.engine.schema.Tables.PAYMENTS;

import dev.refundfence.core.Caller;
import dev.refundfence.core.Money;
import dev.refundfence.engine.books.Payments.StoredPayment;
import dev.refundfence.engine.books.rules.CompleteBooks;
import dev.refundfence.engine.books.rules.Outflow;
import dev.refundfence.engine.books.rules.PaymentBooks;
import dev.refundfence.engine.db.DatabaseClock;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.schema.tables.records.PaymentsRecord;
import dev.refundfence.engine.types.ReportSource;
import dev.refundfence.refund.RefundState;
import dev.refundfence.sql.DuplicateKeyException;
import java.time.Instant;
import java.util.Collection;
import java.util.EnumSet;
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
 * A payment that is locked for one transaction. Every transaction that can move or stop money takes this lock first, and then decides from
 * the payment's refunds and outflows ({@link PaymentBooks}). Before the commit, {@link #recount} stores the resulting balance and cases. Not
 * thread-safe.
 *
 * <p>To avoid deadlocks, a transaction waits for a payment only if that is its first lock. For example, a webhook moves a refund from one payment to another,
 * and the second payment is already locked. Instead of waiting, the transaction restarts and locks both payments in ID order.
 */
public final class LockedPayment implements Tx.PaymentLock {

    // The errors of FOR UPDATE NOWAIT on a locked row: 3572 in MySQL, and a lock-wait timeout in MariaDB.
    private static final Set<Integer> LOCK_BUSY_ERRORS = Set.of(3572, Transactions.LOCK_WAIT_TIMEOUT);

    public final Tx tx;

    /** The payment's row. Changes to it are written before the commit. */
    final PaymentsRecord row;

    /** The database's time just before the lock was taken. */
    public final Instant lockedAt;

    private final StoredPayment asLocked;
    private final Set<PaymentChange> changes = EnumSet.noneOf(PaymentChange.class);
    private boolean needsRecount;

    private LockedPayment(Tx tx, PaymentsRecord row, Instant lockedAt) {
        this.tx = tx;
        this.row = row;
        this.lockedAt = lockedAt;
        this.asLocked = StoredPayment.of(row);
    }

    private static Stream<LockedPayment> held(Tx tx) {
        return tx.lockedPayments().map(LockedPayment.class::cast);
    }

    private static Optional<LockedPayment> held(Tx tx, Payment.ProviderRef at) {
        return held(tx).filter(payment -> payment.providerRef().equals(at)).findAny();
    }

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
                ? lockExisting(tx, row.getCaller(), row.getPaymentId()).snapshot()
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
    public void replaceRegistration(Payment payment) {
        boolean moves = !payment.providerRef().equals(providerRef());
        if (moves) {
            CompleteBooks books = allBooks();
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
        }
        if (moves || !Objects.equals(payment.seller(), row.getSeller())) {
            row.setIdCorrectedAt(DatabaseClock.read(tx));
            // A read of the old payment may be in progress. Its result must not allow a send.
            PaymentReads.invalidateRunningReads(this);
        }
        copyRegistrationToRow(row, payment);
        note(PaymentChange.REGISTRATION);
        markForRecount();
        recount();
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
    public void moveTo(Caller caller, long resolutionId) {
        Payment was = PaymentTables.toPayment(row);
        Payment moved = new Payment(caller, was.paymentId(), was.providerRef(), was.captured(), was.seller());
        PaymentsRecord before = row();

        row.setReadDueAt(null);
        row.setMarkedDisputed(false);
        replaceRegistration(was.asMovedAwayBy(resolutionId));

        LockedPayment placeholder = lock(tx, caller.value(), was.paymentId());
        if (placeholder == null) {
            insert(tx, moved, new FieldsFromFile(before.getIdFromFile(), before.getAmountFromFile()));
        } else {
            placeholder.replaceRegistration(moved);
        }
        LockedPayment target = lockExisting(tx, caller.value(), was.paymentId());

        target.setMarkedDisputed(before.getMarkedDisputed());
        // A read that started before the move would find the new row by its provider ID. It must not count as current.
        target.row.setReadVersion(Math.max(before.getReadVersion(), target.row.getReadVersion()) + 1);
        if (before.getReadDueAt() != null) {
            PaymentReads.scheduleInBackground(target);
        }
    }

    /** Returns a detached copy of the row, including the changes that this transaction has made so far. */
    public PaymentsRecord row() {
        PaymentsRecord copy = row.into(PAYMENTS);
        copy.detach();
        return copy;
    }

    /** The caller's own ID for a payment that was first stored under a different ID; otherwise null. */
    public @Nullable String secondId() {
        return row.getSecondId();
    }

    /**
     * Gives the payment a second ID. If another payment of the caller has that ID, this returns false or throws
     * {@link DuplicateKeyException}, and the transaction must be rolled back.
     */
    public boolean trySetSecondId(String secondId) {
        row.setSecondId(secondId);
        recount();
        // The unique key does not cover the first ID of a payment that has two IDs, so check that here. Checking after
        // the update is safe from races, because the update stops new payments from taking the ID.
        return PaymentTables.find(tx, row.getCaller(), secondId) == null;
    }

    /** Records that the caller has confirmed the fields that came from a file. Later registrations can no longer correct them. */
    public void clearFieldsFromFile() {
        if (row.getIdFromFile() || row.getAmountFromFile()) {
            row.setIdFromFile(false);
            row.setAmountFromFile(false);
        }
    }

    /** Sets only the caller's flag. {@link Disputes#setDisputedByCaller} also discards running reads of the payment. */
    public void setMarkedDisputed(boolean disputed) {
        row.setMarkedDisputed(disputed);
    }

    /** Stores the maximum total that the provider will refund for this payment. Null, or an amount in another currency, means no limit. */
    public void setProviderLimit(@Nullable Money limit) {
        Long minor = limit != null && limit.currency().equals(row.getCurrency()) ? Long.valueOf(limit.minor()) : null;
        if (!Objects.equals(minor, row.getProviderLimitMinor())) {
            row.setProviderLimitMinor(minor);
            markForRecount();
        }
    }

    /** Returns the payment and its balance, including the changes that this transaction has made so far. */
    public StoredPayment snapshot() {
        recount();
        return StoredPayment.of(row);
    }

    public Payment.ProviderRef providerRef() {
        return PaymentTables.providerRef(row);
    }

    public Origin origin(ReportSource source, Origin.Grade grade, boolean failureIsFinal) {
        return new Origin(row.getProvider(), row.getProviderAccount(), source, grade, failureIsFinal);
    }

    /**
     * Loads the payment's refunds and outflows. If it has {@linkplain PaymentBooks#hasOnlyOrdinaryRefunds only ordinary refunds}, most of
     * them are loaded only as a sum.
     */
    public PaymentBooks books() {
        return books(null);
    }

    /** Like {@link #books()}, but always loads the refund with this ID individually. The ID may be null. */
    PaymentBooks books(@Nullable Long refundId) {
        return canLoadRefundsAsSum() ? PaymentTables.booksWithMostRefundsAsSum(tx, row, refundId) : allBooks();
    }

    /** Like {@link #books(Long)}, for a refund whose row is already loaded. */
    public PaymentBooks booksAround(PaymentBooks.Refund stored) {
        return canLoadRefundsAsSum() ? PaymentTables.booksWithMostRefundsAsSum(tx, row, stored) : allBooks();
    }

    /** Like {@link #books()}, but loads every refund individually. */
    public CompleteBooks allBooks() {
        return PaymentTables.readBooks(tx, row);
    }

    /** Whether {@link #books()} reads only a few rows, however many refunds the payment has had. */
    public boolean canLoadRefundsAsSum() {
        return row.getOnlyOrdinaryRefunds() && !needsRecount;
    }

    public void reserve(long amountMinor) {
        row.setReservedMinor(row.getReservedMinor() + amountMinor);
    }

    /**
     * Updates the balance for a change to one refund or its outflows. Call this just before writing the changed row, because the supplier
     * must read the rows as they were before the change.
     */
    public void applyRefundChange(Supplier<PaymentBooks> booksAfterChange) {
        PaymentBooks after = canLoadRefundsAsSum() ? booksAfterChange.get() : null;
        if (after != null && after.hasOnlyOrdinaryRefunds()) {

            PaymentTables.setBalance(row, after);
        } else {
            markForRecount();
        }
    }

    /** Makes {@link #recount} recompute the balance and cases from all rows. For changes that {@link #applyRefundChange} cannot apply. */
    public void markForRecount() {
        needsRecount = true;
    }

    /**
     * Writes the balance and the cases. This runs automatically before every commit. Call it yourself only to read the results in the same
     * transaction.
     */
    @Override
    public void recount() {
        if (needsRecount) {
            CompleteBooks all = allBooks();
            Cases.replaceStoredCases(tx, row, all.cases());
            long deductedBefore = deductedMinor();
            PaymentTables.setBalance(row, all);
            if (deductedMinor() < deductedBefore) {
                lowerSeenAmounts(all);
            }
            needsRecount = false;
            note(PaymentChange.RECORDS);
            if (row.getRefundedMinor() + row.getExternalMinor()
                    != asLocked.refundedMinor() + asLocked.externalMinor()) {
                note(PaymentChange.PAID_OUT);
            }
        }
        PaymentReads.pollWhileDisputed(this);
        if (row.touched()) {
            tx.update(PAYMENTS)
                    .set(row)
                    .where(PaymentTables.isPayment(row.getCaller(), row.getPaymentId()))
                    .execute();
            row.touched(false);
        }
    }

    private long deductedMinor() {
        return row.getReservedMinor() + row.getRefundedMinor() + row.getExternalMinor();
    }

    /**
     * Lowers each refund's "seen" amount ({@code DuplicateRule}) when external money is returned or cancelled. For example, an operator
     * requests a refund while seeing the shop's open refund of 30.00, and the shop then cancels. If somebody later refunds 30.00 in the
     * dashboard, that money must not count as already seen.
     *
     * <p>A refund that was paid another way keeps its amount, because {@code CaseRules} needs it.
     */
    private void lowerSeenAmounts(CompleteBooks books) {
        for (PaymentBooks.Refund refund : books.refunds()) {
            if (refund.seenMinor() > 0 && refund.state() != RefundState.PAID_ANOTHER_WAY) {
                long externalMinor = books.duplicateRule().externalTo(refund).minor();
                tx.paymentEffects().lowerSeenAmount(tx, refund.id(), externalMinor);
            }
        }
    }

    /**
     * Notes a change, so that the payment's waiting refunds are re-evaluated before the commit. Recounts and changes to the disputed status
     * are noted automatically.
     */
    public void note(PaymentChange change) {
        changes.add(change);
    }

    /** Notes that the provider has reported the capture as completed or as failed. */
    public void noteCaptureChanged() {
        // A worker that is currently reading the payment gets no signal, so force it to read again.
        PaymentReads.invalidateRunningReads(this);
        note(PaymentChange.CAPTURE);
    }

    /** What this transaction has changed that may concern the payment's open refunds; empty if it has none. Call {@link #recount} first. */
    public Set<PaymentChange> changesForOpenRefunds() {
        if (Disputes.isDisputed(row) != asLocked.disputed()) {
            note(PaymentChange.DISPUTED);
        }
        // Every open refund reserves its amount.
        return row.getReservedMinor() > 0 ? Set.copyOf(changes) : Set.of();
    }
}

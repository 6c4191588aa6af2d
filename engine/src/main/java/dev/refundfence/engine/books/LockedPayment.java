package dev.refundfence.engine.books;

import static dev.refundfence.engine.schema.Tables.PAYMENTS;
import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;

import dev.refundfence.core.Caller;
import dev.refundfence.core.Money;
import dev.refundfence.engine.books.Payments.StoredPayment;
import dev.refundfence.engine.books.rules.Outflow;
import dev.refundfence.engine.books.rules.PaymentBooks;
import dev.refundfence.engine.db.DatabaseClock;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.fence.WakeUps;
import dev.refundfence.engine.schema.tables.records.PaymentsRecord;
import dev.refundfence.engine.types.ReportSource;
import dev.refundfence.refund.RefundState;
import dev.refundfence.sql.DuplicateKeyException;
import java.time.Instant;
import java.util.Collection;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Record;
import org.jooq.SelectWhereStep;
import org.jooq.Table;
import org.jooq.exception.DataAccessException;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/**
 * A payment, locked for one transaction. Every transaction that can move or stop money takes this lock first, and decides from the
 * payment's <em>books</em>: its refunds and its outflows (all money that has left it). Before the commit, {@link #flush} stores the
 * resulting balance and <em>cases</em> (questions for operators). Not thread-safe.
 *
 * <p>A payment is <em>plain</em> if only the caller's own refunds have taken money from it, each as it was sent, and it has no case.
 *
 * <p>A transaction waits only for its first lock, so two transactions cannot deadlock. For example, a webhook moves a refund from one
 * payment to another, and the second payment is busy. The transaction then starts again, and locks both in the order of their ids.
 */
public final class LockedPayment {

    // The errors of FOR UPDATE NOWAIT on a locked row: 3572 in MySQL, and a lock-wait timeout in MariaDB.
    private static final Set<Integer> LOCK_BUSY_ERRORS = Set.of(3572, Transactions.LOCK_WAIT_TIMEOUT);

    public final DSLContext sql;

    /** The payment's row. Changes to it are written before the commit. */
    final PaymentsRecord row;

    /** The database's time just before the lock was taken. */
    public final Instant lockedAt;

    private final StoredPayment asLocked;
    private final Set<PaymentChange> changes = EnumSet.noneOf(PaymentChange.class);
    private boolean needsRecount;

    private LockedPayment(DSLContext sql, PaymentsRecord row, Instant lockedAt) {
        this.sql = sql;
        this.row = row;
        this.lockedAt = lockedAt;
        this.asLocked = StoredPayment.of(row);
    }

    private static final class TransactionLocks {
        final Map<Payment.ProviderRef, LockedPayment> held = new HashMap<>();
        boolean isFirstLock = true;

        static TransactionLocks of(DSLContext sql) {
            return (TransactionLocks) sql.data().computeIfAbsent(TransactionLocks.class, key -> new TransactionLocks());
        }
    }

    /** Call it before taking a row lock. Returns true for the transaction's first lock, which is the only one that it may wait for. */
    public static boolean noteLockAndMayWait(DSLContext sql) {
        TransactionLocks locks = TransactionLocks.of(sql);
        boolean isFirstLock = locks.isFirstLock;
        locks.isFirstLock = false;
        return isFirstLock;
    }

    /** Locks the payment; null if this caller has no such payment. */
    public static @Nullable LockedPayment lock(DSLContext sql, String caller, String paymentId) {
        for (LockedPayment held : TransactionLocks.of(sql).held.values()) {
            if (held.row.getCaller().equals(caller) && held.row.getPaymentId().equals(paymentId)) {
                return held;
            }
        }
        Supplier<List<Payment.ProviderRef>> lockOnRestart =
                () -> Stream.ofNullable(PaymentTables.find(sql, caller, paymentId))
                        .map(PaymentTables::providerRef)
                        .toList();
        List<LockedPayment> found = lock(sql, PAYMENTS, PaymentTables.isPayment(caller, paymentId), lockOnRestart);
        return found.isEmpty() ? null : found.getFirst();
    }

    public static LockedPayment lockExisting(DSLContext sql, String caller, String paymentId) {
        return Objects.requireNonNull(lock(sql, caller, paymentId), "payments are never deleted");
    }

    /** Locks the payment with this id at the provider; null if it is not registered. */
    public static @Nullable LockedPayment lock(DSLContext sql, Payment.ProviderRef at) {
        List<LockedPayment> found = lock(sql, at.provider(), at.account(), List.of(at.providerPaymentId()));
        return found.isEmpty() ? null : found.getFirst();
    }

    /** Locks those of an account's payments that are registered. An uncommitted registration counts as a lock held by others. */
    public static List<LockedPayment> lock(
            DSLContext sql, String provider, String account, Collection<String> providerPaymentIds) {
        Map<Payment.ProviderRef, LockedPayment> held = TransactionLocks.of(sql).held;
        List<Payment.ProviderRef> named = providerPaymentIds.stream()
                .distinct()
                .sorted()
                .map(id -> new Payment.ProviderRef(provider, account, id))
                .toList();
        List<Payment.ProviderRef> missing =
                named.stream().filter(at -> !held.containsKey(at)).toList();
        if (!missing.isEmpty()) {
            Condition which = DSL.and(
                    PAYMENTS.PROVIDER.eq(provider),
                    PAYMENTS.PROVIDER_ACCOUNT.eq(account),
                    PAYMENTS.PROVIDER_PAYMENT_ID.in(missing.stream()
                            .map(Payment.ProviderRef::providerPaymentId)
                            .toList()));
            lock(sql, PAYMENTS.forceIndex("uk_payments_one_owner"), which, () -> missing);
        }
        return named.stream().filter(held::containsKey).map(held::get).toList();
    }

    private static List<LockedPayment> lock(
            DSLContext sql, Table<?> from, Condition which, Supplier<List<Payment.ProviderRef>> lockOnRestart) {
        boolean mayWait = noteLockAndMayWait(sql);
        try {
            var lock = selectWithTime(sql, from).where(which).forUpdate();
            return (mayWait ? lock : lock.noWait()).fetch(row -> hold(sql, row));
        } catch (DataAccessException e) {
            if (mayWait || !LOCK_BUSY_ERRORS.contains(Transactions.errorCode(e))) {
                throw e;
            }
            // All payments of one transaction belong to the same provider account.
            List<Payment.ProviderRef> all = Stream.concat(
                            lockOnRestart.get().stream(), TransactionLocks.of(sql).held.keySet().stream())
                    .toList();
            List<String> ids =
                    all.stream().map(Payment.ProviderRef::providerPaymentId).toList();
            throw new Transactions.RestartTransactionException(
                    again -> lock(
                            again, all.getFirst().provider(), all.getFirst().account(), ids),
                    e);
        }
    }

    private static SelectWhereStep<Record> selectWithTime(DSLContext sql, Table<?> payments) {
        return sql.select(PAYMENTS.fields()).select(DatabaseClock.NOW).from(payments);
    }

    /** The transaction's one object for a row that it has locked. */
    private static LockedPayment hold(DSLContext sql, Record selected) {
        PaymentsRecord row = selected.into(PAYMENTS);
        Instant now = selected.get(DatabaseClock.NOW);
        return TransactionLocks.of(sql).held.computeIfAbsent(PaymentTables.providerRef(row), at -> {
            var payment = new LockedPayment(sql, row, now);
            Transactions.beforeCommit(sql, payment::beforeCommit);
            return payment;
        });
    }

    /**
     * Stores a new payment, and applies what the provider reported about it before its registration, such as refunds and disputes. Throws
     * {@link DuplicateKeyException} if the caller's id or the provider's id of the payment is registered already.
     */
    public static StoredPayment insert(DSLContext sql, Payment payment, FileClaims claims) {
        noteLockAndMayWait(sql);
        PaymentsRecord row = PaymentTables.newRow(payment);
        row.setIdFromFile(claims.id());
        row.setAmountFromFile(claims.amount());
        sql.insertInto(PAYMENTS)
                .set(row)
                .set(PAYMENTS.CREATED_AT, DatabaseClock.NOW)
                .execute();
        return applyEarlierReports(sql, payment.providerRef())
                ? lockExisting(sql, row.getCaller(), row.getPaymentId()).snapshot()
                : StoredPayment.of(row);
    }

    /** Applies what was reported about this provider id before it was registered. Returns whether there was anything. */
    private static boolean applyEarlierReports(DSLContext sql, Payment.ProviderRef at) {
        boolean any = Outflows.attachEarlierOutflows(sql, at);
        any |= PaymentReads.applyRequestFromBeforeRegistration(sql, at);
        any |= Disputes.applyEarlierReports(sql, at);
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
     * Replaces the registration. If the provider's id changes, the payment loses the outflows and disputes of the old id, and gets those of
     * the new id. The failed outflows of its own sends stay, so that a late report about one still finds its refund. Throws
     * {@link DuplicateKeyException} if the new id is registered already.
     */
    public void replaceRegistration(Payment payment) {
        boolean moves = !payment.providerRef().equals(providerRef());
        if (moves) {
            PaymentBooks books = allBooks();
            for (Outflow reported : books.outflows()) {
                if (books.isOfSentRefund(reported)) {
                    continue;
                }
                LockedOutflow outflow = LockedOutflow.lock(sql, reported.id());
                outflow.detachFromPayment(row.getProviderPaymentId());
                outflow.save();
            }
            row.setDisputeOpen(false);
            row.setProviderLimitMinor(null);

            TransactionLocks.of(sql).held.remove(providerRef());
            TransactionLocks.of(sql).held.put(payment.providerRef(), this);
        }
        if (moves || !Objects.equals(payment.seller(), row.getSeller())) {
            row.setIdCorrectedAt(DatabaseClock.read(sql));
            // We may be fetching the old payment from the provider right now. That answer must not allow a send.
            PaymentReads.invalidateRunningReads(this);
        }
        copyRegistrationToRow(row, payment);
        note(PaymentChange.REGISTRATION);
        markForRecount();
        flush();
        if (moves) {
            applyEarlierReports(sql, payment.providerRef());
        }
    }

    /**
     * Registers the payment for another caller, under the same id, with its outflows and disputes. This row stays behind as
     * {@linkplain Payment#isMovedAway moved away}. None of its refunds may be open or have been sent, and the other caller must have no
     * payment of this id, unless that is moved away too.
     */
    public void moveTo(Caller caller, long resolutionId) {
        Payment was = PaymentTables.toPayment(row);
        Payment moved = new Payment(caller, was.paymentId(), was.providerRef(), was.captured(), was.seller());
        PaymentsRecord before = row();

        row.setReadDueAt(null);
        row.setMarkedDisputed(false);
        replaceRegistration(was.asMovedAwayBy(resolutionId));

        LockedPayment leftEarlier = lock(sql, caller.value(), was.paymentId());
        if (leftEarlier == null) {
            insert(sql, moved, new FileClaims(before.getIdFromFile(), before.getAmountFromFile()));
        } else {
            leftEarlier.replaceRegistration(moved);
        }
        LockedPayment target = lockExisting(sql, caller.value(), was.paymentId());

        target.setMarkedDisputed(before.getMarkedDisputed());
        // A read that began before the move finds the new row by the provider's id, and must not count as current.
        target.row.setReadVersion(Math.max(before.getReadVersion(), target.row.getReadVersion()) + 1);
        if (before.getReadDueAt() != null) {
            PaymentReads.scheduleInBackground(target);
        }
    }

    /** A copy of the row, with this transaction's changes so far. Changing the copy changes nothing, and later changes do not show in it. */
    public PaymentsRecord row() {
        PaymentsRecord copy = row.into(PAYMENTS);
        copy.detach();
        return copy;
    }

    /** Null unless the payment has got the caller's own id after it was stored under another. */
    public @Nullable String secondId() {
        return row.getSecondId();
    }

    /**
     * Gives the payment a second id. If another payment of the caller has that id, this returns false or throws
     * {@link DuplicateKeyException}, and the transaction must be rolled back.
     */
    public boolean trySetSecondId(String secondId) {
        row.setSecondId(secondId);
        flush();
        // The unique key does not cover the first id of a payment that has two. Checking after the update leaves no
        // race,
        // because the update keeps new payments from taking the id.
        return PaymentTables.find(sql, row.getCaller(), secondId) == null;
    }

    /** The caller has registered the payment itself, so a later registration is no correction. */
    public void clearFileClaims() {
        if (row.getIdFromFile() || row.getAmountFromFile()) {
            row.setIdFromFile(false);
            row.setAmountFromFile(false);
        }
    }

    /** Sets only the caller's flag. {@link Disputes#setDisputedByCaller} also discards running reads of the payment. */
    public void setMarkedDisputed(boolean disputed) {
        row.setMarkedDisputed(disputed);
    }

    /** Stores the most that the provider refunds of the payment in total, or null for no limit. Ignores another currency. */
    public void setProviderLimit(@Nullable Money limit) {
        Long minor = limit != null && limit.currency().equals(row.getCurrency()) ? Long.valueOf(limit.minor()) : null;
        if (!Objects.equals(minor, row.getProviderLimitMinor())) {
            row.setProviderLimitMinor(minor);
            markForRecount();
        }
    }

    /** The payment and its balance, as this transaction has left them so far. */
    public StoredPayment snapshot() {
        flush();
        return StoredPayment.of(row);
    }

    public Payment.ProviderRef providerRef() {
        return PaymentTables.providerRef(row);
    }

    public Origin origin(ReportSource source, Origin.Grade grade, boolean failureIsFinal) {
        return new Origin(row.getProvider(), row.getProviderAccount(), source, grade, failureIsFinal);
    }

    /** Reads the payment's refunds and outflows. For a {@linkplain PaymentBooks#isPlain plain} payment, most refunds are only given as a sum. */
    public PaymentBooks books() {
        return books(null);
    }

    /** As {@link #books()}, but this refund, unless null, is listed individually. */
    PaymentBooks books(@Nullable Long refundId) {
        return canLoadRefundsAsSum() ? PaymentTables.booksWithMostRefundsAsSum(sql, row, refundId) : allBooks();
    }

    /** As {@link #books(Long)}, for a refund whose stored row is at hand. */
    public PaymentBooks booksAround(PaymentBooks.Refund stored) {
        return canLoadRefundsAsSum() ? PaymentTables.booksWithMostRefundsAsSum(sql, row, stored) : allBooks();
    }

    /** As {@link #books()}, but every refund is listed individually. */
    public PaymentBooks allBooks() {
        return PaymentTables.readBooks(sql, row);
    }

    /** Whether {@link #books()} reads only a few rows, however many refunds the payment has had. */
    public boolean canLoadRefundsAsSum() {
        return row.getPlain() && !needsRecount;
    }

    public void reserve(long amountMinor) {
        row.setReservedMinor(row.getReservedMinor() + amountMinor);
    }

    /**
     * Applies a change of one refund or of its outflows to the balance. Call it just before the changed row is written, because the books
     * are read as they were.
     */
    public void applyRefundChange(Supplier<PaymentBooks> booksAfterChange) {
        PaymentBooks after = canLoadRefundsAsSum() ? booksAfterChange.get() : null;
        if (after != null && after.isPlain()) {

            PaymentTables.setBalance(row, after);
        } else {
            markForRecount();
        }
    }

    /** Makes {@link #flush} recompute the balance and cases from all rows. For changes that {@link #applyRefundChange} cannot apply. */
    public void markForRecount() {
        needsRecount = true;
    }

    /** Writes the balance and the cases. It runs before every commit; call it earlier only to read them in the same transaction. */
    public void flush() {
        if (needsRecount) {
            PaymentBooks all = books();
            Cases.replaceStoredCases(sql, row, all.cases());
            long takenBefore = takenMinor();
            PaymentTables.setBalance(row, all);
            if (takenMinor() < takenBefore) {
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
            sql.update(PAYMENTS)
                    .set(row)
                    .where(PaymentTables.isPayment(row.getCaller(), row.getPaymentId()))
                    .execute();
            row.touched(false);
        }
    }

    private long takenMinor() {
        return row.getReservedMinor() + row.getRefundedMinor() + row.getExternalMinor();
    }

    /**
     * Money that has come back no longer counts as seen. For example, a desk refund has seen the shop's 30.00, which are then cancelled. A
     * later dashboard refund of 30.00 must not take their place. A refund that was paid another way keeps its amount for {@code CaseRules}.
     * This needs no fence: it moves no refund, and the gate reads the amount under the same lock.
     */
    private void lowerSeenAmounts(PaymentBooks books) {
        for (PaymentBooks.Refund refund : books.refunds()) {
            if (refund.seenMinor() > 0 && refund.state() != RefundState.PAID_ANOTHER_WAY) {
                long externalMinor = books.duplicateRule().externalTo(refund).minor();
                sql.update(REFUND_JOBS)
                        .set(REFUND_JOBS.SEEN_MINOR, externalMinor)
                        .where(REFUND_JOBS.ID.eq(refund.id()), REFUND_JOBS.SEEN_MINOR.gt(externalMinor))
                        .execute();
            }
        }
    }

    /** Has the payment's waiting refunds decided again before the commit. A recount and a change of "disputed" do that unasked. */
    public void note(PaymentChange change) {
        changes.add(change);
    }

    /** The provider has said that the customer's money has arrived, or will not. */
    public void noteCaptureChanged() {
        // A worker that is reading the payment now is not woken, so it must read again.
        PaymentReads.invalidateRunningReads(this);
        note(PaymentChange.CAPTURE);
    }

    private void beforeCommit() {
        flush();
        if (Disputes.isDisputed(row) != asLocked.disputed()) {
            note(PaymentChange.DISPUTED);
        }
        // Every open refund reserves its amount.
        if (!changes.isEmpty() && row.getReservedMinor() > 0) {
            WakeUps.paymentChanged(this, Set.copyOf(changes));
        }
    }
}

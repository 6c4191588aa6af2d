package dev.refundfence.engine.books;

import static dev.refundfence.engine.schema.Tables.PAYMENTS;

import dev.refundfence.core.Money;
import dev.refundfence.engine.books.Payments.StoredPayment;
import dev.refundfence.engine.books.rules.CompleteBooks;
import dev.refundfence.engine.books.rules.PaymentBooks;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.schema.tables.records.PaymentsRecord;
import dev.refundfence.engine.types.ReportSource;
import dev.refundfence.refund.RefundState;
import dev.refundfence.sql.DuplicateKeyException;
import java.time.Instant;
import java.util.EnumSet;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A payment that is locked for one transaction. Every transaction that can move or stop money takes this lock first, and then decides from
 * the payment's refunds and outflows ({@link PaymentBooks}). Before the commit, {@link #recount} stores the resulting balance and cases.
 * Not thread-safe.
 *
 * <p>{@link PaymentLocks} takes the lock.
 */
public final class LockedPayment implements Tx.PaymentLock {

    public final Tx tx;

    /** The payment's row. Changes to it are written before the commit. */
    final PaymentsRecord row;

    /** The database's time just before the lock was taken. */
    public final Instant lockedAt;

    private final StoredPayment asLocked;
    private final Set<PaymentChange> changes = EnumSet.noneOf(PaymentChange.class);
    private boolean needsRecount;

    LockedPayment(Tx tx, PaymentsRecord row, Instant lockedAt) {
        this.tx = tx;
        this.row = row;
        this.lockedAt = lockedAt;
        this.asLocked = StoredPayment.of(row);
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
     * Loads the payment's refunds and outflows. If {@linkplain PaymentBooks#canSumRefunds that is safe}, most of
     * them are loaded only as a sum.
     */
    public PaymentBooks books() {
        return books(null);
    }

    /** Like {@link #books()}, but always loads the refund with this ID individually. The ID may be null. */
    PaymentBooks books(@Nullable Long refundId) {
        return canLoadRefundsAsSum() ? BooksReader.booksWithMostRefundsAsSum(tx, row, refundId) : allBooks();
    }

    /** Like {@link #books(Long)}, for a refund whose row is already loaded. */
    public PaymentBooks booksAround(PaymentBooks.Refund stored) {
        return canLoadRefundsAsSum() ? BooksReader.booksWithMostRefundsAsSum(tx, row, stored) : allBooks();
    }

    /** Like {@link #books()}, but loads every refund individually. */
    public CompleteBooks allBooks() {
        return BooksReader.readBooks(tx, row);
    }

    /** Whether {@link #books()} reads only a few rows, however many refunds the payment has had. */
    public boolean canLoadRefundsAsSum() {
        return row.getCanSumRefunds() && !needsRecount;
    }

    /** See {@link PaymentBooks#hasOnlyOrdinaryRefunds}. False while this transaction's changes await a recount. */
    public boolean hasOnlyOrdinaryRefunds() {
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
        if (after != null && after.canSumRefunds()) {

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

package dev.refundfence.ledger.book;

import dev.refundfence.ledger.book.LedgerTransactions.Busy;
import dev.refundfence.ledger.book.RefundChange.Transition;
import dev.refundfence.ledger.book.Rejection.Reason;
import dev.refundfence.sql.CommitUnknownException;
import dev.refundfence.sql.DuplicateKeyException;
import dev.refundfence.sql.TransactionResult;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Records debits, refunds and settlements ("entries") and updates the wallets' balances. Each idempotency key is executed once; a repeated
 * request gets the stored result. Safe for many threads and processes on one database. See {@code docs/reference/ledger.md}.
 */
public final class Bookkeeper {

    /**
     * How often a request is tried after a duplicate key error on another entry. A refund that finds no debit inserts a cancelled entry
     * under the debit's key. If the debit arrives just before that, the insert fails, and the next try finds the debit.
     */
    private static final int MAX_BOOKING_TRIES = 3;

    private final LedgerTransactions transactions;

    public Bookkeeper(LedgerTransactions transactions) {
        this.transactions = transactions;
    }

    /** Like {@link #bookOnce(EntryRequest, RefundTiming)}, but a refund is never left pending. */
    public BookingResult bookOnce(EntryRequest request) {
        return bookOnce(request, RefundTiming.AT_ONCE);
    }

    /**
     * Executes and stores the request, or returns the stored result if its idempotency key was used before.
     *
     * @param timing whether a refund moves its money now or is left pending; ignored if the key was used before
     * @throws Busy if rows stayed locked too long; nothing was stored
     * @throws CommitUnknownException if the COMMIT was not acknowledged; repeat the request to learn what happened
     */
    public BookingResult bookOnce(EntryRequest request, RefundTiming timing) {
        Optional<Rejection> invalid = Rules.validate(request);
        if (invalid.isPresent()) {
            // An invalid request is never stored, so an entry under its key must come from a different request. That
            // conflict is reported in preference to the validation error.
            return find(request.key()).isPresent() ? keyConflict(request) : new BookingResult.Rejected(invalid.get());
        }
        for (int tries = 1; ; tries++) {
            try {
                return transactions.run(sql -> {
                    BookingResult booked = Posting.post(sql, request, timing);
                    return new TransactionResult<>(booked, booked instanceof BookingResult.Stored);
                });
            } catch (DuplicateKeyException duplicate) {
                Optional<BookingResult> repeatResult = replayOrConflict(request);
                if (repeatResult.isPresent()) {
                    return repeatResult.get();
                }
                // The duplicate key was the debit's: this refund found no debit and tried to store it as cancelled, but
                // the debit arrived first. Try the refund again.
                if (tries == MAX_BOOKING_TRIES) {
                    throw duplicate;
                }
            }
        }
    }

    /**
     * Makes a pending refund succeed or fail. If the refund is no longer pending, changes nothing and returns its current state.
     *
     * @throws Busy if rows stayed locked too long; nothing was changed
     * @throws CommitUnknownException if the COMMIT was not acknowledged; look the refund up to learn what happened
     */
    public ChangeResult finishPendingRefund(EntryKey refund, PendingOutcome outcome) {
        return applyTransition(refund, outcome == PendingOutcome.OK ? Transition.SUCCEED : Transition.FAIL);
    }

    /**
     * Takes the money of a successful refund out of the wallet again, as when a bank cannot deliver it. The debit can then be refunded
     * again. Changes nothing if the balance is too low.
     *
     * @throws Busy as {@link #finishPendingRefund}
     * @throws CommitUnknownException as {@link #finishPendingRefund}
     */
    public ChangeResult returnRefund(EntryKey refund) {
        return applyTransition(refund, Transition.RETURN);
    }

    private ChangeResult applyTransition(EntryKey refund, Transition transition) {
        return transactions.run(sql -> {
            ChangeResult changed = new RefundChange(sql, transition).apply(refund);
            return new TransactionResult<>(changed, changed instanceof ChangeResult.Applied);
        });
    }

    /** The entry's stored result, with a debit's current refunded amount; empty if this caller has no such entry. */
    public Optional<EntryResult> find(EntryKey key) {
        return findEntry(key).map(StoredEntry::currentResult);
    }

    /**
     * A page of a debit's refunds, including rejected and failed ones, ordered by key. Empty if this caller has no such debit.
     *
     * @param afterTxId the last key of the previous page; null for the first page
     * @param limit the most entries to return, at least 1
     */
    public Optional<List<EntryResult>> refundsOf(EntryKey debit, @Nullable String afterTxId, int limit) {
        return transactions.read(sql -> {
            EntryRows entries = new EntryRows(sql);
            return entries.find(debit)
                    .filter(entry -> entry.op() == Op.DEBIT)
                    .map(entry -> entries.refundsOf(debit, afterTxId, limit).stream()
                            .map(StoredEntry::currentResult)
                            .toList());
        });
    }

    private Optional<BookingResult> replayOrConflict(EntryRequest request) {
        return findEntry(request.key())
                .map(entry -> entry.isRepeatedBy(request)
                        ? new BookingResult.Stored(entry.replayedResult())
                        : keyConflict(request));
    }

    private Optional<StoredEntry> findEntry(EntryKey key) {
        return transactions.read(sql -> new EntryRows(sql).find(key));
    }

    private static BookingResult keyConflict(EntryRequest request) {
        return new BookingResult.Rejected(new Rejection(
                Reason.IDEMPOTENCY_KEY_CONFLICT,
                "Idempotency-Key " + request.key().txId()
                        + " was already used with a different operation, account, amount, currency or ref_tx;"
                        + " use a new key for a new transaction, or retry the original request unchanged"));
    }

    public sealed interface BookingResult {

        /** The entry is stored, by this request or an earlier one with the same key. It may have moved no money, as with too few funds. */
        record Stored(EntryResult answer) implements BookingResult {}

        /** Timed out waiting for a concurrent request with the same key to finish. This request changed nothing. */
        record InProgress() implements BookingResult {}

        /** The request is invalid, or its key was used for a different request; nothing was booked or stored. */
        record Rejected(Rejection rejection) implements BookingResult {}
    }

    /** The result of completing or failing a pending refund, or of returning a paid refund. */
    public sealed interface ChangeResult {

        record Applied(EntryResult answer) implements ChangeResult {}

        /** Nothing changed; {@code answer} is the refund's current state. */
        record NotApplied(EntryResult answer, NotAppliedReason why) implements ChangeResult {}

        /** This caller has no refund under this key. */
        record NoSuchRefund() implements ChangeResult {}

        enum NotAppliedReason {
            /** The refund is not PENDING (needed to make it succeed or fail) or not OK (needed to take it back). */
            WRONG_STATUS,
            /** The refund arrived before its debit, so it only cancelled that debit and paid nothing that could be taken back. */
            NOTHING_WAS_PAID,
            /** The balance would become negative. */
            BALANCE_TOO_LOW
        }
    }

    public enum PendingOutcome {
        /** The refund succeeds: its amount is credited to the wallet. */
        OK,
        /** No money moves, and the amount reserved on the debit is released. */
        FAILED
    }
}

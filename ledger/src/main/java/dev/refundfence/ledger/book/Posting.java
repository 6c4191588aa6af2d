package dev.refundfence.ledger.book;

import dev.refundfence.ledger.book.Bookkeeper.BookingResult;
import dev.refundfence.ledger.book.EntryRequest.Movement;
import dev.refundfence.ledger.book.Rejection.Reason;
import dev.refundfence.ledger.book.StateTable.Cause;
import java.util.Optional;
import org.jooq.DSLContext;

/**
 * Executes one debit, refund or settlement inside one transaction, and stores it as a row (its entry). To avoid deadlocks, rows are always
 * locked in this order: the request's own entry, the debit, the wallet. After a {@link BookingResult.Rejected} the entry is still inserted,
 * so the transaction must be rolled back.
 */
final class Posting {

    private final EntryRows entries;
    private final WalletRows wallets;
    private final EntryRequest request;
    private final Movement movement;

    private Posting(DSLContext sql, EntryRequest request, Movement movement) {
        this.entries = new EntryRows(sql);
        this.wallets = new WalletRows(sql);
        this.request = request;
        this.movement = movement;
    }

    /** Executes the request after inserting its entry, which keeps other requests with the same idempotency key from executing. */
    static BookingResult post(DSLContext sql, EntryRequest request, RefundTiming timing) {
        if (!new EntryRows(sql).tryInsert(request)) {
            return new BookingResult.InProgress();
        }
        return switch (request) {
            case EntryRequest.Debit debit -> new Posting(sql, debit, debit.movement()).postDebit();
            case EntryRequest.Refund refund ->
                new Posting(sql, refund, refund.movement())
                        .postRefund(refund.key().withTxId(refund.refTx()), timing);
            case EntryRequest.Settlement settlement -> postSettlement(sql, settlement);
        };
    }

    private BookingResult postDebit() {
        Optional<Wallet> wallet = lockWallet();
        Optional<Rejection> rejection = rejectUnlessMatchingWallet(wallet);
        if (rejection.isPresent()) {
            return new BookingResult.Rejected(rejection.get());
        }
        long balance = wallet.orElseThrow().balanceMinor();
        Status status = Rules.debitStatus(balance, movement.amountMinor());
        return moveMoneyAndStoreResult(status, balance, status == Status.OK ? -movement.amountMinor() : 0);
    }

    private BookingResult postRefund(EntryKey debitKey, RefundTiming timing) {
        return entries.exists(debitKey) ? refundExistingDebit(debitKey, timing) : cancelMissingDebit(debitKey);
    }

    private BookingResult refundExistingDebit(EntryKey debitKey, RefundTiming timing) {
        StoredEntry debit = entries.lock(debitKey);
        Optional<Rejection> rejection = Rules.rejectUnlessMatchingDebit(debit, movement);
        if (rejection.isPresent()) {
            return new BookingResult.Rejected(rejection.get());
        }
        // The wallet needs no check: it existed with this currency when the debit was stored, and wallets are never
        // deleted.
        long balance = lockWallet().orElseThrow().balanceMinor();
        Status status = Rules.refundStatus(debit, movement.amountMinor());
        if (status != Status.OK) {
            return moveMoneyAndStoreResult(status, balance, 0);
        }
        long amount = movement.amountMinor();
        return switch (timing) {
            case AT_ONCE -> {
                entries.updateTotals(debit, Cause.REFUND, debit.totals().plusRefunded(amount));
                yield moveMoneyAndStoreResult(Status.OK, balance, amount);
            }
            case PENDING -> {
                entries.updateTotals(debit, Cause.REFUND, debit.totals().plusPending(amount));
                yield moveMoneyAndStoreResult(Status.PENDING, balance, 0);
            }
        };
    }

    /**
     * Handles a refund whose debit has not arrived: it inserts a tombstone, a cancelled entry under the debit's key, so that neither the
     * refund nor the late debit moves money. If the debit arrives at the same time, only one insert under its key succeeds. If the debit
     * wins, this transaction fails and is retried.
     */
    private BookingResult cancelMissingDebit(EntryKey debitKey) {
        entries.insertTombstone(debitKey, movement);
        Optional<Wallet> wallet = lockWallet();
        Optional<Rejection> rejection = rejectUnlessMatchingWallet(wallet);
        if (rejection.isPresent()) {
            return new BookingResult.Rejected(rejection.get());
        }
        long balance = wallet.orElseThrow().balanceMinor();
        entries.writeFirstResult(debitKey, Cause.TOMBSTONE, cancelledDebitResult(debitKey, balance));
        return moveMoneyAndStoreResult(Status.OK, balance, 0);
    }

    /** Makes a debit final. The request names only the debit, so the settlement's wallet and amount are copied from that debit. */
    private static BookingResult postSettlement(DSLContext sql, EntryRequest.Settlement request) {
        EntryRows entries = new EntryRows(sql);
        EntryKey debitKey = request.key().withTxId(request.refTx());
        if (!entries.exists(debitKey)) {
            return new BookingResult.Rejected(Rules.rejectUnknownDebit(debitKey));
        }
        StoredEntry debit = entries.lock(debitKey);
        Optional<Rejection> rejection = Rules.rejectUnlessDebit(debit);
        if (rejection.isPresent()) {
            return new BookingResult.Rejected(rejection.get());
        }
        Posting posting = new Posting(sql, request, debit.movement());
        // The wallet is locked although nothing moves, so that the reported balance is the one right after this entry.
        long balance = posting.lockWallet().orElseThrow().balanceMinor();
        Status status = Rules.settlementStatus(debit);
        if (status == Status.OK) {
            entries.updateTotals(debit, Cause.SETTLE, debit.totals().asSettled());
        }
        return posting.moveMoneyAndStoreResult(status, balance, 0);
    }

    private Optional<Wallet> lockWallet() {
        return wallets.lock(request.key().caller(), movement.accountId());
    }

    private Optional<Rejection> rejectUnlessMatchingWallet(Optional<Wallet> wallet) {
        if (wallet.isEmpty()) {
            return Optional.of(new Rejection(
                    Reason.ACCOUNT_UNKNOWN,
                    "account_id " + movement.accountId() + " is not a wallet of this caller; create it first"));
        }
        String currency = wallet.get().currency();
        return currency.equals(movement.currency())
                ? Optional.empty()
                : Optional.of(new Rejection(
                        Reason.CURRENCY_MISMATCH,
                        "account_id " + movement.accountId() + " is in " + currency + "; send that currency"));
    }

    private BookingResult moveMoneyAndStoreResult(Status status, long balance, long balanceChange) {
        if (balanceChange != 0) {
            wallets.addToBalance(request.key().caller(), movement.accountId(), balanceChange);
        }
        EntryResult answer = new EntryResult(
                request.op(),
                status,
                request.key().txId(),
                request.referencedDebit(),
                movement.accountId(),
                movement.amountMinor(),
                movement.currency(),
                balance + balanceChange,
                // refundedMinor: what a refund paid into the wallet; 0 for a debit, whose balanceChange is negative.
                Math.max(balanceChange, 0),
                false);
        entries.writeFirstResult(request.key(), Cause.of(request.op()), answer);
        return new BookingResult.Stored(answer);
    }

    private EntryResult cancelledDebitResult(EntryKey debitKey, long balance) {
        return new EntryResult(
                Op.DEBIT,
                Status.CANCELLED,
                debitKey.txId(),
                null,
                movement.accountId(),
                0,
                movement.currency(),
                balance,
                0,
                false);
    }
}

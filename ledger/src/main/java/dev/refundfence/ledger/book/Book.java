package dev.refundfence.ledger.book;

import dev.refundfence.ledger.book.LedgerTransactions.Busy;
import dev.refundfence.ledger.book.RefundChange.Transition;
import dev.refundfence.ledger.book.Refusal.Reason;
import dev.refundfence.sql.CommitUnknownException;
import dev.refundfence.sql.DuplicateKeyException;
import dev.refundfence.sql.TransactionResult;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The book of entries: books each key once, and says the same again to whoever asks again. Safe for use by many threads
 * and by many processes on one database. The rules are told in {@code docs/ledger.md}.
 */
public final class Book {

    /** A key can be taken between looking and inserting, and entries stay, so the second round always sees it. */
    private static final int ROUNDS = 3;

    private final LedgerTransactions transactions;

    public Book(LedgerTransactions transactions) {
        this.transactions = transactions;
    }

    /** Books the order as {@link #book(Order, Execution)} does, at once. */
    public Booked book(Order order) {
        return book(order, Execution.AT_ONCE);
    }

    /**
     * Books the order, or answers what is stored because its key came before.
     *
     * @param execution when a refund moves its money; of no meaning for a key that came before
     * @throws Busy when others held the rows too long; nothing was booked
     * @throws CommitUnknownException if the COMMIT was not acknowledged; send the same order again to learn what happened
     */
    public Booked book(Order order, Execution execution) {
        Optional<Refusal> wrong = Rules.wrongInItself(order);
        if (wrong.isPresent()) {
            // Such an order was never booked, so a key that stands was used for something else; that is said first.
            return find(order.key()).isPresent() ? keyConflict(order) : new Booked.Refused(wrong.get());
        }
        for (int round = 1; ; round++) {
            try {
                return transactions.run(sql -> {
                    Booked booked = Posting.post(sql, order, execution);
                    return new TransactionResult<>(booked, booked instanceof Booked.Answered);
                });
            } catch (DuplicateKeyException duplicate) {
                Optional<Booked> earlier = earlier(order);
                if (earlier.isPresent()) {
                    return earlier.get();
                }
                // It was not this order's own key: a debit came just before this refund put its tombstone there.
                if (round == ROUNDS) {
                    throw duplicate;
                }
            }
        }
    }

    /**
     * Ends a pending refund. Asked twice, the second call changes nothing and is told how the refund stands.
     *
     * @throws Busy when others held the rows too long; nothing was changed
     * @throws CommitUnknownException if the COMMIT was not acknowledged; look the refund up to learn what happened
     */
    public Changed finish(EntryKey refund, Ending ending) {
        return change(refund, ending.turn());
    }

    /**
     * Takes the money of a booked refund out of its wallet again, as a bank does that cannot deliver it; the debit may be
     * refunded anew. Not made if the wallet holds less, for no balance goes below zero.
     *
     * @throws Busy as {@link #finish}
     * @throws CommitUnknownException as {@link #finish}
     */
    public Changed returnRefund(EntryKey refund) {
        return change(refund, Transition.BOUNCED);
    }

    private Changed change(EntryKey refund, Transition turn) {
        return transactions.run(sql -> {
            Changed changed = new RefundChange(sql, turn).apply(refund);
            return new TransactionResult<>(changed, changed instanceof Changed.Made);
        });
    }

    /** The entry as it was answered, with what was refunded of a debit since; empty if this scope has none. */
    public Optional<Answer> find(EntryKey key) {
        return stored(key).map(StoredEntry::lookUp);
    }

    /**
     * All refunds that name a debit, refused ones included, in the order of their keys.
     *
     * @param afterTxId the last key of the page before; null for the first page
     * @param limit the most entries to return, at least 1
     * @return empty if this scope has no such debit
     */
    public Optional<List<Answer>> refundsOf(EntryKey debit, @Nullable String afterTxId, int limit) {
        return transactions.read(sql -> {
            Entries entries = new Entries(sql);
            return entries.find(debit)
                    .filter(entry -> entry.op() == Op.DEBIT)
                    .map(entry -> entries.refundsOf(debit, afterTxId, limit).stream()
                            .map(StoredEntry::lookUp)
                            .toList());
        });
    }

    private Optional<Booked> earlier(Order order) {
        return stored(order.key())
                .map(entry -> entry.answers(order) ? new Booked.Answered(entry.replay()) : keyConflict(order));
    }

    private Optional<StoredEntry> stored(EntryKey key) {
        return transactions.read(sql -> new Entries(sql).find(key));
    }

    private static Booked keyConflict(Order order) {
        return new Booked.Refused(new Refusal(
                Reason.IDEMPOTENCY_KEY_CONFLICT,
                "Idempotency-Key " + order.key().txId()
                        + " was used for another operation, account, amount, currency or ref_tx; use a new key for a new"
                        + " movement, or repeat the first request unchanged"));
    }

    /** What became of an order. */
    public sealed interface Booked {

        /** The entry stands, by this request or by an earlier one with the same key; a refusal of the business stands too. */
        record Answered(Answer answer) implements Booked {}

        /** Another request with this key is being executed, for longer than a lock is waited for. Nothing came of this one. */
        record InProgress() implements Booked {}

        /** Wrong in itself: nothing was booked and nothing is stored. */
        record Refused(Refusal refusal) implements Booked {}
    }

    /** What became of a change to a refund that stands. */
    public sealed interface Changed {

        /** It was made by this call. */
        record Made(Answer answer) implements Changed {}

        /** Nothing changed; the refund stands as {@code answer} says. */
        record NotMade(Answer answer, Why why) implements Changed {}

        /** This scope has no refund under this key. */
        record NoSuchRefund() implements Changed {}

        /** Why a change was not made. */
        enum Why {
            /** Its status is another one: it was changed before, or was never so far. */
            STATUS,
            /** The refund cancelled its debit and moved nothing, so that nothing can come back. */
            NOTHING_MOVED,
            /** The money is not in the wallet any more, and no balance goes below zero. */
            WALLET_HOLDS_LESS
        }
    }

    /** How a pending refund ends. */
    public enum Ending {
        /** The money moves now. */
        OK(Transition.CARRIED_OUT),
        /** Nothing moves, and the room on the debit is free again. */
        FAILED(Transition.GIVEN_UP);

        private final Transition turn;

        Ending(Transition turn) {
            this.turn = turn;
        }

        Transition turn() {
            return turn;
        }
    }
}

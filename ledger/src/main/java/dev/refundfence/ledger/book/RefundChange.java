package dev.refundfence.ledger.book;

import dev.refundfence.ledger.book.Book.Changed;
import dev.refundfence.ledger.book.Book.Changed.Why;
import dev.refundfence.ledger.book.StateTable.Cause;
import dev.refundfence.ledger.book.StoredEntry.Totals;
import java.util.Optional;
import org.jooq.DSLContext;

/**
 * A turn of a refund that was answered, inside one transaction. Locks as for every order: own entry, debit, wallet. The lock
 * on the refund's own row lets one of two turns in; the other one finds the status changed.
 */
final class RefundChange {

    private final Entries entries;
    private final Balances balances;
    private final Transition turn;

    RefundChange(DSLContext sql, Transition turn) {
        this.entries = new Entries(sql);
        this.balances = new Balances(sql);
        this.turn = turn;
    }

    Changed apply(EntryKey key) {
        Optional<StoredEntry> refund = entries.lockIfThere(key).filter(entry -> entry.op() == Op.REFUND);
        return refund.isPresent() ? change(refund.get()) : new Changed.NoSuchRefund();
    }

    private Changed change(StoredEntry refund) {
        StoredEntry debit = entries.lock(refund.debitKey());
        long balance = balances.lock(refund.key().scope(), refund.movement().accountId())
                .orElseThrow()
                .balanceMinor();
        Optional<Why> not = Rules.standsInTheWay(turn, refund, balance);
        return not.isPresent()
                ? new Changed.NotMade(refund.lookUp(), not.get())
                : new Changed.Made(write(refund, debit, balance));
    }

    private Answer write(StoredEntry refund, StoredEntry debit, long balance) {
        long amount = refund.movement().amountMinor();
        long moved = turn.moves(amount);
        entries.restate(debit, turn.cause(), turn.turn(debit.standing(), amount));
        if (moved != 0) {
            balances.add(refund.key().scope(), refund.movement().accountId(), moved);
        }
        // Money that left the wallet again is no longer refunded.
        Answer answer = refund.replay().changed(turn.to(), balance + moved, Math.max(moved, 0));
        entries.change(refund, turn.cause(), answer);
        return answer;
    }

    /** What can happen to a refund after it was answered. */
    enum Transition {
        /** A pending refund moves its money. */
        CARRIED_OUT(Status.PENDING, Cause.FINISH_OK, Status.OK),
        /** A pending refund ends without moving anything. */
        GIVEN_UP(Status.PENDING, Cause.FINISH_FAILED, Status.FAILED),
        /** The wallet gives the money of a refund back. */
        BOUNCED(Status.OK, Cause.BOUNCE, Status.RETURNED);

        private final Status from;
        private final Cause cause;
        private final Status to;

        Transition(Status from, Cause cause, Status to) {
            this.from = from;
            this.cause = cause;
            this.to = to;
        }

        Status from() {
            return from;
        }

        Cause cause() {
            return cause;
        }

        Status to() {
            return to;
        }

        /** What it adds to the wallet, of a refund of this amount. */
        long moves(long amountMinor) {
            return switch (this) {
                case CARRIED_OUT -> amountMinor;
                case GIVEN_UP -> 0;
                case BOUNCED -> -amountMinor;
            };
        }

        /** How the debit stands afterwards. */
        Totals turn(Totals debit, long amountMinor) {
            return switch (this) {
                case CARRIED_OUT -> debit.reserved(-amountMinor).refunded(amountMinor);
                case GIVEN_UP -> debit.reserved(-amountMinor);
                case BOUNCED -> debit.refunded(-amountMinor);
            };
        }
    }
}

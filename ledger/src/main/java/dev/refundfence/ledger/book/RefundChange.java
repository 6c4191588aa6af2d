package dev.refundfence.ledger.book;

import dev.refundfence.ledger.book.Book.ChangeResult;
import dev.refundfence.ledger.book.Book.ChangeResult.NotAppliedReason;
import dev.refundfence.ledger.book.StateTable.Cause;
import dev.refundfence.ledger.book.StoredEntry.Totals;
import java.util.Optional;
import org.jooq.DSLContext;

/**
 * Finishes or returns an existing refund inside one transaction. The lock order is that of {@link Posting}. Of two concurrent changes,
 * the lock on the refund admits one; the other then sees the new status.
 */
final class RefundChange {

    private final EntryRows entries;
    private final WalletRows wallets;
    private final Transition transition;

    RefundChange(DSLContext sql, Transition transition) {
        this.entries = new EntryRows(sql);
        this.wallets = new WalletRows(sql);
        this.transition = transition;
    }

    ChangeResult apply(EntryKey key) {
        Optional<StoredEntry> refund = entries.lockIfExists(key).filter(entry -> entry.op() == Op.REFUND);
        return refund.isPresent() ? change(refund.get()) : new ChangeResult.NoSuchRefund();
    }

    private ChangeResult change(StoredEntry refund) {
        StoredEntry debit = entries.lock(refund.debitKey());
        long balance = wallets.lock(refund.key().caller(), refund.movement().accountId())
                .orElseThrow()
                .balanceMinor();
        Optional<NotAppliedReason> obstacle = Rules.obstacle(transition, refund, balance);
        return obstacle.isPresent()
                ? new ChangeResult.NotApplied(refund.currentResult(), obstacle.get())
                : new ChangeResult.Applied(write(refund, debit, balance));
    }

    private EntryResult write(StoredEntry refund, StoredEntry debit, long balance) {
        long amount = refund.movement().amountMinor();
        long moved = transition.balanceChange(amount);
        entries.updateTotals(debit, transition.cause, transition.applyTo(debit.totals(), amount));
        if (moved != 0) {
            wallets.add(refund.key().caller(), refund.movement().accountId(), moved);
        }
        // Money that left the wallet again is no longer refunded.
        EntryResult answer = refund.replay().withStatus(transition.to, balance + moved, Math.max(moved, 0));
        entries.change(refund, transition.cause, answer);
        return answer;
    }

    /** A change to a refund after its first result. */
    enum Transition {
        /** A pending refund moves its money. */
        SUCCEED(Status.PENDING, Cause.FINISH_OK, Status.OK),
        /** A pending refund ends without moving anything. */
        FAIL(Status.PENDING, Cause.FINISH_FAILED, Status.FAILED),
        /** The money of a booked refund leaves the wallet again. */
        RETURN(Status.OK, Cause.RETURN, Status.RETURNED);

        final Status from;
        final Cause cause;
        final Status to;

        Transition(Status from, Cause cause, Status to) {
            this.from = from;
            this.cause = cause;
            this.to = to;
        }

        /** The change to the wallet's balance for a refund of this amount. */
        long balanceChange(long amountMinor) {
            return switch (this) {
                case SUCCEED -> amountMinor;
                case FAIL -> 0;
                case RETURN -> -amountMinor;
            };
        }

        /** The debit's totals after this transition. */
        Totals applyTo(Totals debit, long amountMinor) {
            return switch (this) {
                case SUCCEED -> debit.plusPending(-amountMinor).plusRefunded(amountMinor);
                case FAIL -> debit.plusPending(-amountMinor);
                case RETURN -> debit.plusRefunded(-amountMinor);
            };
        }
    }
}

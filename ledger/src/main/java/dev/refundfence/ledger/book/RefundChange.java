package dev.refundfence.ledger.book;

import dev.refundfence.ledger.book.Bookkeeper.ChangeResult;
import dev.refundfence.ledger.book.Bookkeeper.ChangeResult.NotAppliedReason;
import dev.refundfence.ledger.book.StateTable.Cause;
import dev.refundfence.ledger.book.StoredEntry.Totals;
import java.util.Optional;
import org.jooq.DSLContext;

/**
 * Changes an existing refund inside one transaction: a pending one succeeds or fails, or a paid one is taken back. Rows are locked as in
 * {@link Posting}: refund, debit, wallet. The second of two concurrent changes waits for the refund's lock, then sees the new status.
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
        return refund.isPresent() ? applyIfAllowed(refund.get()) : new ChangeResult.NoSuchRefund();
    }

    private ChangeResult applyIfAllowed(StoredEntry refund) {
        StoredEntry debit = entries.lock(refund.debitKey());
        long balance = wallets.lock(refund.key().caller(), refund.movement().accountId())
                .orElseThrow()
                .balanceMinor();
        Optional<NotAppliedReason> whyNot = Rules.whyNotApplicable(transition, refund, balance);
        return whyNot.isPresent()
                ? new ChangeResult.NotApplied(refund.currentResult(), whyNot.get())
                : new ChangeResult.Applied(moveMoneyAndStoreStatus(refund, debit, balance));
    }

    private EntryResult moveMoneyAndStoreStatus(StoredEntry refund, StoredEntry debit, long balance) {
        long amount = refund.movement().amountMinor();
        long balanceChange = transition.balanceChange(amount);
        entries.updateTotals(debit, transition.cause, transition.applyTo(debit.totals(), amount));
        if (balanceChange != 0) {
            wallets.addToBalance(refund.key().caller(), refund.movement().accountId(), balanceChange);
        }
        // The last argument is the refund's refunded amount: its full amount after SUCCEED, and 0 after FAIL or RETURN.
        EntryResult answer =
                refund.replayedResult().withStatus(transition.to, balance + balanceChange, Math.max(balanceChange, 0));
        entries.updateStatus(refund, transition.cause, answer);
        return answer;
    }

    enum Transition {
        /** A pending refund succeeds: its amount is credited to the wallet. */
        SUCCEED(Status.PENDING, Cause.FINISH_OK, Status.OK),
        /** A pending refund fails: the wallet's balance stays as it is. */
        FAIL(Status.PENDING, Cause.FINISH_FAILED, Status.FAILED),
        /** A successful refund is reversed: its amount is taken out of the wallet again. */
        RETURN(Status.OK, Cause.RETURN, Status.RETURNED);

        final Status from;
        final Cause cause;
        final Status to;

        Transition(Status from, Cause cause, Status to) {
            this.from = from;
            this.cause = cause;
            this.to = to;
        }

        long balanceChange(long amountMinor) {
            return switch (this) {
                case SUCCEED -> amountMinor;
                case FAIL -> 0;
                case RETURN -> -amountMinor;
            };
        }

        /** The refunded and pending amounts of the refund's debit after this transition. */
        Totals applyTo(Totals debit, long amountMinor) {
            return switch (this) {
                case SUCCEED -> debit.plusPending(-amountMinor).plusRefunded(amountMinor);
                case FAIL -> debit.plusPending(-amountMinor);
                case RETURN -> debit.plusRefunded(-amountMinor);
            };
        }
    }
}

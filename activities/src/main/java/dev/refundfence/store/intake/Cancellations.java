package dev.refundfence.store.intake;

import dev.refundfence.core.RefundKey;
import dev.refundfence.refund.CancelAnswer;
import dev.refundfence.refund.CancelAnswer.AlreadyBegun;
import dev.refundfence.refund.CancelAnswer.Cancelled;
import dev.refundfence.refund.CancelAnswer.Closed;
import dev.refundfence.refund.CancelAnswer.InProgress;
import dev.refundfence.refund.CancelAnswer.NotFound;
import dev.refundfence.refund.RefundState;
import dev.refundfence.refund.RefundStatus;
import dev.refundfence.rules.Cause;
import dev.refundfence.sql.CommitUnknownException;
import dev.refundfence.sql.TransactionResult;
import dev.refundfence.store.database.Transactions;
import dev.refundfence.store.job.Claims;
import dev.refundfence.store.job.EvidenceRule;
import dev.refundfence.store.job.LockedRefund;
import dev.refundfence.store.job.LostCommits;
import dev.refundfence.store.job.Transitions;
import java.util.Objects;

/** Cancels refunds that were never sent. Thread-safe. */
public final class Cancellations {
    private final Transactions transactions;

    public Cancellations(Transactions transactions) {
        this.transactions = transactions;
    }

    /**
     * Cancels the refund if it is ready and no send was ever begun. Idempotent, also after a
     * {@link CommitUnknownException}.
     */
    public CancelAnswer cancel(RefundKey key) {
        return transactions.run(sql -> {
            LockedRefund refund = LockedRefund.lock(sql, key);
            if (refund == null) {
                return TransactionResult.rollBack(new NotFound());
            }
            if (!isCancellable(refund)) {
                CancelAnswer answer = notCancellable(refund);
                if (answer instanceof InProgress && refund.history().mayHaveLostSend(refund.row)) {
                    LostCommits.noteCancel(refund);
                    return TransactionResult.commit(answer);
                }
                return TransactionResult.rollBack(answer);
            }
            Transitions.apply(refund, Cause.CANCELLED, "caller " + key.scope(), "no send was begun");
            return TransactionResult.commit(new Cancelled(refund.status()));
        });
    }

    /** Whether the refund is ready and no send can have begun. */
    public static boolean isCancellable(LockedRefund refund) {
        return refund.state() == RefundState.READY && !mayBeSent(refund);
    }

    // Without the lease, another database may have taken over, and would send the refund.
    private static boolean mayBeSent(LockedRefund refund) {
        return refund.row.getFirstSentAt() != null
                || EvidenceRule.hasUnreadProof(refund)
                || refund.history().mayHaveLostSend(refund.row)
                || !Transactions.of(refund.sql).witnesses().holdsLease();
    }

    private static CancelAnswer notCancellable(LockedRefund refund) {
        RefundStatus status = refund.status();
        if (status.state().isClosed()) {
            return status.state() == RefundState.CANCELLED ? new Cancelled(status) : new Closed(status);
        }
        return refund.row.getFirstSentAt() == null
                ? new InProgress(Objects.requireNonNullElse(status.dueIn(), Claims.PAUSE_RETRY))
                : new AlreadyBegun(status);
    }
}

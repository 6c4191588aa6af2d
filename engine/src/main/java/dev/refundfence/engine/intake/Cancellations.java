package dev.refundfence.engine.intake;

import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.db.OperatorActions;
import dev.refundfence.engine.db.OperatorActions.Action;
import dev.refundfence.engine.db.OperatorActions.ActionTarget;
import dev.refundfence.engine.db.OperatorActions.Kind;
import dev.refundfence.engine.db.RecoveryMode;
import dev.refundfence.engine.db.RecoveryModeException;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.fence.CancelRule;
import dev.refundfence.engine.fence.LockedRefund;
import dev.refundfence.refund.CancelAnswer;
import dev.refundfence.refund.CancelAnswer.AlreadyBegun;
import dev.refundfence.refund.CancelAnswer.Cancelled;
import dev.refundfence.refund.CancelAnswer.Closed;
import dev.refundfence.refund.CancelAnswer.InProgress;
import dev.refundfence.refund.CancelAnswer.NotFound;
import dev.refundfence.refund.RefundState;
import dev.refundfence.refund.RefundStatus;
import dev.refundfence.sql.CommitUnknownException;
import dev.refundfence.sql.TransactionResult;
import java.time.Duration;
import java.util.Objects;
import java.util.function.Consumer;

/** Cancels refunds that cannot have been paid. Each method throws {@link RecoveryModeException} in recovery mode. Thread-safe. */
public final class Cancellations {
    private static final Duration RETRY_AFTER_WHILE_IN_REVIEW = Duration.ofSeconds(30);
    private final Transactions transactions;

    public Cancellations(Transactions transactions) {
        this.transactions = transactions;
    }

    /**
     * Cancels a refund if {@link CancelRule#canCancel} allows it. For an unknown key it leaves a tombstone ({@link OperationKeys}).
     * Idempotent, also after a {@link CommitUnknownException}.
     */
    public CancelAnswer cancel(RefundKey key) {
        return transactions.run(sql -> {
            RecoveryMode.requireOff(sql);
            OperationKeys.tryToTake(sql, key);

            LockedRefund refund = LockedRefund.lock(sql, key);
            return refund == null
                    ? TransactionResult.commit(new CancelAnswer.CancelledBeforeRequest())
                    : cancel(
                            refund,
                            unsent -> CancelRule.cancel(
                                    unsent, "caller " + key.caller().value()));
        });
    }

    /**
     * Like {@link #cancel}, for an operator, and with an entry in the audit log. An unknown key is probably mistyped, and gets no
     * tombstone.
     */
    public CancelAnswer cancelAsOperator(RefundKey key, String operator) {
        return transactions.run(sql -> {
            RecoveryMode.requireOff(sql);
            LockedRefund refund = LockedRefund.lock(sql, key);
            if (refund == null) {
                return TransactionResult.rollBack(new NotFound());
            }
            if (!refund.state().isClosed()) {
                OperatorActions.record(
                        sql, new Action(operator, Kind.CANCEL_REFUND, ActionTarget.refund(refund.row()), null, null));
            }
            return cancel(refund, unsent -> CancelRule.cancel(unsent, operator));
        });
    }

    private static TransactionResult<CancelAnswer> cancel(LockedRefund refund, Consumer<LockedRefund> close) {
        if (!CancelRule.canCancel(refund)) {
            return TransactionResult.rollBack(answerWhenNotCancellable(refund));
        }
        close.accept(refund);
        return TransactionResult.commit(new Cancelled(refund.status()));
    }

    private static CancelAnswer answerWhenNotCancellable(LockedRefund refund) {
        RefundStatus status = refund.status();
        if (status.state().isClosed()) {
            return status.state() == RefundState.CANCELLED ? new Cancelled(status) : new Closed(status);
        }
        return !CancelRule.maySendHavePaid(refund.history())
                ? new InProgress(Objects.requireNonNullElse(status.dueIn(), RETRY_AFTER_WHILE_IN_REVIEW))
                : new AlreadyBegun(status);
    }
}

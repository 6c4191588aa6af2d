package dev.refundfence.engine.intake;

import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.db.OperatorActions;
import dev.refundfence.engine.db.OperatorActions.Action;
import dev.refundfence.engine.db.OperatorActions.Kind;
import dev.refundfence.engine.db.RecoveryMode;
import dev.refundfence.engine.db.RecoveryModeException;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.refund.CancelRule;
import dev.refundfence.engine.refund.LockedRefund;
import dev.refundfence.engine.refund.UnclaimedRefund;
import dev.refundfence.engine.types.UnpaidItem;
import dev.refundfence.refund.CancellationResult;
import dev.refundfence.refund.CancellationResult.AlreadySent;
import dev.refundfence.refund.CancellationResult.Cancelled;
import dev.refundfence.refund.CancellationResult.Closed;
import dev.refundfence.refund.CancellationResult.InProgress;
import dev.refundfence.refund.CancellationResult.NotFound;
import dev.refundfence.refund.RefundState;
import dev.refundfence.refund.RefundStatus;
import dev.refundfence.sql.CommitUnknownException;
import dev.refundfence.sql.TransactionResult;
import java.time.Duration;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Cancels refunds that cannot have been paid. Each method throws {@link RecoveryModeException} in recovery mode. */
public final class Cancellations {

    private static final Duration RETRY_AFTER_WHILE_IN_REVIEW = Duration.ofSeconds(30);
    private final Transactions transactions;

    public Cancellations(Transactions transactions) {
        this.transactions = transactions;
    }

    /**
     * Cancels a refund if {@link CancelRule#canCancel} allows it. {@link Canceller} says what happens to an unknown key. Idempotent, also
     * after a {@link CommitUnknownException}.
     */
    public CancellationResult cancel(RefundKey key, Canceller canceller) {
        return switch (canceller) {
            case Canceller.Shop() ->
                cancelOrLeaveTombstone(key, "caller " + key.caller().value(), tx -> {});
            case Canceller.Operator by ->
                cancelAndAudit(key, by.name(), by.reason(), refund -> cancelByOperator(refund, by));
            case Canceller.Workflow() ->
                cancelAndAudit(key, Canceller.TEMPORAL_USER, null, refund -> {
                    refund.markLockedByItsWorkflow();
                    return cancel(refund, Canceller.TEMPORAL_USER, null);
                });
            case Canceller.LineWithdrawer by ->
                cancelOrLeaveTombstone(key, by.operator(), tx -> auditWithdrawal(tx, key, by));
        };
    }

    private static void auditWithdrawal(Tx tx, RefundKey key, Canceller.LineWithdrawer by) {
        var target = new OperatorActions.ActionTarget(
                key.caller().value(), key.operationKey().value(), by.paymentId(), null);
        OperatorActions.record(tx, new Action(by.operator(), Kind.WITHDRAW_LINE, target, null, by.reason()));
    }

    private CancellationResult cancelOrLeaveTombstone(RefundKey key, String actor, Consumer<Tx> audit) {
        return transactions.run(tx -> {
            RecoveryMode.requireOff(tx);
            boolean isNewKey = OperationKeys.tryToTake(tx, key);
            LockedRefund refund = LockedRefund.lock(tx, key);
            if (isNewKey || (refund != null && !refund.state().isClosed())) {
                audit.accept(tx);
            }
            return refund == null
                    ? TransactionResult.commit(new CancellationResult.CancelledBeforeRequest(
                            !isNewKey && RejectedRequests.isTakenOver(tx, key)))
                    : cancel(refund, actor, null);
        });
    }

    /**
     * Dismisses a {@linkplain RejectedRequests rejected request}: leaves a tombstone and an entry in the audit log. It never cancels a
     * refund, because the operator was looking at a rejected request.
     *
     * @return false, with nothing changed, if the request is not listed, for example because a retry has just been accepted
     */
    public boolean dismissRejected(Scope scope, RefundKey key, String operator, String reason) {
        return transactions.run(tx -> {
            RecoveryMode.requireOff(tx);
            RejectedRequests.RejectedRequest request =
                    RejectedRequests.find(scope, tx, key.caller(), new UnpaidItem.OfKey(key.operationKey()));
            return request != null && RejectedRequests.tryToDismiss(tx, request, operator, reason)
                    ? TransactionResult.commit(true)
                    : TransactionResult.rollBack(false);
        });
    }

    /** Cancels a stored refund for the batch that requested it, and stores {@code code} as its failure code. Idempotent. */
    public CancellationResult cancelById(long jobId, String requester, String code) {
        return transactions.run(tx -> {
            RecoveryMode.requireOff(tx);
            return cancel(LockedRefund.lock(tx, jobId), requester, code);
        });
    }

    private CancellationResult cancelAndAudit(
            RefundKey key,
            String operator,
            @Nullable String reason,
            Function<LockedRefund, TransactionResult<CancellationResult>> cancel) {
        return transactions.run(tx -> {
            RecoveryMode.requireOff(tx);
            LockedRefund refund = LockedRefund.lock(tx, key);
            if (refund == null) {
                return TransactionResult.rollBack(new NotFound());
            }
            if (!refund.state().isClosed()) {
                OperatorActions.record(
                        tx,
                        new Action(operator, Kind.CANCEL_REFUND, refund.row().actionTarget(), null, reason));
            }
            return cancel.apply(refund);
        });
    }

    private static TransactionResult<CancellationResult> cancelByOperator(LockedRefund refund, Canceller.Operator by) {
        boolean leavesInbox =
                CancelRule.canCancel(refund) && !(by.keepsItem() && refund.row().replacesItem());
        TransactionResult<CancellationResult> result = cancel(refund, by.name(), null);
        if (leavesInbox) {
            UnclaimedRefund.markHandled(refund.tx, refund.row().id());
        }
        return result;
    }

    /**
     * Records that a failed or returned refund is no longer owed, for example because the customer accepted a voucher. The refund keeps its
     * state, but it leaves the inbox and can no longer be paid by a manual payout. Does nothing for a refund in any other state.
     * Idempotent.
     *
     * @return false, with nothing changed, if the refund may have been paid since it failed
     */
    public boolean waiveIfUnpaid(RefundKey key) {
        return transactions.write(tx -> {
            RecoveryMode.requireOff(tx);
            LockedRefund refund = LockedRefund.lock(tx, key);
            if (refund == null || (refund.state() != RefundState.FAILED && refund.state() != RefundState.RETURNED)) {
                return true;
            }
            if (CancelRule.mayBePaidAfterFailure(refund)) {
                return false;
            }
            OperationKeys.markWaived(tx, key);
            UnclaimedRefund.markHandled(tx, refund.row().id());
            return true;
        });
    }

    private static TransactionResult<CancellationResult> cancel(
            LockedRefund refund, String actor, @Nullable String code) {
        if (!CancelRule.canCancel(refund)) {
            return TransactionResult.rollBack(resultWhenNotCancellable(refund));
        }
        CancelRule.cancel(refund, actor, code);
        return TransactionResult.commit(new Cancelled(refund.status()));
    }

    private static CancellationResult resultWhenNotCancellable(LockedRefund refund) {
        RefundStatus status = refund.status();
        if (status.state().isClosed()) {
            return status.state() == RefundState.CANCELLED ? new Cancelled(status) : new Closed(status);
        }
        return !CancelRule.maySendHavePaid(refund.history())
                ? new InProgress(Objects.requireNonNullElse(status.dueIn(), RETRY_AFTER_WHILE_IN_REVIEW))
                : new AlreadySent(status);
    }
}

package dev.refundfence.engine.intake;

import dev.refundfence.engine.books.Disputes;
import dev.refundfence.engine.books.LockedPayment;
import dev.refundfence.engine.books.PaymentTables;
import dev.refundfence.engine.books.Payments.StoredPayment;
import dev.refundfence.engine.db.OperatorActions;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.evidence.OrphanMatcher;
import dev.refundfence.engine.intake.rules.AcceptanceRules;
import dev.refundfence.engine.intake.rules.AcceptanceRules.Decision;
import dev.refundfence.engine.intake.rules.ApprovalRules;
import dev.refundfence.engine.intake.rules.ApprovalRules.Approval;
import dev.refundfence.engine.refund.LockedRefund;
import dev.refundfence.engine.refund.Refund;
import dev.refundfence.engine.refund.RefundDraft;
import dev.refundfence.engine.refund.SeenAmounts;
import dev.refundfence.engine.schema.tables.records.PaymentsRecord;
import dev.refundfence.engine.types.Debt;
import dev.refundfence.engine.types.HoldReason;
import dev.refundfence.engine.types.ProviderDirectory;
import dev.refundfence.engine.types.Requester;
import dev.refundfence.refund.IntakeResult;
import dev.refundfence.refund.IntakeResult.Accepted;
import dev.refundfence.refund.IntakeResult.AlreadyAccepted;
import dev.refundfence.refund.IntakeResult.Rejected;
import dev.refundfence.refund.Permits;
import dev.refundfence.refund.RefundStatus;
import dev.refundfence.refund.RejectionCode;
import dev.refundfence.refund.ValidRefundRequest;
import dev.refundfence.sql.TransactionResult;
import java.util.Objects;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Writes what {@link AcceptanceRules} decided, for every requester. Each method takes the operation key first, so a retry or an earlier
 * cancellation overrides the decision.
 *
 * @param singleOperatorLimits how much operators may refund without an approval
 */
public record RefundWriter(
        ProviderDirectory providers,
        DailyLimits limits,
        ApprovalRules approvals,
        SingleOperatorLimits singleOperatorLimits,
        WorkflowStart workflowStart) {

    /**
     * Stores the refund and reserves its amount. After a rejection, the transaction must be rolled back.
     *
     * @param seenMinor the external money that the requester has seen; not computed for a retry
     */
    TransactionResult<IntakeResult> storeAccepted(
            LockedPayment payment, Decision.Accept decision, RequestSource source, LongSupplier seenMinor) {
        Requester requester = source.requester();
        ValidRefundRequest request = decision.request();
        RefundDraft draft = draft(request, payment, requester);
        if (!OperationKeys.tryToTake(payment.tx, request.key())) {
            return resultForTakenKey(payment, draft, request);
        }

        if (source instanceof RequestSource.Operator operator && operator.madeFrom() != null) {
            Debt madeFrom = operator.madeFrom();
            if (!UnpaidItems.tryToClose(payment, madeFrom, draft.row(), operator.name())) {
                return TransactionResult.rollBack(RejectionMessages.itemHasLeftInbox());
            }
            draft.setMadeFromKey(madeFrom.item().key().value());
        } else {
            draft.setMadeFromKey(UnpaidItems.closePredecessor(payment, draft.row()));
        }

        draft.setSeenMinor(seenMinor.getAsLong());
        SeenAmounts.addNewRefund(payment, requester, request.amount().minor());
        if (request.amount().minor() > StoredPayment.of(payment.row()).refundableMinor()) {
            payment.markForRecount();
        }

        Approval approval = decideApproval(payment, draft.row(), request, source);
        if (approval == Approval.GIVEN) {
            draft.approve();
        }
        if (approval == Approval.AWAITED) {
            draft.hold(HoldReason.APPROVAL);
        } else if (Disputes.isDisputed(payment.row())) {
            draft.hold(HoldReason.DISPUTED);
        } else if (requester instanceof Requester.Shop && !decision.isAlreadySent()) {
            scheduleWorkflow(payment, draft, source);
        }

        Refund row = draft.insertAsAccepted();
        RefundStatus status = row.status(row.createdAt());
        if (decision.isAlreadySent()) {
            LockedRefund refund = LockedRefund.lock(payment.tx, row.id());
            OrphanMatcher.matchByProviderKey(refund);
            status = refund.status();
        }

        // An operator's request is added to the daily total only when it may be sent, so that requests which nobody
        // approves cannot use up a caller's daily limit.
        Rejected overLimit = requester instanceof Requester.Operator && approval == Approval.AWAITED
                ? null
                : limits.tryAddToDailyTotal(payment.tx, request, row.createdAt());
        return overLimit == null
                ? TransactionResult.commit(new Accepted(status, row.providerKey(), row.createdAt()))
                : TransactionResult.rollBack(overLimit);
    }

    /** Stores a request that does not fit as a failed refund, so that a retry gets the same result. Reserves nothing. */
    TransactionResult<IntakeResult> storeFailed(
            LockedPayment payment, Decision.DoesNotFit decision, Requester requester) {
        RefundDraft draft = draft(decision.request(), payment, requester);
        if (!OperationKeys.tryToTake(payment.tx, decision.request().key())) {
            return resultForTakenKey(payment, draft, decision.request());
        }

        RejectionCode rejection = decision.code();
        if (requester instanceof Requester.Operator(String name)) {
            audit(payment, draft.row(), name, OperatorActions.Kind.REQUEST_REFUND, "rejected: " + rejection.word());
        }
        Refund row = draft.insertAsRejected(rejection);
        return TransactionResult.commit(
                rejection == RejectionCode.BALANCE_CHANGED
                        ? RejectionMessages.balanceChanged(payment)
                        : RejectionMessages.exceedsRefundable(
                                row, StoredPayment.of(payment.row()).refundableMinor()));
    }

    /**
     * Handles a key that is already taken. Either the request is a retry, or its cancellation arrived first and it is stored as cancelled.
     */
    private static TransactionResult<IntakeResult> resultForTakenKey(
            LockedPayment payment, RefundDraft draft, ValidRefundRequest request) {
        IntakeResult repeat = Replays.replayIfStored(payment.tx, request);
        if (repeat != null) {
            return TransactionResult.rollBack(repeat);
        }

        Refund row = draft.insertAsCancelled(RejectedRequests.isTakenOver(
                payment.tx, request.key(), request.paymentId(), request.amount().minor()));
        // If this key was paid by a send that the database has since lost, operators get a case.
        LockedRefund refund = LockedRefund.lock(payment.tx, row.id());
        OrphanMatcher.matchByProviderKey(refund);
        return TransactionResult.commit(new AlreadyAccepted(refund.status()));
    }

    /**
     * Decides whether the refund needs an approval. Also counts an operator's request against the {@link SingleOperatorLimits}, and writes
     * it to the audit log.
     */
    private Approval decideApproval(
            LockedPayment payment, Refund row, ValidRefundRequest request, RequestSource source) {
        if (source instanceof RequestSource.Operator operator) {
            boolean isSelfApproved = ApprovalRules.knowsAboutOtherRefunds(
                            request,
                            payment.row().getCapturedMinor(),
                            StoredPayment.of(payment.row()).refundableMinor(),
                            payment::allBooks)
                    && !operator.alwaysNeedsApproval()
                    && singleOperatorLimits.tryToCount(payment, row.operationKey(), row.amountMinor());
            audit(
                    payment,
                    row,
                    operator.name(),
                    isSelfApproved ? OperatorActions.Kind.REFUND_ALONE : OperatorActions.Kind.REQUEST_REFUND,
                    null);
            return isSelfApproved ? Approval.GIVEN : Approval.AWAITED;
        }

        return ApprovalRules.forShopOrBatch(
                source.requester(),
                () -> UnpaidItems.isPartlyRefundedByOperator(payment, row)
                        || exceedsApprovalThreshold(
                                payment.row(),
                                row.amountMinor(),
                                () -> PaymentTables.sumNeedingNoApprovalMinor(payment.tx, payment.row())));
    }

    boolean exceedsApprovalThreshold(PaymentsRecord payment, long amountMinor, LongSupplier withoutApprovalMinor) {
        var earlier = new ApprovalRules.EarlierRefunds(
                payment.getOnlyOrdinaryRefunds(),
                payment.getReservedMinor() + payment.getRefundedMinor(),
                withoutApprovalMinor);
        return approvals.exceedsThreshold(payment.getCurrency(), amountMinor, earlier);
    }

    private static void audit(
            LockedPayment payment, Refund row, String operator, OperatorActions.Kind kind, @Nullable String detail) {
        OperatorActions.record(
                payment.tx, new OperatorActions.Action(operator, kind, row.actionTarget(), detail, row.reason()));
    }

    private void scheduleWorkflow(LockedPayment payment, RefundDraft draft, RequestSource source) {
        if (source instanceof RequestSource.OwnWorkflow) {
            draft.leaveToItsWorkflow();
        } else if (workflowStart instanceof WorkflowStart.AtOnce atOnce) {
            startIfNothingWaits(payment.tx, draft, payment.row(), atOnce);
        }
    }

    private static void startIfNothingWaits(
            Tx tx, RefundDraft draft, PaymentsRecord payment, WorkflowStart.AtOnce atOnce) {
        // If the payment has another open refund, use the queue. Only the dispatcher limits how many refunds of one
        // payment run concurrently.
        if (payment.getReservedMinor() > 0) {
            return;
        }
        Permits permits = atOnce.admissions()
                .tryAdmitNewRefund(draft, payment.getRefundedMinor() + payment.getExternalMinor() > 0);
        if (permits != null) {
            tx.afterCommit(() -> atOnce.start().accept(draft.row().workflowRequest()));
            // A repeated request rolls back, and must return the share of the rate limit that it has reserved.
            tx.afterRollback(() -> atOnce.admissions().returnPermits(permits));
        }
    }

    private RefundDraft draft(ValidRefundRequest request, LockedPayment payment, Requester requester) {
        return RefundDraft.of(
                request,
                requester,
                payment,
                Objects.requireNonNull(providers.contract(payment.row().getProvider())));
    }
}

package dev.refundfence.engine.intake;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.types.ProviderDirectory;

import dev.refundfence.core.NextAction;
import dev.refundfence.engine.books.Disputes;
import dev.refundfence.engine.books.LockedPayment;
import dev.refundfence.engine.books.PaymentTables;
import dev.refundfence.engine.books.Payments.StoredPayment;
import dev.refundfence.engine.db.OperatorActions;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.fence.Holds;
import dev.refundfence.engine.fence.Jobs;
import dev.refundfence.engine.fence.LockedRefund;
import dev.refundfence.engine.fence.RefundSchedule;
import dev.refundfence.engine.fence.SentFields;
import dev.refundfence.engine.fence.Transitions;
import dev.refundfence.engine.inbox.OrphanMatcher;
import dev.refundfence.engine.intake.rules.AcceptanceRules;
import dev.refundfence.engine.intake.rules.AcceptanceRules.Decision;
import dev.refundfence.engine.intake.rules.ApprovalRules;
import dev.refundfence.engine.intake.rules.ApprovalRules.Approval;
import dev.refundfence.engine.schema.tables.records.PaymentsRecord;
import dev.refundfence.engine.schema.tables.records.RefundJobsRecord;
import dev.refundfence.engine.types.HoldReason;
import dev.refundfence.engine.types.Lane;
import dev.refundfence.engine.types.Requester;
import dev.refundfence.engine.types.TransitionCause;
import dev.refundfence.engine.types.UnpaidItem;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.refund.IntakeResult;
import dev.refundfence.refund.IntakeResult.Accepted;
import dev.refundfence.refund.IntakeResult.AlreadyAccepted;
import dev.refundfence.refund.IntakeResult.Rejected;
import dev.refundfence.refund.Permits;
import dev.refundfence.refund.RefundStatus;
import dev.refundfence.refund.RejectionCode;
import dev.refundfence.refund.ValidRefundRequest;
import dev.refundfence.sql.TransactionResult;
import java.time.Instant;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Writes what {@link AcceptanceRules} decided, for every requester. Each method takes the operation key first, so a retry or an earlier
 * cancellation overrides the decision.
 *
 * @param madeFrom the inbox item from which an operator makes the refund; null if there is none
 */
record RefundWriter(
        ProviderDirectory providers,
        DailyLimits limits,
        ApprovalRules approvals,
        SingleOperatorLimits singleOperatorLimits,
        WorkflowStart workflowStart,
        @Nullable UnpaidItem madeFrom) {

    RefundWriter with(WorkflowStart other) {
        return new RefundWriter(providers, limits, approvals, singleOperatorLimits, other, madeFrom);
    }

    RefundWriter with(SingleOperatorLimits other) {
        return new RefundWriter(providers, limits, approvals, other, workflowStart, madeFrom);
    }

    RefundWriter with(UnpaidItem item) {
        return new RefundWriter(providers, limits, approvals, singleOperatorLimits, workflowStart, item);
    }

    /**
     * Stores the refund and reserves its amount. After a rejection, the transaction must be rolled back.
     *
     * @param seenMinor the external money that the requester has seen; not computed for a retry
     */
    TransactionResult<IntakeResult> storeAccepted(
            LockedPayment payment, Decision.Accept decision, Requester requester, LongSupplier seenMinor) {
        ValidRefundRequest request = decision.request();
        RefundJobsRecord row = newRow(request, payment, requester);
        if (!OperationKeys.tryToTake(payment.tx, request.key())) {
            return resultForTakenKey(payment, row, request);
        }

        if (madeFrom != null && requester instanceof Requester.Operator(String name)) {
            if (!UnpaidItems.tryToClose(payment, madeFrom, row, name)) {
                return TransactionResult.rollBack(RejectionMessages.itemHasLeftInbox());
            }
            row.setMadeFromKey(madeFrom.key().value());
        } else {
            row.setMadeFromKey(UnpaidItems.closePredecessor(payment, row));
        }

        row.setSeenMinor(seenMinor.getAsLong());
        if (row.getAmountMinor() > StoredPayment.of(payment.row()).refundableMinor()) {
            payment.markForRecount();
        }

        Approval approval = decideApproval(payment, row, request, requester);
        row.setApprovalRequired(approval != Approval.NOT_NEEDED);
        if (approval == Approval.GIVEN) {
            row.setApprovedDigest(Holds.approvalDigest(row, payment.row()));
        }
        if (approval == Approval.AWAITED) {
            Holds.holdNewRefund(row, HoldReason.APPROVAL);
        } else if (Disputes.isDisputed(payment.row())) {
            Holds.holdNewRefund(row, HoldReason.DISPUTED);
        } else if (requester instanceof Requester.Shop && !decision.isAlreadySent()) {
            scheduleWorkflow(payment.tx, row, payment.row());
        }

        Transitions.insert(payment, row, TransitionCause.ACCEPTED);
        if (approval == Approval.AWAITED) {
            Holds.requestSendApproval(payment, row);
        }
        RefundStatus status = Jobs.status(row, row.getCreatedAt());
        if (decision.isAlreadySent()) {
            LockedRefund refund = LockedRefund.lock(payment.tx, row.getId());
            OrphanMatcher.matchByProviderKey(refund);
            status = refund.status();
        }

        // An operator's request is added to the daily total only when it may be sent, so that requests which nobody
        // approves cannot use up a caller's daily limit.
        Rejected overLimit = requester instanceof Requester.Operator && approval == Approval.AWAITED
                ? null
                : limits.tryAddToDailyTotal(payment.tx, request, row.getCreatedAt());
        return overLimit == null
                ? TransactionResult.commit(new Accepted(status, row.getProviderKey(), row.getCreatedAt()))
                : TransactionResult.rollBack(overLimit);
    }

    /** Stores a request that does not fit as a failed refund, so that a retry gets the same result. Reserves nothing. */
    TransactionResult<IntakeResult> storeFailed(
            LockedPayment payment, Decision.DoesNotFit decision, Requester requester) {
        RefundJobsRecord row = newRow(decision.request(), payment, requester);
        if (!OperationKeys.tryToTake(payment.tx, decision.request().key())) {
            return resultForTakenKey(payment, row, decision.request());
        }

        RejectionCode rejection = decision.code();
        if (requester instanceof Requester.Operator(String name)) {
            audit(payment, row, name, OperatorActions.Kind.REQUEST_REFUND, "rejected: " + rejection.word());
        }
        row.setFailureCode(rejection.word());
        Transitions.insert(payment, row, TransitionCause.REJECTED);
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
            LockedPayment payment, RefundJobsRecord row, ValidRefundRequest request) {
        IntakeResult repeat = Replays.replayIfStored(payment.tx, request);
        if (repeat != null) {
            return TransactionResult.rollBack(repeat);
        }

        row.setTakenOver(
                RejectedRequests.isTakenOver(payment.tx, request.key(), row.getPaymentId(), row.getAmountMinor()));
        Transitions.insert(payment, row, TransitionCause.CANCELLED);
        // If this key was paid by a send that the database has since lost, operators get a case.
        LockedRefund refund = LockedRefund.lock(payment.tx, row.getId());
        OrphanMatcher.matchByProviderKey(refund);
        return TransactionResult.commit(new AlreadyAccepted(refund.status()));
    }

    /**
     * Decides whether the refund needs an approval. Also counts an operator's request against the {@link SingleOperatorLimits}, and writes
     * it to the audit log.
     */
    private Approval decideApproval(
            LockedPayment payment, RefundJobsRecord row, ValidRefundRequest request, Requester requester) {
        if (requester instanceof Requester.Operator(String name)) {
            boolean isSelfApproved = ApprovalRules.knowsAboutOtherRefunds(
                            request,
                            payment.row().getCapturedMinor(),
                            StoredPayment.of(payment.row()).refundableMinor(),
                            payment::allBooks)
                    && singleOperatorLimits.tryToCount(payment, row.getOperationKey(), row.getAmountMinor());
            audit(
                    payment,
                    row,
                    name,
                    isSelfApproved ? OperatorActions.Kind.REFUND_ALONE : OperatorActions.Kind.REQUEST_REFUND,
                    null);
            return isSelfApproved ? Approval.GIVEN : Approval.AWAITED;
        }

        return ApprovalRules.forShopOrBatch(
                requester,
                () -> exceedsApprovalThreshold(
                        payment.row(),
                        row.getAmountMinor(),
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
            LockedPayment payment,
            RefundJobsRecord row,
            String operator,
            OperatorActions.Kind kind,
            @Nullable String detail) {
        OperatorActions.record(
                payment.tx,
                new OperatorActions.Action(
                        operator, kind, OperatorActions.ActionTarget.refund(row), detail, row.getReason()));
    }

    private void scheduleWorkflow(Tx tx, RefundJobsRecord row, PaymentsRecord payment) {
        switch (workflowStart) {
            case WorkflowStart.Queued() -> {}
            case WorkflowStart.AlreadyRunning() -> RefundSchedule.leaveNewRefundToItsWorkflow(row);
            case WorkflowStart.AtOnce atOnce -> startIfNothingWaits(tx, row, payment, atOnce);
        }
    }

    private static void startIfNothingWaits(
            Tx tx, RefundJobsRecord row, PaymentsRecord payment, WorkflowStart.AtOnce atOnce) {
        // If the payment has another open refund, use the queue. Only the dispatcher limits how many refunds of one
        // payment run concurrently.
        if (payment.getReservedMinor() > 0) {
            return;
        }
        Permits permits =
                atOnce.admissions().tryAdmitNewRefund(row, payment.getRefundedMinor() + payment.getExternalMinor() > 0);
        if (permits != null) {
            tx.afterCommit(() -> atOnce.start().accept(Jobs.workflowRequest(row)));
            // A repeated request rolls back, and must return the share of the rate limit that it has reserved.
            tx.afterRollback(() -> atOnce.admissions().returnPermits(permits));
        }
    }

    private RefundJobsRecord newRow(ValidRefundRequest request, LockedPayment payment, Requester requester) {
        ProviderContract contract =
                Objects.requireNonNull(providers.contract(payment.row().getProvider()));
        RefundJobsRecord row = newRow(request, payment, contract);
        row.setRequestedBy(requester.operatorName());
        row.setBatchId(requester instanceof Requester.Batch batch ? batch.id() : null);
        row.setLane(row.getBulk() && !(requester instanceof Requester.Operator) ? Lane.BULK : Lane.SINGLE);

        // An operator may request a refund under the caller's key without knowing the caller's metadata. The caller's
        // own request must then still count as a retry.
        boolean lacksCallersMetadata =
                requester.operatorName() != null && request.extras().metadata().isEmpty();
        SentFields.store(row, request.extras(), contract.fields().sendsMetadata() && !lacksCallersMetadata);
        return row;
    }

    static RefundJobsRecord newRow(ValidRefundRequest request, LockedPayment payment, ProviderContract contract) {
        Instant now = payment.lockedAt;
        ObjectNode metadata = JsonNodeFactory.instance.objectNode();
        request.extras().metadata().forEach(metadata::put);
        RefundJobsRecord row = new RefundJobsRecord();
        row.setCaller(request.key().caller().value());
        row.setOperationKey(request.key().operationKey().value());
        row.setRequestHash(request.hash());
        row.setPaymentId(request.paymentId());
        row.setAmountMinor(request.amount().minor());
        row.setCurrency(request.amount().currency());
        row.setReason(request.extras().reason());
        row.setMetadata(metadata.isEmpty() ? null : metadata.toString());
        row.setBulk(request.extras().bulk());
        row.setSendsMetadata(false);
        row.setWithoutReversal(false);
        row.setTakenOver(false);
        row.setNamedByProviderPaymentId(
                request.payment() != null && !request.payment().paymentId().equals(request.paymentId()));
        row.setProvider(payment.row().getProvider());
        row.setProviderAccount(payment.row().getProviderAccount());
        // Stored, so that a later change of the contract cannot change the key of an existing refund.
        row.setProviderKey(contract.key().keyOf(request.key()).value());
        row.setAttempt(0L);
        row.setSeenMinor(0L);
        row.setNextAction(NextAction.SEND);
        row.setNextRunAt(now);
        row.setCreatedAt(now);
        row.setUpdatedAt(now);
        return row;
    }
}

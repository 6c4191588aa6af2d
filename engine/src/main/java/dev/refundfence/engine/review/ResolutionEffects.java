package dev.refundfence.engine.review;

import static dev.refundfence.engine.schema.Tables.CASES;

import dev.refundfence.core.Caller;
import dev.refundfence.core.Money;
import dev.refundfence.engine.books.CallerChargebacks;
import dev.refundfence.engine.books.Cases;
import dev.refundfence.engine.books.Disputes;
import dev.refundfence.engine.books.LockedOutflow;
import dev.refundfence.engine.books.LockedPayment;
import dev.refundfence.engine.books.Origin;
import dev.refundfence.engine.books.PaymentReads;
import dev.refundfence.engine.books.PaymentRegistry;
import dev.refundfence.engine.books.rules.Outflow;
import dev.refundfence.engine.books.rules.OutflowStatus;
import dev.refundfence.engine.db.DatabaseClock;
import dev.refundfence.engine.db.OperatorActions;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.evidence.OutflowRecorder;
import dev.refundfence.engine.evidence.ReconcileTriggers;
import dev.refundfence.engine.refund.LockedRefund;
import dev.refundfence.engine.refund.Refund;
import dev.refundfence.engine.refund.RefundHistory;
import dev.refundfence.engine.refund.SeenAmounts;
import dev.refundfence.engine.refund.UnclaimedRefund;
import dev.refundfence.engine.review.rules.DecisionFacts;
import dev.refundfence.engine.review.rules.LoadedDetails;
import dev.refundfence.engine.review.rules.ResolutionResult;
import dev.refundfence.engine.review.rules.ResolutionResult.Applied;
import dev.refundfence.engine.review.rules.ResolutionRules;
import dev.refundfence.engine.schema.tables.records.ReviewResolutionsRecord;
import dev.refundfence.engine.types.CaseReason;
import dev.refundfence.engine.types.OutflowKind;
import dev.refundfence.engine.types.OutflowState;
import dev.refundfence.engine.types.ReportSource;
import dev.refundfence.engine.types.Resolution;
import dev.refundfence.refund.RefundState;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Writes the changes of an operator's decision that {@link ResolutionRules} has allowed in the same transaction. An outflow is our record
 * of money that went back to the customer: a refund, a chargeback or a bank transfer.
 *
 * @param locked the refund that the resolution is about; null for a decision about the payment
 */
record ResolutionEffects(
        SubjectRows rows, ResolutionRules rules, @Nullable LockedRefund locked, ProposedResolution proposed) {

    /** Lowers the refundable balance by a proposed transfer before its approval, because the operator may pay as soon as it is proposed. */
    void reserveProposedTransfer() {
        Resolution resolution = proposed.resolution();
        if (resolution.recordsTransfer()) {
            LockedOutflow transfer = lockOrAddTransfer();
            if (!transfer.outflow().lowersBalance()) {
                transfer.setStatus(new OutflowStatus(OutflowState.REPORTED, null, false, null));
            }
            OutflowRecorder.saveOutflow(tx(), locked, transfer, resolution.word());
        }
    }

    /** Marks the decision as applied and makes its changes. {@code approver} is null if no approval was needed. */
    ResolutionResult apply(@Nullable String approver) {
        proposed.markApplied(approver, DatabaseClock.read(tx()));
        ReviewResolutionsRecord row = proposed.row();
        String actor = row.getProposedBy() + (approver == null ? "" : ", approved by " + approver);
        switch (proposed.resolution()) {
            case CONFIRM_OUTFLOW -> {
                LockedOutflow outflow = LockedOutflow.lock(tx(), row.getOutflowId());
                saveOutflowInDecidedState(outflow, OutflowState.CONFIRMED);
                closeRefundPaidByTransfer(outflow.outflow(), actor);
                ReconcileTriggers.onOutflowConfirmedByOperators(tx(), outflow.outflow());
            }
            case DISMISS_OUTFLOW ->
                saveOutflowInDecidedState(LockedOutflow.lock(tx(), row.getOutflowId()), OutflowState.REVERSED);
            case RECORD_TRANSFER -> saveOutflowInDecidedState(lockOrAddTransfer(), OutflowState.CONFIRMED);
            case ACCEPT_DIFFERENCE -> acceptCase(row.getCaseId());
            case CLOSE_DISPUTE -> closeDispute(row.getDisputeId(), row.getMovedMinor());
            case MOVE_PAYMENT -> movePayment(Objects.requireNonNullElse(approver, row.getProposedBy()));
            default -> applyToRefund(Objects.requireNonNull(locked), actor);
        }
        return new Applied(row.getId(), false);
    }

    /** The audit log has the proposal and its approval under the old caller, so the new caller's payment gets an entry too. */
    private void movePayment(String operator) {
        ReviewResolutionsRecord row = proposed.row();
        PaymentRegistry.moveTo(payment(), new Caller(row.getToCaller()), row.getId());
        var moved = new OperatorActions.ActionTarget(
                row.getToCaller(),
                null,
                row.getPaymentId(),
                rules.facts().payment().captured());
        OperatorActions.record(
                tx(),
                new OperatorActions.Action(
                        operator,
                        OperatorActions.Kind.MOVE_PAYMENT,
                        moved,
                        row.getCaller() + " → " + row.getToCaller(),
                        null));
    }

    /**
     * Closes the refund for which a confirmed manual payout was recorded, if {@code paid_another_way} would be accepted for it now. Otherwise
     * the refund would stay listed as unpaid, although its customer has the money.
     */
    private void closeRefundPaidByTransfer(Outflow confirmed, String actor) {
        Long refundId = confirmed.paysRefundId();
        if (confirmed.kind() != OutflowKind.TRANSFER || refundId == null) {
            return;
        }
        LockedRefund refund = LockedRefund.lock(tx(), refundId);
        DecisionFacts facts =
                new DecisionFactsReader(new SubjectRows(tx(), payment().row(), refund.history())).readLocked();
        if (new ResolutionRules(facts, rules.contract()).rejection(Resolution.PAID_ANOTHER_WAY, LoadedDetails.NONE)
                == null) {
            refund.outdateWaitingProposals();
            new UnclaimedRefund(refund, actor, "resolution " + proposed.row().getId())
                    .closeAfterManualPayout(facts.unseenByManualPayoutMinor());
        }
    }

    private void acceptCase(long caseId) {
        tx().update(CASES).set(CASES.ACCEPTED, true).where(CASES.ID.eq(caseId)).execute();
        DecisionFacts facts = rules.facts();
        DecisionFacts.Case accepted = Objects.requireNonNull(facts.findCase(caseId));
        if (accepted.stored().reason() == CaseReason.PAYMENT_UNREAD) {
            PaymentReads.endRequestAndResumeSends(payment());
        }
        if (facts.isAboutUnderpaidRefund(accepted)) {
            // The refund paid too little, and other outflows cover the rest. Keep asking the provider about those, in
            // case one bounces.
            Cases.startPollingOutflows(payment(), any -> true);
        }
    }

    /** A lost amount is stored under the provider's dispute id, so that a late webhook about the loss does not lower the balance again. */
    private void closeDispute(String disputeId, @Nullable Long lostMinor) {
        LockedPayment payment = payment();
        if (lostMinor != null) {
            LockedOutflow loss = LockedOutflow.lockOrAdd(tx(), operatorOrigin(), OutflowKind.DISPUTE, disputeId);
            loss.setPayment(payment.row());
            loss.setAmount(new Money(lostMinor, payment.row().getCurrency()));
            loss.setStatus(loss.outflow().status().withoutPendingProof());
            saveOutflowInDecidedState(loss, OutflowState.CONFIRMED);
        }
        Disputes.closeByOperatorDecision(payment, disputeId);
        CallerChargebacks.compareWithOtherReports(payment);
    }

    private void saveOutflowInDecidedState(LockedOutflow outflow, OutflowState state) {
        OutflowStatus before = outflow.outflow().status();
        outflow.setStatusAfterHint(
                state == OutflowState.CONFIRMED && outflow.outflow().kind() == OutflowKind.REFUND
                        ? before.afterOperatorsConfirmRefund(rules.contract(), outflow.now())
                        : before.afterOperatorDecision(state));
        OutflowRecorder.saveOutflow(tx(), locked, outflow, proposed.resolution().word());
        Outflow saved = outflow.outflow();
        if (saved.kind() == OutflowKind.TRANSFER
                && saved.paysRefundId() == null
                && saved.isConfirmed()
                && before.state() != OutflowState.CONFIRMED) {
            SeenAmounts.addIfOwed(payment(), saved);
        }
    }

    private void applyToRefund(LockedRefund refund, String actor) {
        // The history gets only the decision's id: the operator's note may hold personal data, so it stays where it can
        // be erased.
        var decided = new UnclaimedRefund(
                refund, actor, "resolution " + proposed.row().getId());
        switch (proposed.resolution()) {
            case LOOK_UP_AGAIN -> decided.lookUpAgain();
            case SEND_AGAIN -> decided.sendAgain();
            case SEND_WITHOUT_REVERSAL -> decided.sendWithoutReversal();
            case BOTH_OWED -> {
                // If the refund is not in review as a possible duplicate, both_owed applies only to a manual payout.
                // That payout reads the amount from the stored decision.
                if (rules.facts().isInReviewAsPossibleDuplicate()) {
                    decided.sendAsAlsoOwed(proposed.row().getSeenMinor());
                }
            }
            case CONFIRM_SUCCEEDED -> recordAsPaidByProvider(decided);
            case CONFIRM_NOTHING_MOVED -> {
                Outflow pending = rules.stuckPendingOutflow();
                if (pending != null) {
                    LockedOutflow outflow = LockedOutflow.lock(tx(), pending.id());
                    // Record "not found" as the provider's latest status. If the provider lists the refund again, even
                    // as pending, it is deducted from the balance again.
                    if (rules.contract().lookup().findsRefundsMadeElsewhere()) {
                        outflow.setStatus(pending.status().withoutPendingProof());
                    }
                    saveOutflowInDecidedState(outflow, OutflowState.REVERSED);
                }
                decided.confirmNothingMoved(Math.min(
                        rules.facts().seenBeforeAlreadyPaidMinor(),
                        rules.facts().externalMoney().minor()));
            }
            case PAID_ANOTHER_WAY -> {
                saveOutflowInDecidedState(lockOrAddTransfer(), OutflowState.CONFIRMED);
                decided.closeAfterManualPayout(rules.facts().unseenByManualPayoutMinor());
            }
            case ALREADY_PAID -> {
                // Keep looking up the external money at the provider, in case it is returned.
                Cases.startPollingOutflows(
                        payment(), rules.facts().externalMoney().outflows()::contains);
                decided.closeAsAlreadyPaid(rules.facts().shortfallMinor());
            }
            case SEND,
                    CONFIRM_OUTFLOW,
                    DISMISS_OUTFLOW,
                    RECORD_TRANSFER,
                    ACCEPT_DIFFERENCE,
                    CLOSE_DISPUTE,
                    MOVE_PAYMENT ->
                throw new IllegalStateException(proposed.resolution().word() + " changes no refund's state");
        }
    }

    private void recordAsPaidByProvider(UnclaimedRefund decided) {
        LockedRefund refund = decided.refund();
        Refund row = refund.row();
        String id = Objects.requireNonNull(proposed.details().providerRefundId());
        Money moved = proposed.details().movedOrRequested(row.amount());
        LockedOutflow outflow = LockedOutflow.lockOrAdd(tx(), operatorOrigin(), OutflowKind.REFUND, id);
        outflow.recordAsPayoutOf(
                row, refund.state() == RefundState.SUCCEEDED ? Objects.requireNonNull(row.closedAt()) : refund.now());
        // If the provider has confirmed an amount meanwhile, keep it. Operators are then asked about any difference.
        if (outflow.outflow().status().proven() == null) {
            outflow.setAmount(moved);
        }
        OutflowStatus booked = outflow.outflow().status().afterOperatorsAssignToRefund(outflow.now());
        // Where refunds cannot be looked up (Adyen), this decision replaces the provider's status "pending". Otherwise
        // a refund whose success webhook was lost would stay pending for ever.
        outflow.setStatusAfterHint(rules.contract().lookup().ways().isEmpty() ? booked.withoutPendingProof() : booked);
        outflow.save();
        decided.confirmSucceeded(id, moved);
    }

    /** The transfer that is already recorded for the refund and not dismissed, or else a new one for this decision. */
    private LockedOutflow lockOrAddTransfer() {
        DecisionFacts facts = rules.facts();
        RefundHistory job = rows.job();
        List<Outflow> made = job == null ? List.of() : facts.outflowsPayingRefund(OutflowKind.TRANSFER);
        if (!made.isEmpty()) {
            return LockedOutflow.lock(tx(), made.getFirst().id());
        }
        LockedOutflow transfer = LockedOutflow.lockOrAdd(
                tx(),
                operatorOrigin(),
                OutflowKind.TRANSFER,
                Outflow.transferReference(proposed.row().getId()));
        transfer.setPayment(rows.payment());
        if (job != null) {
            transfer.linkToRefund(job.row());
        }
        transfer.setAmount(
                job == null
                        ? new Money(
                                proposed.row().getMovedMinor(), rows.payment().getCurrency())
                        : job.row().amount());
        return transfer;
    }

    private Origin operatorOrigin() {
        return payment().origin(ReportSource.OPERATOR, Origin.Grade.HINT, true);
    }

    private LockedPayment payment() {
        return rows.lockPayment();
    }

    private Tx tx() {
        return rows.tx();
    }
}

package dev.refundfence.engine.evidence;

import dev.refundfence.core.NextAction;
import dev.refundfence.engine.books.LockedOutflow;
import dev.refundfence.engine.books.Origin;
import dev.refundfence.engine.refund.LockedRefund;
import dev.refundfence.engine.refund.Refund;
import dev.refundfence.engine.refund.rules.Decision;
import dev.refundfence.engine.refund.rules.Observation;
import dev.refundfence.engine.types.OutflowKind;
import dev.refundfence.engine.types.ReportSource;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ProviderOutcome.Unknown;
import dev.refundfence.provider.ReportedRefund;
import java.util.List;
import java.util.Objects;

/**
 * Records a refund's outflows when its claim ends. {@link FencedWrites} calls this in the transaction that writes the decision, so the
 * money and the refund's state are committed together.
 */
public final class RefundPayouts {
    private RefundPayouts() {}

    /** Thrown to roll the transaction back when the provider's refund that would complete this refund already belongs to another one. */
    public static final class OutflowOfAnotherRefundException extends RuntimeException {
        static final long serialVersionUID = 1L;
    }

    /**
     * Records the provider's refund that completes this refund. Returns whether that outflow is confirmed. It is not if, for example, the
     * provider proved its failure before its success reached us.
     *
     * @throws OutflowOfAnotherRefundException if the outflow already belongs to another refund
     */
    public static boolean recordPayout(LockedRefund refund, String providerRefundId, ProviderContract contract) {
        Refund row = refund.row();
        Origin origin = origin(refund, Origin.Grade.LATEST_PROOF, contract.isFailureFinal());
        boolean mayBeReplayed = refund.facts().maySuccessBeReplayed();
        if (!mayBeReplayed
                && !refund.hasOutflows()
                && LockedOutflow.tryInsertSucceededRefund(
                        refund.payment, row, providerRefundId, origin.source(), refund.now())) {
            return true;
        }
        LockedOutflow outflow = LockedOutflow.lockOrAdd(refund.tx, origin, OutflowKind.REFUND, providerRefundId);
        var paid = new ReportedRefund(providerRefundId, List.of(), row.amount(), ReportedRefund.Status.SUCCEEDED);
        // The provider has also reported this refund as pending, and that report may be newer than the success, so a
        // lookup follows.
        boolean successMayBeOutdated = outflow.outflow().status().proven() == ReportedRefund.Status.PENDING;
        // If only the operators' confirmation completed the refund, the success must not be stored as proof from the
        // provider.
        boolean isUnproven = outflow.outflow().status().overruled()
                && OutcomeReader.combinedOutcome(refund, contract) instanceof Unknown;
        if (!isUnproven
                && !outflow.applyReport(
                        paid,
                        successMayBeOutdated ? origin(refund, Origin.Grade.PROOF, contract.isFailureFinal()) : origin,
                        row)) {
            throw new OutflowOfAnotherRefundException();
        }
        if (mayBeReplayed) {
            outflow.requestLookup(origin);
        }
        outflow.recordAsPayoutOf(row, refund.now());
        outflow.save();
        return outflow.outflow().isConfirmed();
    }

    /**
     * Records the outflows that {@link #recordPayout} does not record: any other success among the provider's responses, and a failure that
     * finishes the refund. This is needed because {@link CallResults} records no outflow for a success that arrives during its claim.
     */
    public static void recordExtraSuccessesAndFailure(
            LockedRefund refund, Decision decision, ProviderContract contract) {
        for (Observation response : refund.history().observations()) {
            if (response.attempt() != null
                    && response.outcome() instanceof ProviderOutcome.Succeeded(String id)
                    && !decision.equals(new Decision.Complete(id))) {
                // A success from an earlier claim has already been applied, and the provider may since have proven that
                // the refund failed. Treat failures as final here, so that applying the old success again does not
                // overturn that failure.
                boolean earlier = response.attempt() < refund.row().attempt();
                applyToOutflow(
                        refund,
                        response.outcome(),
                        origin(refund, Origin.Grade.PROOF, earlier || contract.isFailureFinal()));
            }
        }
        // If the provider may retry failed refunds, an earlier report of a failure becomes final only now that no send
        // can still arrive. Any other failure took full effect when it was stored. Applying such a failure again would
        // let a stalled worker overwrite newer proof that the refund was paid after all.
        if (decision instanceof Decision.Fail
                && !contract.isFailureFinal()
                && !(refund.history().outcomeOfNewestClaim() instanceof ProviderOutcome.Failed)
                && OutcomeReader.combinedOutcome(refund, contract) instanceof ProviderOutcome.Failed failed) {
            applyToOutflow(refund, failed, origin(refund, Origin.Grade.LATEST_PROOF, contract.isFailureFinal()));
        }
    }

    private static void applyToOutflow(LockedRefund refund, ProviderOutcome outcome, Origin origin) {
        ReportedRefund reported =
                Objects.requireNonNull(ReportedRefund.of(outcome, refund.row().amount()));
        EvidenceApplier.applyReport(refund.tx, refund, reported, origin, outcome);
    }

    private static Origin origin(LockedRefund refund, Origin.Grade grade, boolean failureIsFinal) {
        boolean send = refund.history().claims().getLast().call().kind() == NextAction.SEND;
        return refund.payment.origin(send ? ReportSource.SEND : ReportSource.LOOKUP, grade, failureIsFinal);
    }
}

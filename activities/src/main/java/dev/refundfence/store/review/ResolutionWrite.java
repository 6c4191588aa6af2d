package dev.refundfence.store.review;

import static dev.refundfence.schema.Tables.PAYMENTS;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.refundfence.refund.CallResult;
import dev.refundfence.refund.Cause;
import dev.refundfence.refund.Money;
import dev.refundfence.refund.NextAction;
import dev.refundfence.refund.ProviderOutcome;
import dev.refundfence.refund.ProviderOutcome.Declined;
import dev.refundfence.refund.ProviderOutcome.Succeeded;
import dev.refundfence.refund.ProviderOutcome.Unknown;
import dev.refundfence.schema.tables.records.RefundJobsRecord;
import dev.refundfence.store.database.MetricEvent;
import dev.refundfence.store.database.Transactions;
import dev.refundfence.store.evidence.NewObservation;
import dev.refundfence.store.evidence.ObservationLog;
import dev.refundfence.store.job.Jobs;
import dev.refundfence.store.job.LockedRefund;
import dev.refundfence.store.job.Transitions;
import dev.refundfence.store.operations.ServerIdentity;
import dev.refundfence.store.payment.Balances;
import org.jooq.DSLContext;
import org.jspecify.annotations.Nullable;

/** One resolution and all that belongs to its transaction: the person's evidence, the row, the books, the record, the event. */
final class ResolutionWrite {

    private ResolutionWrite() {}

    /** For a resolution that {@link ResolutionRules} has let through under the same lock. */
    static void apply(LockedRefund refund, ProposedResolution proposed, @Nullable String approver) {
        Proposal proposal = proposed.proposal();
        RefundJobsRecord row = refund.row;
        proposed.markApplied(refund.sql, approver);
        if (proposal.resolution() == Resolution.DISMISS) {
            return;
        }
        Cause cause = Cause.of(proposal.resolution().word());
        String reason = proposal.grounds().reason();
        if (cause == Cause.CONFIRM_SUCCEEDED) {
            row.setProviderRefundId(named(proposal.moved()));
            row.setFailureCode(null);
        } else if (cause == Cause.CONFIRM_NOTHING_MOVED) {
            row.setFailureCode(cause.word());
        } else {
            // An earlier send_again and its success may be among lost commits.
            boolean send = cause == Cause.SEND_AGAIN && !ServerIdentity.needsLookUp(refund.sql, row.getId());
            row.setNextAction((send ? NextAction.SEND : NextAction.RECONCILE).word());
            row.setNextRunAt(refund.now());
            // Callers read it: what a person wrote stays in the transition.
            row.setPendingReason("reviewed: " + cause.word());
            reason = row.getNextAction() + ": " + reason;
        }
        String actor = proposal.proposedBy() + (approver == null ? "" : ", approved by " + approver);
        Transitions.apply(refund, new Transitions.Change(cause, actor, reason, moved(proposal, row)));
        observe(refund.sql, proposed, row);
        if (cause == Cause.CONFIRM_SUCCEEDED
                && refund.sql.fetchExists(
                        PAYMENTS, Balances.is(row.getScope(), row.getPaymentId()), PAYMENTS.EXCESS_MINOR.gt(0L))) {
            Transactions.reportAfterCommit(refund.sql, new MetricEvent.Exceeded());
        }
    }

    private static String named(Proposal.@Nullable Moved moved) {
        if (moved == null) {
            throw new IllegalStateException("confirm_succeeded without a provider_refund_id was stored");
        }
        return moved.providerRefundId();
    }

    private static Money moved(Proposal proposal, RefundJobsRecord job) {
        return proposal.moved() == null ? Jobs.amount(job) : proposal.moved().money(Jobs.amount(job));
    }

    /**
     * The person's evidence, as an observation. Stored when it is applied and not when it is proposed: as long as nobody approved it, no
     * other decision may take it for a proof. It is not marked unread, since this very transaction acts on it.
     */
    private static void observe(DSLContext sql, ProposedResolution proposed, RefundJobsRecord job) {
        Proposal proposal = proposed.proposal();
        Money amount = proposal.moved() == null ? null : moved(proposal, job);
        Transactions.reportAfterCommit(sql, new MetricEvent.Observed("resolution", true));
        ObservationLog.append(
                sql,
                new NewObservation(
                        new NewObservation.Source(
                                job.getProvider(),
                                job.getProviderAccount(),
                                "resolution",
                                "resolution/" + proposed.id(),
                                true),
                        NewObservation.About.job(job.getId(), null, job.getProviderKey()),
                        outcome(proposal),
                        new CallResult.Reply(proposal.resolution().word(), amount, payload(proposal))));
    }

    private static ProviderOutcome outcome(Proposal proposal) {
        return switch (proposal.resolution()) {
            case CONFIRM_SUCCEEDED -> new Succeeded(named(proposal.moved()));
            case CONFIRM_NOTHING_MOVED -> new Declined(proposal.resolution().word());
            case LOOK_UP_AGAIN, SEND_AGAIN, DISMISS ->
                new Unknown(proposal.resolution().word());
        };
    }

    private static String payload(Proposal proposal) {
        ObjectNode words = JsonNodeFactory.instance.objectNode();
        words.put("evidence", proposal.grounds().evidence());
        words.put("reason", proposal.grounds().reason());
        words.put("proposed_by", proposal.proposedBy());
        return words.toString();
    }
}

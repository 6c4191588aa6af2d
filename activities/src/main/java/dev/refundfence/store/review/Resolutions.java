package dev.refundfence.store.review;

import static dev.refundfence.schema.Tables.PAYMENTS;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.refundfence.refund.CallResult;
import dev.refundfence.refund.Cause;
import dev.refundfence.refund.Money;
import dev.refundfence.refund.NextAction;
import dev.refundfence.refund.ProviderContract;
import dev.refundfence.refund.ProviderOutcome;
import dev.refundfence.refund.ProviderOutcome.Declined;
import dev.refundfence.refund.ProviderOutcome.Succeeded;
import dev.refundfence.refund.ProviderOutcome.Unknown;
import dev.refundfence.refund.RefundState;
import dev.refundfence.schema.tables.records.RefundJobsRecord;
import dev.refundfence.schema.tables.records.ReviewResolutionsRecord;
import dev.refundfence.sql.CommitUnknownException;
import dev.refundfence.sql.DuplicateKeyException;
import dev.refundfence.sql.TransactionResult;
import dev.refundfence.store.database.MetricEvent;
import dev.refundfence.store.database.Transactions;
import dev.refundfence.store.evidence.NewObservation;
import dev.refundfence.store.evidence.ObservationLog;
import dev.refundfence.store.job.Holds;
import dev.refundfence.store.job.Jobs;
import dev.refundfence.store.job.LockedRefund;
import dev.refundfence.store.job.LostCommits;
import dev.refundfence.store.job.Transitions;
import dev.refundfence.store.payment.Balances;
import dev.refundfence.store.review.ResolutionAnswer.AlreadyApplied;
import dev.refundfence.store.review.ResolutionAnswer.Ambiguous;
import dev.refundfence.store.review.ResolutionAnswer.Applied;
import dev.refundfence.store.review.ResolutionAnswer.AwaitingApproval;
import dev.refundfence.store.review.ResolutionAnswer.NotFound;
import dev.refundfence.store.review.ResolutionAnswer.OwnResolution;
import dev.refundfence.store.review.ResolutionAnswer.ReviewChanged;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jooq.DSLContext;
import org.jspecify.annotations.Nullable;

/**
 * Applies operators' decisions about refunds that the policy could not decide. {@link ResolutionRules} is checked at
 * the proposal and again at the approval, which may be days later. Authorization is left to the API, except that
 * operators cannot approve their own proposals. Thread-safe.
 */
public final class Resolutions {

    private final Transactions transactions;
    private final Function<String, @Nullable ProviderContract> contracts;

    /** {@code contracts}: the contract of a provider by its name; null for one that is not configured here. */
    public Resolutions(Transactions transactions, Function<String, @Nullable ProviderContract> contracts) {
        this.transactions = transactions;
        this.contracts = contracts;
    }

    /**
     * Stores the proposal for approval by another operator. Refusals are not stored. Idempotent, also after a
     * {@link CommitUnknownException}: an identical proposal by the same operator for the same attempt is the same
     * proposal, until a newer one replaces it.
     */
    public ResolutionAnswer propose(Proposal proposal) {
        return transactions.run(sql -> checkAndStore(
                sql, proposal, (refund, stored) -> TransactionResult.commit(new AwaitingApproval(stored.id()))));
    }

    /** Like {@link #propose}, but applies it at once. For resolutions that need no approval; whatever decides a transfer needs one. */
    public ResolutionAnswer applyAlone(Proposal proposal) {
        return orAmbiguous(
                proposal.moved(),
                () -> transactions.run(sql -> checkAndStore(
                        sql,
                        proposal,
                        (refund, stored) -> decidesTransfer(sql, proposal)
                                ? TransactionResult.commit(new AwaitingApproval(stored.id()))
                                : apply(refund, stored, null))));
    }

    private static boolean decidesTransfer(DSLContext sql, Proposal proposal) {
        return proposal.resolution() == Resolution.PAID_ANOTHER_WAY
                || (proposal.resolution() == Resolution.DISMISS
                        && Holds.hasUnapprovedTransfer(sql, proposal.seen().jobId()));
    }

    private TransactionResult<ResolutionAnswer> checkAndStore(
            DSLContext sql,
            Proposal proposal,
            BiFunction<LockedRefund, ProposedResolution, TransactionResult<ResolutionAnswer>> then) {
        LockedRefund refund = LockedRefund.lock(sql, proposal.seen().jobId());
        ReviewResolutionsRecord same = ProposedResolution.same(sql, proposal);
        if (same != null && same.getAppliedAt() != null) {
            return TransactionResult.rollBack(new AlreadyApplied(same.getId(), refund.status()));
        }
        ResolutionAnswer refusal = refusal(refund, proposal);
        if (refusal != null) {
            return TransactionResult.rollBack(refusal);
        }
        return then.apply(
                refund,
                same == null || ProposedResolution.isReplaced(sql, same)
                        ? ProposedResolution.add(sql, proposal)
                        : new ProposedResolution(same.getId(), proposal));
    }

    /**
     * Applies another operator's proposal, unless a newer one has replaced it. Idempotent, also after a
     * {@link CommitUnknownException}.
     */
    public ResolutionAnswer approve(long id, String approver) {
        ReviewResolutionsRecord row = transactions.read(sql -> ProposedResolution.find(sql, id));
        if (row == null) {
            return new NotFound();
        }
        if (row.getProposedBy().equalsIgnoreCase(approver)) {
            return new OwnResolution();
        }
        // Only applied_at can have changed since this read. It is checked again under the refund's lock.
        return orAmbiguous(
                ProposedResolution.of(row, RefundState.MANUAL_REVIEW).proposal().moved(),
                () -> transactions.run(sql -> approveLocked(sql, id, row.getJobId(), approver)));
    }

    private TransactionResult<ResolutionAnswer> approveLocked(DSLContext sql, long id, long jobId, String approver) {
        LockedRefund refund = LockedRefund.lock(sql, jobId);
        ReviewResolutionsRecord row = ProposedResolution.find(sql, id);
        if (row == null || row.getAppliedAt() != null) {
            return TransactionResult.rollBack(row == null ? new NotFound() : new AlreadyApplied(id, refund.status()));
        }
        if (ProposedResolution.isReplaced(sql, row)) {
            return TransactionResult.rollBack(
                    new ReviewChanged(refund.state(), refund.status().attempt()));
        }
        RefundState seen = ProposedResolution.stateSeen(sql, row, refund.state());
        ProposedResolution proposed = ProposedResolution.of(row, seen);
        ResolutionAnswer refusal = refusal(refund, proposed.proposal());
        return refusal == null ? apply(refund, proposed, approver) : TransactionResult.rollBack(refusal);
    }

    private @Nullable ResolutionAnswer refusal(LockedRefund refund, Proposal proposal) {
        RefundJobsRecord job = refund.row;
        ProviderContract contract = contracts.apply(job.getProvider());
        return contract == null
                ? new ResolutionAnswer.ProviderUnknown(job.getProvider())
                : new ResolutionRules(refund.sql, job, refund.history(), contract).refusal(proposal);
    }

    private static TransactionResult<ResolutionAnswer> apply(
            LockedRefund refund, ProposedResolution proposed, @Nullable String approver) {
        write(refund, proposed, approver);
        return TransactionResult.commit(new Applied(proposed.id(), refund.status()));
    }

    // The operator gave a provider id that belongs to another refund. That is a refusal, not an error.
    private static ResolutionAnswer orAmbiguous(
            Proposal.@Nullable Moved moved, Supplier<ResolutionAnswer> transaction) {
        try {
            return transaction.get();
        } catch (DuplicateKeyException taken) {
            if (moved == null || !taken.isOn("uk_refund_jobs_provider_refund_id")) {
                throw taken;
            }
            return new Ambiguous(moved.providerRefundId());
        }
    }

    /** Writes a resolution that {@link ResolutionRules} has allowed under the same lock. */
    private static void write(LockedRefund refund, ProposedResolution proposed, @Nullable String approver) {
        Proposal proposal = proposed.proposal();
        RefundJobsRecord row = refund.row;
        proposed.markApplied(refund.sql, approver);
        if (proposal.resolution() == Resolution.DISMISS) {
            return;
        }
        Cause cause = Cause.of(proposal.resolution().word());
        String reason = proposal.grounds().reason();
        if (cause == Cause.CONFIRM_SUCCEEDED) {
            row.setProviderRefundId(providerRefundId(proposal.moved()));
            row.setFailureCode(null);
        } else if (cause == Cause.CONFIRM_NOTHING_MOVED || cause == Cause.PAID_ANOTHER_WAY) {
            row.setFailureCode(cause.word());
        } else {
            // An earlier send_again and its success may be among lost commits.
            boolean send = cause == Cause.SEND_AGAIN && !LostCommits.needsLookUp(refund.sql, row.getId());
            row.setNextAction((send ? NextAction.SEND : NextAction.RECONCILE).word());
            row.setNextRunAt(refund.now());
            // Callers see this column, so the operator's text goes only into the transition.
            row.setPendingReason("reviewed: " + cause.word());
            reason = row.getNextAction() + ": " + reason;
        }
        String actor = proposal.proposedBy() + (approver == null ? "" : ", approved by " + approver);
        Transitions.apply(refund, cause, actor, reason, moved(proposal, row));
        observe(refund.sql, proposed, row);
        if ((cause == Cause.CONFIRM_SUCCEEDED || cause == Cause.PAID_ANOTHER_WAY)
                && refund.sql.fetchExists(
                        PAYMENTS, Balances.is(row.getScope(), row.getPaymentId()), PAYMENTS.EXCESS_MINOR.gt(0L))) {
            Transactions.reportAfterCommit(refund.sql, new MetricEvent.Exceeded());
        }
    }

    private static String providerRefundId(Proposal.@Nullable Moved moved) {
        if (moved == null) {
            throw new IllegalStateException("confirm_succeeded without a provider_refund_id was stored");
        }
        return moved.providerRefundId();
    }

    private static Money moved(Proposal proposal, RefundJobsRecord job) {
        return proposal.moved() == null ? Jobs.amount(job) : proposal.moved().money(Jobs.amount(job));
    }

    /**
     * Stores the operator's evidence as an observation. This happens only when the resolution is applied, so that an
     * unapproved proposal never counts as proof. It is not marked unread, because this transaction acts on it.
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
            case CONFIRM_SUCCEEDED -> new Succeeded(providerRefundId(proposal.moved()));
            case CONFIRM_NOTHING_MOVED -> new Declined(proposal.resolution().word());
            case LOOK_UP_AGAIN, SEND_AGAIN, PAID_ANOTHER_WAY, DISMISS ->
                new Unknown(proposal.resolution().word());
        };
    }

    private static String payload(Proposal proposal) {
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        json.put("evidence", proposal.grounds().evidence());
        json.put("reason", proposal.grounds().reason());
        json.put("proposed_by", proposal.proposedBy());
        return json.toString();
    }
}

package dev.refundfence.store.review;

import dev.refundfence.refund.ProviderContract;
import dev.refundfence.refund.RefundState;
import dev.refundfence.schema.tables.records.RefundJobsRecord;
import dev.refundfence.schema.tables.records.ReviewResolutionsRecord;
import dev.refundfence.sql.CommitUnknownException;
import dev.refundfence.sql.DuplicateKeyException;
import dev.refundfence.sql.TransactionResult;
import dev.refundfence.store.database.Transactions;
import dev.refundfence.store.job.LockedRefund;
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
 * What people decide about refunds that the machine could not decide. Judged at the proposal and once more, from the locked row, when
 * it is applied: between the two lie minutes or days. Who may propose and approve is not asked here, except that nobody approves his
 * own. Thread-safe.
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
     * Stores the proposal, to be approved by another person. Refusals are not stored. May be repeated, also after a
     * {@link CommitUnknownException}: the same words of the same person about the same attempt are the same proposal,
     * until a newer one replaces it.
     */
    public ResolutionAnswer propose(Proposal proposal) {
        return transactions.run(sql ->
                ask(sql, proposal, (refund, stored) -> TransactionResult.commit(new AwaitingApproval(stored.id()))));
    }

    /** As {@link #propose}, and applies it at once: for what needs no second person. */
    public ResolutionAnswer applyAlone(Proposal proposal) {
        return orAmbiguous(
                proposal.moved(),
                () -> transactions.run(sql -> ask(sql, proposal, (refund, stored) -> apply(refund, stored, null))));
    }

    private TransactionResult<ResolutionAnswer> ask(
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

    /** Applies what somebody else proposed, unless a newer proposal has replaced it. May be repeated, also after a {@link CommitUnknownException}. */
    public ResolutionAnswer approve(long id, String approver) {
        ReviewResolutionsRecord row = transactions.read(sql -> ProposedResolution.find(sql, id));
        if (row == null) {
            return new NotFound();
        }
        // Ann and ann are one person, whatever she typed.
        if (row.getProposedBy().equalsIgnoreCase(approver)) {
            return new OwnResolution();
        }
        // Its refund, its words and its proposer never change; whether it was applied is asked again under the refund's
        // lock.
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
        ResolutionWrite.apply(refund, proposed, approver);
        return TransactionResult.commit(new Applied(proposed.id(), refund.status()));
    }

    // An id that another refund has is an answer and not a fault: a person mistook one refund for the other.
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
}

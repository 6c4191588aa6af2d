package dev.refundfence.engine.review;

import static dev.refundfence.engine.schema.Tables.REVIEW_RESOLUTIONS;

import dev.refundfence.core.Caller;
import dev.refundfence.core.Money;
import dev.refundfence.engine.db.DatabaseClock;
import dev.refundfence.engine.db.OperatorActions;
import dev.refundfence.engine.db.OperatorActions.Action;
import dev.refundfence.engine.db.OperatorActions.ActionTarget;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.refund.Jobs;
import dev.refundfence.engine.refund.RefundHistory;
import dev.refundfence.engine.review.rules.DecisionFacts;
import dev.refundfence.engine.review.rules.Proposal;
import dev.refundfence.engine.review.rules.Proposal.Details;
import dev.refundfence.engine.review.rules.ResolutionResult;
import dev.refundfence.engine.review.rules.StoredProposal;
import dev.refundfence.engine.review.rules.Subject;
import dev.refundfence.engine.schema.tables.records.ReviewResolutionsRecord;
import dev.refundfence.engine.types.MoneyEffect;
import dev.refundfence.engine.types.ProposalStatus;
import dev.refundfence.engine.types.Resolution;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** An operator's decision, waiting or applied: a row of {@code review_resolutions}. It changes only under its payment's lock. */
record ProposedResolution(ReviewResolutionsRecord row) {

    static ProposedResolution add(
            SubjectRows rows, DecisionFacts facts, Proposal proposal, String requestHash, MoneyEffect effect) {
        ReviewResolutionsRecord row = rows.tx().newRecord(REVIEW_RESOLUTIONS);
        RefundHistory job = rows.job();
        Details details = proposal.details();
        row.setCaller(rows.payment().getCaller());
        row.setPaymentId(rows.payment().getPaymentId());
        row.setJobId(job == null ? null : job.row().id());
        row.setAttempt(job == null ? null : job.row().attempt());
        row.setRequestHash(requestHash);
        row.setVersion(proposal.seenVersion());
        row.setStatus(ProposalStatus.WAITING);
        row.setResolution(proposal.resolution());
        Money amount = Objects.requireNonNull(facts.amountAtStake(details));
        Caller to = details.toCaller();
        row.setToCaller(to == null ? null : to.value());
        row.setEffect(effect.text(amount) + (to == null ? "" : " to " + to));
        row.setEffectKind(effect);
        row.setEffectMinor(amount.minor());
        row.setEffectCurrency(amount.currency());
        row.setProviderRefundId(details.providerRefundId());
        row.setMovedMinor(details.movedMinor());
        row.setMovedCurrency(details.movedCurrency());
        row.setOutflowId(details.outflow());
        row.setCaseId(details.caseId());
        row.setSeenMinor(
                switch (proposal.resolution()) {
                    case BOTH_OWED -> facts.externalMoneyOfNextPayout().minor();
                    case ALREADY_PAID -> facts.seenBeforeAlreadyPaidMinor();
                    default -> null;
                });
        row.setDisputeId(details.disputeId());
        row.setEvidence(proposal.justification().evidence());
        row.setReason(proposal.justification().reason());
        row.setProposedBy(proposal.proposedBy());
        row.setProposedAt(DatabaseClock.read(rows.tx()));
        row.insert();
        return new ProposedResolution(row);
    }

    static @Nullable ProposedResolution find(Tx tx, long id) {
        ReviewResolutionsRecord row = tx.fetchOne(REVIEW_RESOLUTIONS, REVIEW_RESOLUTIONS.ID.eq(id));
        return row == null ? null : new ProposedResolution(row);
    }

    Subject subject(Tx tx) {
        return row.getJobId() == null
                ? new Subject.OfPayment(new Caller(row.getCaller()), row.getPaymentId())
                : new Subject.OfRefund(Jobs.get(tx, row.getJobId()).key());
    }

    /** The row's present values, for the rules. */
    StoredProposal snapshot() {
        return new StoredProposal(
                row.getId(), row.getStatus(), row.getVersion(), row.getRequestHash(), row.getEffect());
    }

    Resolution resolution() {
        return row.getResolution();
    }

    /** Whether nobody has approved, rejected or replaced it. */
    boolean isAwaitingApproval() {
        return row.getStatus() == ProposalStatus.WAITING || row.getStatus() == ProposalStatus.REQUESTED;
    }

    /** The operator who proposed the decision or asked for the refund; null if a caller asked for it. */
    @Nullable
    String author(SubjectRows rows) {
        return resolution() == Resolution.SEND ? rows.refundRow().requestedBy() : row.getProposedBy();
    }

    void closeWithStatus(ProposalStatus status) {
        row.setStatus(status);
        row.update();
    }

    /** Why this approver may not approve the proposal; null if they may. {@code author} is null if a caller requested the refund. */
    ResolutionResult.@Nullable Rejected rejectionOfApprover(
            @Nullable String author, String approver, OperatorPermissions permissions) {
        if (approver.equalsIgnoreCase(author)) {
            return new ResolutionResult.Rejected(
                    ResolutionResult.Obstacle.SELF_APPROVAL,
                    "you cannot approve your own proposal or refund request; a different operator must approve it");
        }
        return author != null && isAwaitingApproval() && !permissions.hasRole(author, OperatorPermissions.Role.REVIEWER)
                ? new ResolutionResult.Rejected(
                        ResolutionResult.Obstacle.AUTHOR_REMOVED,
                        author
                                + " is no longer a reviewer, so their proposal cannot be approved; a current reviewer must propose it again")
                : null;
    }

    Details details() {
        return new Details(
                row.getProviderRefundId(),
                row.getMovedMinor(),
                row.getMovedCurrency(),
                row.getOutflowId(),
                row.getCaseId(),
                row.getDisputeId(),
                row.getToCaller() == null ? null : new Caller(row.getToCaller()));
    }

    void writeAuditLog(
            SubjectRows rows, DecisionFacts facts, OperatorActions.Kind kind, String operator, String reason) {
        RefundHistory job = rows.job();
        Money amount = facts.amountAtStake(details());
        ActionTarget about = job == null
                ? new ActionTarget(row.getCaller(), null, row.getPaymentId(), amount)
                : ActionTarget.refund(job.row().key(), amount);
        OperatorActions.record(
                rows.tx(), new Action(operator, kind, about, row.getResolution().word(), reason, row.getEvidence()));
    }

    /** {@code approver} is null if no approval was needed. */
    void markApplied(@Nullable String approver, Instant now) {
        row.setStatus(ProposalStatus.APPLIED);
        row.setApprovedBy(approver);
        row.setApprovedAt(approver == null ? null : now);
        row.setAppliedAt(now);
        row.update();
    }
}

package dev.refundfence.store.review;

import static dev.refundfence.schema.Tables.REFUND_TRANSITIONS;
import static dev.refundfence.schema.Tables.REVIEW_RESOLUTIONS;

import dev.refundfence.refund.Attempt;
import dev.refundfence.refund.ExpectedVersion;
import dev.refundfence.refund.RefundState;
import dev.refundfence.schema.tables.records.ReviewResolutionsRecord;
import dev.refundfence.store.database.DatabaseClock;
import org.jooq.DSLContext;
import org.jspecify.annotations.Nullable;

/** A stored proposal: a row of {@code review_resolutions}. Written under the refund's row lock. */
record ProposedResolution(long id, Proposal proposal) {

    /**
     * An identical earlier proposal by the same operator for the same attempt; null if none. Makes proposing
     * idempotent.
     */
    static @Nullable ReviewResolutionsRecord same(DSLContext sql, Proposal proposal) {
        Proposal.Moved moved = proposal.moved();
        return sql.selectFrom(REVIEW_RESOLUTIONS)
                .where(REVIEW_RESOLUTIONS.JOB_ID.eq(proposal.seen().jobId()))
                .and(REVIEW_RESOLUTIONS.ATTEMPT.eq(proposal.seen().attempt().number()))
                .and(REVIEW_RESOLUTIONS.RESOLUTION.eq(proposal.resolution().word()))
                .and(REVIEW_RESOLUTIONS.EVIDENCE.eq(proposal.grounds().evidence()))
                .and(REVIEW_RESOLUTIONS.REASON.eq(proposal.grounds().reason()))
                .and(REVIEW_RESOLUTIONS.PROVIDER_REFUND_ID.isNotDistinctFrom(
                        moved == null ? null : moved.providerRefundId()))
                .and(REVIEW_RESOLUTIONS.MOVED_MINOR.isNotDistinctFrom(moved == null ? null : moved.minor()))
                .and(REVIEW_RESOLUTIONS.MOVED_CURRENCY.isNotDistinctFrom(moved == null ? null : moved.currency()))
                .and(REVIEW_RESOLUTIONS.PROPOSED_BY.eq(proposal.proposedBy()))
                .orderBy(REVIEW_RESOLUTIONS.APPLIED_AT.isNull(), REVIEW_RESOLUTIONS.ID.desc())
                .limit(1)
                .fetchOne();
    }

    /** Whether its refund has a newer proposal. */
    static boolean isReplaced(DSLContext sql, ReviewResolutionsRecord row) {
        return sql.fetchExists(
                REVIEW_RESOLUTIONS,
                REVIEW_RESOLUTIONS.JOB_ID.eq(row.getJobId()).and(REVIEW_RESOLUTIONS.ID.gt(row.getId())));
    }

    static ProposedResolution add(DSLContext sql, Proposal proposal) {
        Proposal.Moved moved = proposal.moved();
        long id = sql.insertInto(REVIEW_RESOLUTIONS)
                .set(REVIEW_RESOLUTIONS.JOB_ID, proposal.seen().jobId())
                .set(REVIEW_RESOLUTIONS.ATTEMPT, proposal.seen().attempt().number())
                .set(REVIEW_RESOLUTIONS.RESOLUTION, proposal.resolution().word())
                .set(REVIEW_RESOLUTIONS.EVIDENCE, proposal.grounds().evidence())
                .set(REVIEW_RESOLUTIONS.REASON, proposal.grounds().reason())
                .set(REVIEW_RESOLUTIONS.PROVIDER_REFUND_ID, moved == null ? null : moved.providerRefundId())
                .set(REVIEW_RESOLUTIONS.MOVED_MINOR, moved == null ? null : moved.minor())
                .set(REVIEW_RESOLUTIONS.MOVED_CURRENCY, moved == null ? null : moved.currency())
                .set(REVIEW_RESOLUTIONS.PROPOSED_BY, proposal.proposedBy())
                .set(REVIEW_RESOLUTIONS.PROPOSED_AT, DatabaseClock.NOW)
                .returningResult(REVIEW_RESOLUTIONS.ID)
                .fetchSingle(REVIEW_RESOLUTIONS.ID);
        return new ProposedResolution(id, proposal);
    }

    static @Nullable ReviewResolutionsRecord find(DSLContext sql, long id) {
        return sql.selectFrom(REVIEW_RESOLUTIONS)
                .where(REVIEW_RESOLUTIONS.ID.eq(id))
                .fetchOne();
    }

    /**
     * The refund's state when this was proposed: the from-state of the first transition since, or else its current
     * state. The attempt does not show a change, because resolutions do not raise it.
     */
    static RefundState stateSeen(DSLContext sql, ReviewResolutionsRecord row, RefundState now) {
        String left = sql.select(REFUND_TRANSITIONS.FROM_STATE)
                .from(REFUND_TRANSITIONS)
                .where(REFUND_TRANSITIONS.JOB_ID.eq(row.getJobId()))
                .and(REFUND_TRANSITIONS.AT.gt(row.getProposedAt()))
                .orderBy(REFUND_TRANSITIONS.ID)
                .limit(1)
                .fetchOne(REFUND_TRANSITIONS.FROM_STATE);
        return left == null ? now : RefundState.of(left);
    }

    /** {@code state} is the refund's state when this was proposed. */
    static ProposedResolution of(ReviewResolutionsRecord row, RefundState state) {
        Resolution resolution = Resolution.of(row.getResolution());
        Proposal.Moved moved = resolution == Resolution.CONFIRM_SUCCEEDED
                ? new Proposal.Moved(row.getProviderRefundId(), row.getMovedMinor(), row.getMovedCurrency())
                : null;
        return new ProposedResolution(
                row.getId(),
                new Proposal(
                        new ExpectedVersion(row.getJobId(), state, new Attempt(row.getAttempt())),
                        resolution,
                        new Proposal.Grounds(row.getEvidence(), row.getReason()),
                        moved,
                        row.getProposedBy()));
    }

    /** Marks it as applied. {@code approver} is null if no approval was needed. */
    void markApplied(DSLContext sql, @Nullable String approver) {
        int rows = sql.update(REVIEW_RESOLUTIONS)
                .set(REVIEW_RESOLUTIONS.APPROVED_BY, approver)
                .set(REVIEW_RESOLUTIONS.APPROVED_AT, approver == null ? null : DatabaseClock.read(sql))
                .set(REVIEW_RESOLUTIONS.APPLIED_AT, DatabaseClock.NOW)
                .where(REVIEW_RESOLUTIONS.ID.eq(id))
                .and(REVIEW_RESOLUTIONS.APPLIED_AT.isNull())
                .execute();
        if (rows != 1) {
            throw new IllegalStateException("resolution " + id + " was applied twice under its refund's lock");
        }
    }
}

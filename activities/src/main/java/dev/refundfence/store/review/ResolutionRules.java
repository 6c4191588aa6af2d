package dev.refundfence.store.review;

import static dev.refundfence.schema.Tables.PROVIDER_OBSERVATIONS;
import static dev.refundfence.schema.Tables.REFUND_JOBS;

import dev.refundfence.refund.Attempt;
import dev.refundfence.refund.Money;
import dev.refundfence.refund.ProviderContract;
import dev.refundfence.refund.ProviderOutcome.Failed;
import dev.refundfence.refund.ProviderOutcome.Succeeded;
import dev.refundfence.refund.RefundFacts;
import dev.refundfence.refund.RefundState;
import dev.refundfence.schema.tables.ProviderObservations;
import dev.refundfence.schema.tables.records.RefundJobsRecord;
import dev.refundfence.store.database.DatabaseClock;
import dev.refundfence.store.evidence.ObservationLog;
import dev.refundfence.store.job.LostCommits;
import dev.refundfence.store.job.RefundHistory;
import dev.refundfence.store.review.ResolutionAnswer.KeyTooOld;
import dev.refundfence.store.review.ResolutionAnswer.ReviewChanged;
import dev.refundfence.store.review.ResolutionAnswer.TooEarly;
import dev.refundfence.store.review.Reviews.OpenReview;
import java.time.Duration;
import org.jooq.DSLContext;
import org.jooq.Records;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/** Whether a resolution may be applied now, with the refund's row locked. */
record ResolutionRules(DSLContext sql, RefundJobsRecord job, RefundHistory history, ProviderContract contract) {

    /** Why not; null if it may. What looking again cures comes first, then what waiting cures, then what nothing cures. */
    @Nullable
    ResolutionAnswer refusal(Proposal proposal) {
        if (!isAsSeen(proposal) || isUnheard(proposal.resolution()) || lacksProof(proposal)) {
            return new ReviewChanged(state(), new Attempt(job.getAttempt()));
        }
        if (!proposal.resolution().restsOnSilence()) {
            return overlookedMismatch(proposal.moved());
        }
        RefundFacts facts = history.facts(job);
        if (!facts.hasSendInDoubt(contract) && facts.hasDeclinedSend()) {
            // Every send was answered with a refusal: there is nothing to wait for. But a later send may be among lost
            // commits.
            boolean inDoubt = proposal.resolution() == Resolution.CONFIRM_NOTHING_MOVED
                    && (history.serverChanged() || LostCommits.needsLookUp(sql, job.getId()));
            return inDoubt ? new ResolutionAnswer.LookUpFirst() : null;
        }
        Duration untilArrived = DatabaseClock.between(
                history.now(),
                facts.lastSendBegunAt()
                        .map(begun -> begun.plus(contract.timeLimits().maxInFlight()))
                        .orElse(null));
        if (untilArrived.isPositive()) {
            return new TooEarly(untilArrived);
        }
        boolean sends = proposal.resolution() == Resolution.SEND_AGAIN;
        return sends && facts.isKeyTooOld(contract, history.now()) ? new KeyTooOld() : null;
    }

    // A person may overrule the currency in the provider's answer, but only by naming one.
    private @Nullable ResolutionAnswer overlookedMismatch(Proposal.@Nullable Moved moved) {
        if (moved == null || moved.currency() != null) {
            return null;
        }
        Money told = sql.select(PROVIDER_OBSERVATIONS.AMOUNT_MINOR, PROVIDER_OBSERVATIONS.CURRENCY)
                .from(PROVIDER_OBSERVATIONS)
                .where(ObservationLog.isAbout(job.getId()))
                .and(PROVIDER_OBSERVATIONS.PROVIDER_REFUND_ID.eq(moved.providerRefundId()))
                .and(PROVIDER_OBSERVATIONS.VERIFIED.isTrue())
                .and(PROVIDER_OBSERVATIONS.AMOUNT_MINOR.gt(0L))
                .orderBy(PROVIDER_OBSERVATIONS.ID.desc())
                .limit(1)
                .fetchOne(Records.mapping(Money::new));
        return told == null || told.currency().equals(job.getCurrency())
                ? null
                : new ResolutionAnswer.OtherMoneyMoved(told);
    }

    private RefundState state() {
        return RefundState.of(job.getState());
    }

    private boolean isAsSeen(Proposal proposal) {
        boolean open = switch (proposal.resolution()) {
            case DISMISS ->
                sql.fetchExists(
                        REFUND_JOBS,
                        REFUND_JOBS.ID.eq(job.getId()),
                        Reviews.hasOpenAlert(OpenReview.LATE_EVIDENCE_UNCONFIRMED));
            case CONFIRM_SUCCEEDED -> state() == RefundState.MANUAL_REVIEW || state() == RefundState.FAILED;
            case CONFIRM_NOTHING_MOVED, LOOK_UP_AGAIN, SEND_AGAIN -> state() == RefundState.MANUAL_REVIEW;
        };
        return open
                && state() == proposal.seen().state()
                && job.getAttempt() == proposal.seen().attempt().number();
    }

    // Unread evidence may be the very proof that money moved.
    private boolean isUnheard(Resolution resolution) {
        return resolution.restsOnSilence() && !history.unread().isEmpty();
    }

    // A failure was a proof too. Only the provider's own verified word about this very refund outweighs it, and a
    // person's word alone does not.
    private boolean lacksProof(Proposal proposal) {
        Proposal.Moved moved = proposal.moved();
        return state() == RefundState.FAILED && moved != null && !isProven(moved.providerRefundId());
    }

    // A refund that failed after its success was heard gave its money back.
    private boolean isProven(String providerRefundId) {
        ProviderObservations later = PROVIDER_OBSERVATIONS.as("later");
        return sql.fetchExists(
                PROVIDER_OBSERVATIONS,
                ObservationLog.isAbout(job.getId())
                        .and(PROVIDER_OBSERVATIONS.OUTCOME.eq(new Succeeded("").word()))
                        .and(PROVIDER_OBSERVATIONS.VERIFIED.isTrue())
                        .and(PROVIDER_OBSERVATIONS.PROVIDER_REFUND_ID.eq(providerRefundId))
                        .andNotExists(DSL.selectOne()
                                .from(later)
                                .where(later.PROVIDER.eq(PROVIDER_OBSERVATIONS.PROVIDER))
                                .and(later.PROVIDER_ACCOUNT.eq(PROVIDER_OBSERVATIONS.PROVIDER_ACCOUNT))
                                .and(later.PROVIDER_REFUND_ID.eq(providerRefundId))
                                .and(later.OUTCOME.eq(new Failed("", "").word()))
                                .and(later.VERIFIED.isTrue())
                                .and(later.ID.gt(PROVIDER_OBSERVATIONS.ID))));
    }
}

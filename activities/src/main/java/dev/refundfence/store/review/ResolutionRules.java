package dev.refundfence.store.review;

import static dev.refundfence.schema.Tables.PROVIDER_OBSERVATIONS;
import static dev.refundfence.schema.Tables.REFUND_JOBS;
import static dev.refundfence.schema.Tables.REFUND_TRANSITIONS;

import dev.refundfence.refund.Attempt;
import dev.refundfence.refund.Cause;
import dev.refundfence.refund.Money;
import dev.refundfence.refund.ProviderContract;
import dev.refundfence.refund.ProviderOutcome;
import dev.refundfence.refund.ProviderOutcome.Failed;
import dev.refundfence.refund.ProviderOutcome.Succeeded;
import dev.refundfence.refund.RefundFacts;
import dev.refundfence.refund.RefundState;
import dev.refundfence.schema.tables.ProviderObservations;
import dev.refundfence.schema.tables.records.RefundJobsRecord;
import dev.refundfence.store.database.DatabaseClock;
import dev.refundfence.store.evidence.Observation;
import dev.refundfence.store.evidence.ObservationLog;
import dev.refundfence.store.job.Holds;
import dev.refundfence.store.job.Jobs;
import dev.refundfence.store.job.LostCommits;
import dev.refundfence.store.job.RefundHistory;
import dev.refundfence.store.payment.ReportedRefunds;
import dev.refundfence.store.review.ResolutionAnswer.KeyTooOld;
import dev.refundfence.store.review.ResolutionAnswer.ReviewChanged;
import dev.refundfence.store.review.ResolutionAnswer.TooEarly;
import dev.refundfence.store.review.Reviews.OpenReview;
import java.time.Duration;
import java.util.List;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Records;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/** Decides whether a resolution may be applied now. The refund's row must be locked. */
record ResolutionRules(DSLContext sql, RefundJobsRecord job, RefundHistory history, ProviderContract contract) {

    /**
     * The refusal; null if the resolution is allowed. An outdated view is reported first, then a wait, then a permanent
     * refusal.
     */
    @Nullable
    ResolutionAnswer refusal(Proposal proposal) {
        if (!isAsSeen(proposal) || isBlockedByUnreadEvidence(proposal.resolution()) || lacksProof(proposal)) {
            return new ReviewChanged(state(), new Attempt(job.getAttempt()));
        }
        if (!proposal.resolution().assumesNothingMoved()) {
            ResolutionAnswer other = otherOutsideRefund(proposal.moved());
            return other == null ? currencyMismatch(proposal.moved()) : other;
        }
        RefundFacts facts = history.facts(job);
        if (!facts.hasSendInDoubt(contract) && facts.hasDeclinedSend()) {
            // Every send was declined, so none is in flight. But a later send may be among lost commits.
            boolean inDoubt = state() == RefundState.MANUAL_REVIEW
                    && proposal.resolution() != Resolution.SEND_AGAIN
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

    // Booked as this refund, an outside refund stops counting. So its payment and its amount must be the same.
    private @Nullable ResolutionAnswer otherOutsideRefund(Proposal.@Nullable Moved moved) {
        if (moved == null) {
            return null;
        }
        var row = new ReportedRefunds(sql, job.getProvider(), job.getProviderAccount()).find(moved.providerRefundId());
        if (row == null || !ReportedRefunds.state(row).counts()) {
            return null;
        }
        List<String> payments = ReportedRefunds.paymentIds(row);
        if (!payments.isEmpty() && !payments.contains(history.providerPaymentId())) {
            return new ResolutionAnswer.Ambiguous(moved.providerRefundId());
        }
        Money reported = ReportedRefunds.amount(row);
        return reported == null || reported.equals(moved.money(Jobs.amount(job)))
                ? null
                : new ResolutionAnswer.OtherMoneyMoved(reported);
    }

    // An operator may overrule the currency that the provider reported, but only by naming a currency.
    private @Nullable ResolutionAnswer currencyMismatch(Proposal.@Nullable Moved moved) {
        if (moved == null || moved.currency() != null) {
            return null;
        }
        Money reported = sql.select(PROVIDER_OBSERVATIONS.AMOUNT_MINOR, PROVIDER_OBSERVATIONS.CURRENCY)
                .from(PROVIDER_OBSERVATIONS)
                .where(ObservationLog.isAbout(job.getId()))
                .and(PROVIDER_OBSERVATIONS.PROVIDER_REFUND_ID.eq(moved.providerRefundId()))
                .and(PROVIDER_OBSERVATIONS.VERIFIED.isTrue())
                .and(PROVIDER_OBSERVATIONS.AMOUNT_MINOR.gt(0L))
                .orderBy(PROVIDER_OBSERVATIONS.ID.desc())
                .limit(1)
                .fetchOne(Records.mapping(Money::new));
        return reported == null || reported.currency().equals(job.getCurrency())
                ? null
                : new ResolutionAnswer.OtherMoneyMoved(reported);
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
                        Reviews.hasOpenAlert(OpenReview.LATE_EVIDENCE_UNCONFIRMED)
                                .or(Reviews.IS_PAID_BOTH_WAYS)
                                .or(Holds.HAS_UNAPPROVED_TRANSFER));
            case PAID_ANOTHER_WAY -> isStillOwed();
            case CONFIRM_SUCCEEDED -> state() == RefundState.MANUAL_REVIEW || state() == RefundState.FAILED;
            case CONFIRM_NOTHING_MOVED, LOOK_UP_AGAIN, SEND_AGAIN -> state() == RefundState.MANUAL_REVIEW;
        };
        return open
                && state() == proposal.seen().state()
                && job.getAttempt() == proposal.seen().attempt().number();
    }

    // A refund that was refused at acceptance was never owed.
    private boolean isStillOwed() {
        boolean unpaid = switch (state()) {
            case MANUAL_REVIEW -> !isProven(DSL.noCondition()) && !mayBePaying();
            case FAILED -> !isProven(DSL.noCondition());
            case RETURNED -> true;
            case READY, RUNNING, SUCCEEDED, CANCELLED -> false;
        };
        return unpaid
                && !sql.fetchExists(
                        REFUND_TRANSITIONS,
                        REFUND_TRANSITIONS.JOB_ID.eq(job.getId()),
                        REFUND_TRANSITIONS.CAUSE.in(Cause.REFUSED.word(), Cause.PAID_ANOTHER_WAY.word()));
    }

    // Closing the refund would end the look-ups that show how this ends.
    private boolean mayBePaying() {
        List<ProviderOutcome> proofs = history.observations().stream()
                .filter(Observation::verified)
                .map(Observation::outcome)
                .toList();
        boolean failed = proofs.stream().anyMatch(Failed.class::isInstance);
        return proofs.stream()
                .anyMatch(proof -> proof instanceof ProviderOutcome.Mismatch
                        || proof instanceof ProviderOutcome.Ambiguous
                        || (proof instanceof ProviderOutcome.Pending && !failed));
    }

    // Unread evidence may prove that money moved.
    private boolean isBlockedByUnreadEvidence(Resolution resolution) {
        return resolution.assumesNothingMoved() && !history.unread().isEmpty();
    }

    // The failure was proven, so overruling it takes verified evidence that this provider refund succeeded.
    private boolean lacksProof(Proposal proposal) {
        Proposal.Moved moved = proposal.moved();
        return state() == RefundState.FAILED
                && moved != null
                && !isProven(PROVIDER_OBSERVATIONS.PROVIDER_REFUND_ID.eq(moved.providerRefundId()));
    }

    // A verified failure after the success means that the money was returned.
    private boolean isProven(Condition which) {
        ProviderObservations later = PROVIDER_OBSERVATIONS.as("later");
        return sql.fetchExists(
                PROVIDER_OBSERVATIONS,
                ObservationLog.isAbout(job.getId())
                        .and(PROVIDER_OBSERVATIONS.OUTCOME.eq(new Succeeded("").word()))
                        .and(PROVIDER_OBSERVATIONS.VERIFIED.isTrue())
                        .and(which)
                        .andNotExists(DSL.selectOne()
                                .from(later)
                                .where(later.PROVIDER.eq(PROVIDER_OBSERVATIONS.PROVIDER))
                                .and(later.PROVIDER_ACCOUNT.eq(PROVIDER_OBSERVATIONS.PROVIDER_ACCOUNT))
                                .and(later.PROVIDER_REFUND_ID.eq(PROVIDER_OBSERVATIONS.PROVIDER_REFUND_ID))
                                .and(later.OUTCOME.eq(new Failed("", "").word()))
                                .and(later.VERIFIED.isTrue())
                                .and(later.ID.gt(PROVIDER_OBSERVATIONS.ID))));
    }
}

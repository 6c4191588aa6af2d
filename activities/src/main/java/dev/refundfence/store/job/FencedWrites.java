package dev.refundfence.store.job;

import static dev.refundfence.schema.Tables.REFUND_ATTEMPTS;
import static dev.refundfence.schema.Tables.REFUND_JOBS;

import dev.refundfence.refund.Bounded;
import dev.refundfence.refund.CallReport.Verdict;
import dev.refundfence.refund.Cause;
import dev.refundfence.refund.Decision;
import dev.refundfence.refund.Fence;
import dev.refundfence.refund.NextAction;
import dev.refundfence.refund.OperatorText;
import dev.refundfence.refund.ProviderContract;
import dev.refundfence.refund.ProviderEvent;
import dev.refundfence.refund.ProviderOutcome;
import dev.refundfence.refund.RefundPolicy;
import dev.refundfence.refund.ReviewReason;
import dev.refundfence.refund.VerifyDecision;
import dev.refundfence.refund.VerifyPolicy;
import dev.refundfence.refund.WriteAnswer;
import dev.refundfence.schema.tables.records.RefundJobsRecord;
import dev.refundfence.sql.CommitUnknownException;
import dev.refundfence.sql.DuplicateKeyException;
import dev.refundfence.sql.TransactionResult;
import dev.refundfence.store.database.DatabaseClock;
import dev.refundfence.store.database.MetricEvent;
import dev.refundfence.store.database.Transactions;
import dev.refundfence.store.evidence.EvidenceFold;
import dev.refundfence.store.evidence.Observation;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.jooq.DSLContext;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The one write that ends a claim: locks the refund under the fence, evaluates all stored evidence, and applies the
 * decision. The fence is its only input, so it does not matter which worker runs it. Idempotent, also after a
 * {@link CommitUnknownException}. Thread-safe.
 */
public final class FencedWrites {
    private static final Logger LOG = LoggerFactory.getLogger(FencedWrites.class);
    private static final int PENDING_REASON_LENGTH = 255;
    private static final int FAILURE_CODE_LENGTH = 128;

    private final Transactions transactions;
    private final String worker;
    private final Function<String, @Nullable ProviderContract> contracts;

    /**
     * {@code worker} is recorded as the actor of transitions. {@code contracts} returns null for a provider that is not
     * configured.
     */
    public FencedWrites(
            Transactions transactions, String worker, Function<String, @Nullable ProviderContract> contracts) {
        this.transactions = transactions;
        this.worker = worker;
        this.contracts = contracts;
    }

    /** Decides, writes and ends the claim. */
    public WriteAnswer write(Fence fence) {
        return write(fence, FencedWrites::decideOpen, FencedWrites::decideClosed);
    }

    /** Lets tests force a decision. */
    WriteAnswer write(Fence fence, Policy<Decision> open, Policy<VerifyDecision> closed) {
        WriteAnswer answer;
        try {
            answer = transactions.run(sql -> write(sql, fence, open, closed));
        } catch (DuplicateKeyException taken) {
            if (!taken.isOn("uk_refund_jobs_provider_refund_id")) {
                throw taken;
            }
            Decision review = new Decision.Review(
                    ReviewReason.AMBIGUOUS_LOOKUP,
                    Decision.Why.because("the provider's refund belongs to another refund already"));
            answer = transactions.run(sql -> write(sql, fence, (refund, contract) -> review, closed));
        }
        transactions.report(new MetricEvent.WriteRequested(answer));
        return answer;
    }

    private TransactionResult<WriteAnswer> write(
            DSLContext sql, Fence fence, Policy<Decision> open, Policy<VerifyDecision> closed) {
        LockedRefund refund = LockedRefund.lock(sql, fence);
        if (refund == null) {
            return TransactionResult.rollBack(alreadyEnded(sql, fence));
        }
        ProviderContract contract = contract(refund);
        refund.row.setNotBefore(notBefore(refund, contract));
        String decided = refund.state().isClosed()
                ? apply(refund, closed.decide(refund, contract))
                : apply(refund, open.decide(refund, contract));
        return TransactionResult.commit(new WriteAnswer(WriteAnswer.Result.APPLIED, refund.status(), decided));
    }

    /** What {@link #write} would do now. Changes nothing. */
    public Verdict preview(Fence fence) {
        return transactions.read(sql -> {
            LockedRefund refund = LockedRefund.lock(sql, fence);
            if (refund == null) {
                return Verdict.RESCHEDULE;
            }
            return refund.state().isClosed()
                    ? Verdict.of(decideClosed(refund, contract(refund)))
                    : Verdict.of(decideOpen(refund, contract(refund)));
        });
    }

    interface Policy<T> {
        T decide(LockedRefund refund, ProviderContract contract);
    }

    private ProviderContract contract(LockedRefund refund) {
        String provider = refund.row.getProvider();
        ProviderContract contract = contracts.apply(provider);
        if (contract == null) {
            throw new IllegalStateException(
                    "provider " + provider + " is not configured here: set refunds.providers." + provider);
        }
        return contract;
    }

    static Decision decideOpen(LockedRefund refund, ProviderContract contract) {
        RefundHistory history = refund.history();
        ProviderOutcome outcome = EvidenceFold.fold(history.observations(), history.lastOutcome());
        Decision decision = RefundPolicy.decide(history.facts(refund.row), outcome, contract, history.now());
        // The server was adopted after this claim. An earlier run of this write and the send after it may be among the
        // lost commits, so look up first.
        boolean stale = history.adoptedAt() != null
                && history.adoptedAt().isAfter(history.claims().getLast().call().claimedAt());
        return stale && decision instanceof Decision.Reschedule next
                ? new Decision.Reschedule(NextAction.RECONCILE, next.after(), next.why())
                : decision;
    }

    static VerifyDecision decideClosed(LockedRefund refund, ProviderContract contract) {
        RefundHistory history = refund.history();
        Set<Observation> unread = history.unread().keySet();
        var closed = new VerifyPolicy.Closed(
                refund.state(),
                refund.row.getProviderRefundId(),
                (int) history.claims().stream()
                        .filter(claim -> claim.kind().equals(RefundHistory.VERIFY))
                        .count(),
                history.unread().values().stream()
                        .min(Comparator.naturalOrder())
                        .orElse(null),
                VerifyPolicy.successes(
                        history.observations().stream()
                                .map(Observation::outcome)
                                .toList(),
                        outcomes(history.observations(), true),
                        contract));
        var evidence =
                new VerifyPolicy.Evidence(history.lastOutcome(), outcomes(unread, true), outcomes(unread, false));
        return VerifyPolicy.decide(closed, evidence, contract, history.now());
    }

    private static List<ProviderOutcome> outcomes(Collection<Observation> observations, boolean verified) {
        return observations.stream()
                .filter(observation -> observation.verified() == verified)
                .map(Observation::outcome)
                .toList();
    }

    /** Evidence causes at most one look-up per polling interval, and none before the provider's Retry-After. */
    private static Instant notBefore(LockedRefund refund, ProviderContract contract) {
        RefundHistory history = refund.history();
        RefundHistory.Claim claim = history.claims().getLast();
        boolean causedByEvidence =
                history.unread().values().stream().anyMatch(claim.call().claimedAt()::isAfter);
        Duration interval = causedByEvidence ? contract.timeLimits().polling().getFirst() : Duration.ZERO;
        return nextCall(refund, interval);
    }

    /**
     * The earliest time for the next call: after {@code wait} and the provider's Retry-After. If a proof made this
     * claim run early, the wait that it skipped still applies.
     */
    private static Instant nextCall(LockedRefund refund, Duration wait) {
        Duration skipped = EvidenceRule.hasUnreadProof(refund)
                ? DatabaseClock.between(refund.now(), refund.row.original(REFUND_JOBS.NOT_BEFORE))
                : Duration.ZERO;
        Duration retryAfter = refund.history().claims().getLast().retryAfter();
        return refund.now().plus(Collections.max(List.of(wait, skipped, retryAfter)));
    }

    private String apply(LockedRefund refund, Decision decision) {
        RefundJobsRecord row = refund.row;
        switch (decision) {
            case Decision.Complete(String providerRefundId) -> {
                row.setProviderRefundId(providerRefundId);
                Transitions.apply(refund, Cause.COMPLETED, worker, providerRefundId);
            }
            case Decision.Reschedule(NextAction next, Duration after, Decision.Why why) -> {
                row.setNextAction(next.word());
                row.setNextRunAt(nextCall(refund, after).truncatedTo(ChronoUnit.MICROS));
                explain(row, why);
                Transitions.apply(refund, Cause.RESCHEDULED, worker, next.word() + ": " + why.text());
            }
            case Decision.Fail(String code) -> {
                row.setFailureCode(Bounded.text(code, FAILURE_CODE_LENGTH));
                Transitions.apply(refund, Cause.FAILED, worker, code);
            }
            case Decision.Review(ReviewReason reason, Decision.Why why) -> {
                row.setReviewReason(reason.word());
                explain(row, why);
                Transitions.apply(refund, Cause.REVIEW, worker, reason.word() + ": " + why.text());
            }
        }
        return OperatorText.decision(decision);
    }

    private String apply(LockedRefund refund, VerifyDecision end) {
        RefundHistory history = refund.history();
        if (end instanceof VerifyDecision.Returned(String code)) {
            refund.row.setFailureCode(Bounded.text(code, FAILURE_CODE_LENGTH));
            Transitions.apply(refund, Cause.RETURNED, worker, code);
        } else if (end instanceof VerifyDecision.Unconfirmed(Duration after)) {
            refund.endClaim(end.word());
            refund.row.setNextRunAt(Collections.max(List.of(refund.now().plus(after), refund.row.getNotBefore())));
            refund.update();
        } else {
            refund.endClaim(end.word());
            refund.row.setNextRunAt(null);
            // A change reported after the claim may be newer than the look-up's reply, so it stays unread.
            Instant claimedAt = history.claims().getLast().call().claimedAt();
            EvidenceRule.leaveUnread(
                    refund,
                    history.unread().keySet().stream()
                            .filter(observation -> observation.outcome().equals(ProviderEvent.CHANGED)
                                    && observation.receivedAt().isAfter(claimedAt))
                            .toList());
            refund.update();
        }
        Transactions.afterCommit(refund.sql, () -> log(refund.row.getId(), end));
        return OperatorText.decision(end);
    }

    private static void explain(RefundJobsRecord row, Decision.Why why) {
        row.setPendingReason(Bounded.text(why.text(), PENDING_REASON_LENGTH));
        if (why.providerRefundId() != null) {
            row.setProviderRefundId(why.providerRefundId());
        }
    }

    // The runbook finds these lines by their first word.
    private static void log(long jobId, VerifyDecision end) {
        String what = "job " + jobId + ": " + OperatorText.decision(end);
        switch (end) {
            case VerifyDecision.Returned b ->
                LOG.warn("refund_returned: {}; the payment's balance is open again", what);
            case VerifyDecision.Confirmed c -> LOG.error("succeeded_after_failed: {} with confirm_succeeded", what);
            case VerifyDecision.PaidTwice p -> LOG.error("paid_twice: {}", what);
            case VerifyDecision.GivenUp g -> LOG.error("late_evidence_unconfirmed: {}", what);
            case VerifyDecision.Refuted r -> LOG.info("{}", what);
            case VerifyDecision.Unconfirmed u -> LOG.info("{}", what);
        }
    }

    /** The claim's record shows whether it has already written or was superseded. */
    private static WriteAnswer alreadyEnded(DSLContext sql, Fence fence) {
        String endedAs = sql.select(REFUND_ATTEMPTS.ENDED_AS)
                .from(REFUND_ATTEMPTS)
                .where(REFUND_ATTEMPTS.JOB_ID.eq(fence.jobId()))
                .and(REFUND_ATTEMPTS.ATTEMPT.eq(fence.attempt().number()))
                .and(REFUND_ATTEMPTS.CLAIM_ID.eq(fence.claimId().toString()))
                .fetchOne(REFUND_ATTEMPTS.ENDED_AS);
        if (endedAs == null
                || endedAs.equals(Cause.TAKEN_OVER.word())
                || endedAs.equals(Cause.CONFIRM_SUCCEEDED.word())) {
            return WriteAnswer.SUPERSEDED;
        }
        return new WriteAnswer(
                WriteAnswer.Result.ALREADY_APPLIED,
                LockedRefund.lock(sql, fence.jobId()).status(),
                endedAs);
    }
}

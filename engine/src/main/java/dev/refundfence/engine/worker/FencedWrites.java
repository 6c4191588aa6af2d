package dev.refundfence.engine.worker;

import static dev.refundfence.engine.schema.Tables.REFUND_ATTEMPTS;

import dev.refundfence.core.NextAction;
import dev.refundfence.engine.books.PaymentReads;
import dev.refundfence.engine.db.DatabaseClock;
import dev.refundfence.engine.db.MetricEvent;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.evidence.OutcomeReader;
import dev.refundfence.engine.evidence.OutflowRecorder;
import dev.refundfence.engine.refund.ClaimedRefund;
import dev.refundfence.engine.refund.LockedRefund;
import dev.refundfence.engine.refund.OutcomeColumns;
import dev.refundfence.engine.refund.RefundHistory;
import dev.refundfence.engine.refund.Schedule;
import dev.refundfence.engine.refund.StaleFenceException;
import dev.refundfence.engine.refund.rules.Decision;
import dev.refundfence.engine.refund.rules.RefundPolicy;
import dev.refundfence.engine.types.ProviderDirectory;
import dev.refundfence.engine.types.TransitionCause;
import dev.refundfence.engine.types.WaitsFor;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ReviewReason;
import dev.refundfence.provider.StopReason;
import dev.refundfence.refund.CallReport.Verdict;
import dev.refundfence.refund.Fence;
import dev.refundfence.refund.RefundState;
import dev.refundfence.refund.WriteResult;
import dev.refundfence.sql.CommitUnknownException;
import dev.refundfence.sql.DuplicateKeyException;
import dev.refundfence.sql.TransactionResult;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Objects;

/**
 * The write that ends a claim. It locks the refund if the claim's {@link Fence} is still current, gets its outcome from
 * {@link OutcomeReader}, and writes what {@link RefundPolicy} decides. {@link OutflowRecorder} records the money in the same transaction.
 *
 * <p>The write reads everything it needs from the database, so any worker can run it. It is idempotent, so it can be repeated after a
 * {@link CommitUnknownException}. Thread-safe.
 */
public final class FencedWrites {

    private final Transactions transactions;
    private final String worker;
    private final ProviderDirectory providers;

    /**
     * {@code worker} is recorded as the actor of transitions.
     */
    public FencedWrites(Transactions transactions, String worker, ProviderDirectory providers) {
        this.transactions = transactions;
        this.worker = worker;
        this.providers = providers;
    }

    /**
     * Decides what happens next to the refund. If the decision is of the {@code expected} kind, writes it and ends the claim. Otherwise
     * writes nothing, and returns the kind of decision that now applies, so that the workflow can run that step instead.
     */
    public WriteResult write(Fence fence, Verdict expected) {
        return write(fence, expected, FencedWrites::decide);
    }

    /** Lets tests force a decision. */
    WriteResult write(Fence fence, Verdict expected, Decider decider) {
        WriteResult writeResult;
        try {
            writeResult = transactions.run(tx -> write(tx, fence, expected, decider));
        } catch (DuplicateKeyException | OutflowRecorder.OutflowOfAnotherRefundException taken) {
            if (taken instanceof DuplicateKeyException key && !key.violatesKey("uk_refund_jobs_provider_refund_id")) {
                throw taken;
            }
            Decision review = new Decision.ManualReview(
                    ReviewReason.OUTCOME_UNKNOWN,
                    Decision.Explanation.because("the provider refund ID already belongs to another refund"));
            writeResult = transactions.run(tx -> write(tx, fence, expected, (refund, contract) -> review));
        }
        transactions.report(new MetricEvent.ResultWriteRequested(writeResult));
        return writeResult;
    }

    private TransactionResult<WriteResult> write(Tx tx, Fence fence, Verdict expected, Decider decider) {
        try {
            return write(ClaimedRefund.lock(tx, fence), expected, decider);
        } catch (StaleFenceException ended) {
            return TransactionResult.rollBack(resultForEndedClaim(tx, fence, expected));
        }
    }

    private TransactionResult<WriteResult> write(ClaimedRefund claimed, Verdict expected, Decider decider) {
        LockedRefund refund = claimed.refund;
        ProviderContract contract = contract(refund);

        Decision decision = decider.decide(refund, contract);

        Instant leaseUntil = Objects.requireNonNull(refund.row().leaseUntil());
        apply(claimed, decision, contract);
        // Compare only after writing, because only the write can discover that the provider refund ID belongs to
        // another refund, which turns the decision into a review. If we compared first, the step "manualReview" would
        // never discover that, and would send the workflow back to "complete" forever.
        if (decision.verdict() != expected) {
            return TransactionResult.rollBack(WriteResult.verdictChanged(decision.verdict()));
        }
        PaymentReads.afterClaimEnded(refund.payment, leaseUntil, refund.state() == RefundState.SUCCEEDED);

        return TransactionResult.commit(
                new WriteResult(WriteResult.Status.APPLIED, refund.status(), decision.text(), null));
    }

    /** Returns the kind of decision that {@link #write} would make now. Changes nothing. */
    public Verdict preview(Fence fence) {
        try {
            return transactions.read(tx -> {
                LockedRefund refund = ClaimedRefund.lock(tx, fence).refund;
                return decide(refund, contract(refund)).verdict();
            });
        } catch (StaleFenceException ended) {
            return Verdict.RESCHEDULE;
        }
    }

    interface Decider {
        Decision decide(LockedRefund refund, ProviderContract contract);
    }

    private ProviderContract contract(LockedRefund refund) {
        String provider = refund.row().provider();
        ProviderContract contract = providers.contract(provider);
        if (contract == null) {
            throw new IllegalStateException(
                    "provider " + provider + " is not configured here: set refunds.providers." + provider);
        }
        return contract;
    }

    static Decision decide(LockedRefund refund, ProviderContract contract) {
        RefundHistory history = refund.history();
        ProviderOutcome outcome = OutcomeReader.outcomeToDecideOn(refund, contract);
        Decision decision = RefundPolicy.decide(history.facts(), outcome, contract, history.now());
        return history.hasHintSinceCallBegan()
                ? RefundPolicy.withLookupForNewHint(
                        decision, Duration.between(history.now(), earliestLookupAt(refund, contract)))
                : decision;
    }

    /**
     * The earliest time at which a new provider report may trigger a lookup. The lookup waits for the provider's Retry-After. If a report
     * was already waiting when this claim started, the lookup also waits for the contract's first polling interval.
     */
    private static Instant earliestLookupAt(LockedRefund refund, ProviderContract contract) {
        RefundHistory history = refund.history();
        RefundHistory.Claim claim = history.claims().getLast();
        boolean causedByEvidence =
                history.unread().values().stream().anyMatch(claim.call().claimedAt()::isAfter);
        Duration interval = causedByEvidence ? contract.timeLimits().polling().getFirst() : Duration.ZERO;
        return earliestNextCall(refund, interval);
    }

    /**
     * The earliest time for the next call, which is after both {@code wait} and the provider's Retry-After. A refund can be claimed before
     * its {@code not_before} time when a report proves its outcome. The next call then still waits for that time.
     */
    private static Instant earliestNextCall(LockedRefund refund, Duration wait) {
        Duration skipped = refund.history().hasUnevaluatedFinalOutcome()
                ? DatabaseClock.timeLeft(refund.now(), refund.row().notBefore())
                : Duration.ZERO;
        Duration retryAfter = refund.history().claims().getLast().retryAfter();
        return refund.now().plus(Collections.max(List.of(wait, skipped, retryAfter)));
    }

    private void apply(ClaimedRefund claimed, Decision decision, ProviderContract contract) {
        LockedRefund refund = claimed.refund;
        Instant notBefore = earliestLookupAt(refund, contract);
        OutflowRecorder.recordExtraSuccessesAndFailure(refund, decision, contract);
        switch (decision) {
            case Decision.Complete(String providerRefundId) -> complete(claimed, providerRefundId, contract);
            case Decision.Reschedule retry -> {
                Instant at = earliestNextCall(refund, retry.after()).truncatedTo(ChronoUnit.MICROS);
                claimed.reschedule(worker, retry, at, waitingFor(retry.next(), refund, contract), notBefore);
            }
            case Decision.Fail(String code) -> claimed.fail(worker, code);
            case Decision.PaidByChargeback paid -> claimed.closeAsChargedBack(worker, paid.text());
            case Decision.ManualReview(ReviewReason decided, Decision.Explanation why) -> {
                boolean isBalanceLow =
                        decided == ReviewReason.INSUFFICIENT_BALANCE || decided == ReviewReason.SELLER_BALANCE_LOW;
                ReviewReason reason =
                        isBalanceLow && isPaidBySeller(refund) ? ReviewReason.SELLER_BALANCE_LOW : decided;
                Instant since = isBalanceLow ? refund.history().lastSendClaimedAt() : refund.now();
                claimed.review(worker, reason, why, since, notBefore);
            }
        }
    }

    /**
     * What a rescheduled refund waits for. A wait for a top-up is dated from the send, so that a top-up between the send and its response
     * also releases the refund.
     */
    private static Schedule.Waiting waitingFor(NextAction next, LockedRefund refund, ProviderContract contract) {
        if (next == NextAction.SEND
                && !refund.history().mayCurrentKeyHavePaid()
                && OutcomeColumns.reviewReason(OutcomeReader.outcomeBeforeNextSend(refund, contract))
                        == ReviewReason.NOT_CAPTURED) {
            return new Schedule.Waiting(
                    new WaitsFor.Stopped(StopReason.NOT_CAPTURED), refund.row().firstSentAt());
        }
        if (!(refund.history().outcomeOfNewestClaim() instanceof ProviderOutcome.Pending pending)) {
            return refund.waitingAfterLatestCall();
        }
        WaitsFor funds = isPaidBySeller(refund) ? WaitsFor.Simple.SELLER_BALANCE_LOW : WaitsFor.Simple.TOP_UP;
        return pending.awaitsFunds()
                ? new Schedule.Waiting(funds, refund.history().lastSendClaimedAt())
                : refund.row().waitingForProvider();
    }

    /** Whether the refund is paid from a seller's balance. If that balance is low, the merchant and other sellers are not affected. */
    private static boolean isPaidBySeller(LockedRefund refund) {
        return refund.payment.row().getSeller() != null;
    }

    private void complete(ClaimedRefund claimed, String providerRefundId, ProviderContract contract) {
        LockedRefund refund = claimed.refund;

        boolean isConfirmed = OutflowRecorder.recordPayout(refund, providerRefundId, contract);
        claimed.complete(worker, providerRefundId);

        // The provider may have proven that this refund failed before its success reached us. In that case, the refund
        // moves straight on to RETURNED.
        if (!isConfirmed) {
            OutflowRecorder.markReturnedIfUnpaid(refund, "failed");
        }
    }

    /** The result for a claim that has already ended, either because its write was applied earlier or because another worker took over. */
    private static WriteResult resultForEndedClaim(Tx tx, Fence fence, Verdict expected) {
        TransitionCause endedAs = tx.select(REFUND_ATTEMPTS.ENDED_AS)
                .from(REFUND_ATTEMPTS)
                .where(REFUND_ATTEMPTS.JOB_ID.eq(fence.jobId()))
                .and(REFUND_ATTEMPTS.ATTEMPT.eq(fence.attempt().number()))
                .and(REFUND_ATTEMPTS.CLAIM_ID.eq(fence.claimId().toString()))
                .fetchOne(REFUND_ATTEMPTS.ENDED_AS);
        if (endedAs == null || endedAs == TransitionCause.TAKEN_OVER) {
            return WriteResult.SUPERSEDED;
        }
        Verdict written = switch (endedAs) {
            case COMPLETED -> Verdict.COMPLETE;
            case FAILED -> Verdict.FAIL;
            case DISPUTE_LOST -> Verdict.PAID_ANOTHER_WAY;
            case REVIEW -> Verdict.MANUAL_REVIEW;
            default -> Verdict.RESCHEDULE;
        };
        if (written != expected) {
            return WriteResult.verdictChanged(written);
        }
        return new WriteResult(
                WriteResult.Status.ALREADY_APPLIED,
                LockedRefund.lock(tx, fence.jobId()).status(),
                endedAs.word(),
                null);
    }
}
